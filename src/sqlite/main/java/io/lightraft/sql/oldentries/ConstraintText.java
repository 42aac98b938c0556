package io.lightraft.sql.oldentries;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The constraints in a CREATE TABLE, edited as SQLite 3.53 does it. The result is the same to the last space and
 * includes that release's mistakes, because nodes compare these texts. Immutable.
 */
final class ConstraintText {

    /**
     * A named constraint, or a NOT NULL.
     *
     * @param name in lower case
     * @param column counted from 0; the table's own constraints come after the columns
     * @param from the offset from which dropping it removes text
     * @param next the token after it
     */
    record Clause(Optional<String> name, Kind kind, int column, int from, Token next) {}

    enum Kind {
        NOT_NULL,
        CHECK,
        /** The name of a default, a collation or a generated column. Dropping it leaves the rest. */
        NAME_ONLY,
        /** One that this release can't drop. */
        FIXED
    }

    private static final String[] WITHOUT_CONSTRAINT = {"CONSTRAINT", "DEFAULT", "COLLATE", "GENERATED", "AS"};
    private static final String[] CONSTRAINTS = {"PRIMARY", "NOT", "UNIQUE", "CHECK", "REFERENCES", "FOREIGN"};

    private final String sql;
    private final Tokens tokens;
    private final List<Clause> clauses = new ArrayList<>();

    /** The comma or parenthesis after each column and each of the table's constraints. */
    private final List<Token> ends = new ArrayList<>();

    ConstraintText(String createTable) {
        sql = createTable;
        tokens = new Tokens(createTable);
        int open = tokens.find(0, tokens.size(), at -> tokens.get(at).isOther('('));
        int after = tokens.after(open);
        int from = tokens.get(open).end();
        for (int at = open + 1; at < after; ) {
            int next = read(at, from);
            from = tokens.get(next - 1).end();
            at = next;
        }
    }

    /** Notes what begins at a position, and returns the position after it. */
    private int read(int at, int from) {
        if (endsColumn(at)) {
            ends.add(tokens.get(at));
        } else if (tokens.areAt(at, "CONSTRAINT")) {
            Kind kind = kindAt(at + 2);
            int end = kind == Kind.NAME_ONLY ? at + 2 : endOf(at + 2);
            clauses.add(new Clause(Optional.of(tokens.name(at + 1)), kind, ends.size(), from, tokens.get(end)));
            return end;
        } else if (tokens.areAt(at, "NOT")) {
            int end = endOf(at);
            clauses.add(new Clause(Optional.empty(), Kind.NOT_NULL, ends.size(), from, tokens.get(end)));
            return end;
        }
        return tokens.after(at);
    }

    private Kind kindAt(int at) {
        if (endsColumn(at) || tokens.isAnyAt(at, WITHOUT_CONSTRAINT)) {
            return Kind.NAME_ONLY;
        } else if (tokens.areAt(at, "NOT")) {
            return Kind.NOT_NULL;
        } else if (tokens.areAt(at, "CHECK")) {
            return Kind.CHECK;
        }
        return Kind.FIXED;
    }

    private int endOf(int first) {
        return tokens.find(first + 1, tokens.size(), this::endsClause);
    }

    private boolean endsClause(int at) {
        return endsColumn(at) || tokens.isAnyAt(at, WITHOUT_CONSTRAINT) || tokens.isAnyAt(at, CONSTRAINTS);
    }

    private boolean endsColumn(int at) {
        return isSeparator(tokens.get(at));
    }

    private static boolean isSeparator(Token token) {
        return token.isOther(',') || token.isOther(')');
    }

    /** Returns the first constraint with a name. */
    Optional<Clause> find(String name) {
        Optional<String> wanted = Optional.of(AsciiCase.lower(name));
        return clauses.stream().filter(clause -> clause.name.equals(wanted)).findFirst();
    }

    String without(Clause clause) {
        String rest = sql.substring(clause.next.start());
        if (!isSeparator(clause.next)) {
            return sql.substring(0, clause.from) + " " + rest;
        }
        boolean standsAlone = sql.charAt(clause.from - 1) == ',';
        return sql.substring(0, standsAlone ? clause.from - 1 : clause.from) + rest;
    }

    String withoutNotNull(int column) {
        return clauses.stream()
                .filter(clause -> clause.kind == Kind.NOT_NULL && clause.column == column)
                .findFirst()
                .map(this::without)
                .orElse(sql);
    }

    String withNotNull(int column, String clause) {
        ConstraintText nullable = new ConstraintText(withoutNotNull(column));
        return nullable.insert(nullable.ends.get(column), " " + clause);
    }

    String withCheck(String clause) {
        return insert(ends.get(ends.size() - 1), ", " + clause);
    }

    private String insert(Token before, String text) {
        return sql.substring(0, before.start()) + text + sql.substring(before.start());
    }
}
