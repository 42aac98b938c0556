package io.lightraft.sql.text;

/** Finds where a statement ends, in text that arrives one character or UTF-8 byte at a time. */
public interface StatementEnd {

    /** Takes the next character, and says whether it ends the statement, without being part of it. */
    boolean endsAt(int c);

    /** Whether the statement has more than whitespace and comments. */
    boolean hasBegun();

    /** Whether a string or a quoted name is still open. */
    boolean isWithinQuotes();

    /** Whether a block comment is still open. */
    boolean isWithinComment();

    boolean isWithinLineComment();
}
