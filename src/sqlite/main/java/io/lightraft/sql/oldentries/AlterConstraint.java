package io.lightraft.sql.oldentries;

import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An ALTER TABLE that adds or drops a constraint, which the releases of SQLite {@linkplain AlterDialect treat
 * differently}.
 *
 * @param database in lower case; empty if the statement names none
 */
public record AlterConstraint(Optional<String> database, String table, Action action) {

    public sealed interface Action {}

    /**
     * ADD CHECK.
     *
     * @param clause the text that the table's definition gets
     * @param open the parenthesis before the condition
     */
    public record AddCheck(Optional<String> name, String clause, Token open, Token close) implements Action {

        public String condition() {
            return open.source().substring(open.end(), close.start());
        }
    }

    public record Drop(String name) implements Action {}

    /** SET NOT NULL, with the text that the column's definition gets. */
    public record SetNotNull(String column, String clause) implements Action {}

    public record DropNotNull(String column) implements Action {}

    private static final Pattern COMMENT = Pattern.compile("--[^\\n]*|(/\\*.*?\\*/)|/\\*.*", Pattern.DOTALL);

    /** Returns empty for any other statement, and for one that no release of SQLite can parse. */
    public static Optional<AlterConstraint> of(String sql) {
        Tokens tokens = new Tokens(sql);
        boolean isQualified = tokens.get(3).isOther('.');
        int table = isQualified ? 4 : 2;
        if (!tokens.areAt(0, "ALTER", "TABLE") || !tokens.isName(table)) {
            return Optional.empty();
        }
        Optional<String> database = isQualified ? Optional.of(tokens.name(2)) : Optional.empty();
        return actionAt(tokens, table + 1)
                .map(action -> new AlterConstraint(database, tokens.get(table).text(), action));
    }

    private static Optional<Action> actionAt(Tokens tokens, int at) {
        if (tokens.areAt(at, "ADD")) {
            return checkAt(tokens, at + 1);
        } else if (tokens.areAt(at, "DROP", "CONSTRAINT") && tokens.isName(at + 2) && isEnd(tokens, at + 3)) {
            return Optional.of(new Drop(tokens.get(at + 2).text()));
        }
        int column = tokens.areAt(at + 1, "COLUMN") ? at + 2 : at + 1;
        if (!tokens.areAt(at, "ALTER") || !tokens.isName(column)) {
            return Optional.empty();
        }
        String name = tokens.get(column).text();
        if (tokens.areAt(column + 1, "SET", "NOT", "NULL")) {
            return clause(tokens, column + 2, column + 4).map(clause -> new SetNotNull(name, clause));
        }
        return tokens.areAt(column + 1, "DROP", "NOT", "NULL") && isEnd(tokens, column + 4)
                ? Optional.of(new DropNotNull(name))
                : Optional.empty();
    }

    private static Optional<Action> checkAt(Tokens tokens, int first) {
        boolean isNamed = tokens.areAt(first, "CONSTRAINT") && tokens.isName(first + 1);
        int open = isNamed ? first + 3 : first + 1;
        if (!tokens.areAt(open - 1, "CHECK") || !tokens.get(open).isOther('(')) {
            return Optional.empty();
        }
        Optional<String> name = isNamed ? Optional.of(tokens.get(first + 1).text()) : Optional.empty();
        int after = tokens.after(open);
        Token close = tokens.get(after - 1);
        return clause(tokens, first, after)
                .filter(clause -> close.isOther(')'))
                .map(clause -> new AddCheck(name, clause, tokens.get(open), close));
    }

    /**
     * Returns the rest of the statement, as SQLite stores it: with a final comment in slashes, but without one in dashes.
     * Empty if anything but ON CONFLICT follows the constraint.
     */
    private static Optional<String> clause(Tokens tokens, int first, int after) {
        boolean resolvesConflicts = tokens.areAt(after, "ON", "CONFLICT")
                && tokens.isAnyAt(after + 2, "ROLLBACK", "ABORT", "FAIL", "IGNORE", "REPLACE");
        int end = resolvesConflicts ? after + 3 : after;
        if (!isEnd(tokens, end)) {
            return Optional.empty();
        }
        Token last = tokens.get(end - 1);
        int length = last.end();
        Matcher comments =
                COMMENT.matcher(last.source()).region(length, tokens.get(end).start());
        while (comments.find()) {
            length = Math.max(length, comments.end(1));
        }
        return Optional.of(last.source().substring(tokens.get(first).start(), length));
    }

    private static boolean isEnd(Tokens tokens, int at) {
        return tokens.get(at).kind() == Token.Kind.SEMICOLON;
    }
}
