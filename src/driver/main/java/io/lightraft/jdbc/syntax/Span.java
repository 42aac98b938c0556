package io.lightraft.jdbc.syntax;

/** The characters of a text from {@code start} to before {@code end}. */
public record Span(int start, int end) {

    /** The place of a node that the text doesn't have. */
    public static final Span NOWHERE = new Span(0, 0);

    /** Returns the span from this one's start to another's end. */
    public Span through(Span last) {
        return new Span(start, last.end);
    }

    public boolean contains(Span other) {
        return start <= other.start && other.end <= end;
    }

    public int length() {
        return end - start;
    }
}
