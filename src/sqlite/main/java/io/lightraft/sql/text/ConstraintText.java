package io.lightraft.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The constraints in a CREATE TABLE, edited as a release of SQLite does it. The result is the same to the last space and
 * includes that release's mistakes, because nodes compare these texts. Immutable.
 */
public final class ConstraintText {

    /**
     * A named constraint, or a NOT NULL.
     *
     * @param name in lower case
     * @param column counted from 0; the table's own constraints come after the columns
     * @param from the offset from which dropping it removes text
     * @param next the token after it
     */
    public record Clause(Optional<String> name, Kind kind, int column, int from, Token next) {}

    public enum Kind {
        NOT_NULL,
        CHECK,
        FOREIGN_KEY,
        /** The name of a default, a collation or a generated column. Dropping it leaves the rest. */
        NAME_ONLY,
        /** One that this release can't drop. */
        FIXED
    }

    private static final String[] WITHOUT_CONSTRAINT = {"CONSTRAINT", "DEFAULT", "COLLATE", "GENERATED", "AS"};
    private static final String[] CONSTRAINTS = {"PRIMARY", "NOT", "UNIQUE", "CHECK", "REFERENCES", "FOREIGN"};

    private final String sql;
    private final AlterDialect dialect;
    private final Tokens tokens;
    private final List<Clause> clauses = new ArrayList<>();

    /** The comma or parenthesis after each column and each of the table's constraints. */
    private final List<Token> ends = new ArrayList<>();

    public ConstraintText(String createTable, AlterDialect dialect) {
        sql = createTable;
        this.dialect = dialect;
        tokens = new Tokens(createTable);
        int open = tokens.find(0, tokens.size(), at -> tokens.get(at).isOther('('));
        int after = tokens.after(open);
        int from = tokens.get(open).end();
        for (int at = open + 1; at < after; ) {
            int next = read(at, from);
            from = offsetAfter(at, next);
            at = next;
        }
    }

    /** Notes what begins at a position, and returns the position after it. */
    private int read(int at, int from) {
        if (endsColumn(at)) {
            ends.add(tokens.get(at));
        } else if (tokens.areAt(at, "CONSTRAINT")) {
            Kind kind = kindAt(at + 2);
            int end = kind == Kind.NAME_ONLY ? at + 2 : endOf(kind, at + 2);
            clauses.add(new Clause(Optional.of(tokens.name(at + 1)), kind, ends.size(), from, tokens.get(end)));
            return end;
        } else if (tokens.areAt(at, "NOT")
                && (dialect == AlterDialect.OF_3_53 || !tokens.areAt(at + 1, "DEFERRABLE"))) {
            int end = endOf(Kind.NOT_NULL, at);
            clauses.add(new Clause(Optional.empty(), Kind.NOT_NULL, ends.size(), from, tokens.get(end)));
            return end;
        }
        return tokens.after(at);
    }

    /** SQLite 3.55 counts the space after a parent table's name as part of the foreign key. */
    private int offsetAfter(int first, int next) {
        boolean endsWithParent = tokens.areAt(first, "CONSTRAINT")
                && kindAt(first + 2) == Kind.FOREIGN_KEY
                && tokens.areAt(next - 2, "REFERENCES");
        return endsWithParent ? tokens.get(next).start() : tokens.get(next - 1).end();
    }

    private Kind kindAt(int at) {
        if (endsColumn(at) || tokens.isAnyAt(at, WITHOUT_CONSTRAINT)) {
            return Kind.NAME_ONLY;
        } else if (tokens.areAt(at, "NOT")) {
            return Kind.NOT_NULL;
        } else if (tokens.areAt(at, "CHECK")) {
            return Kind.CHECK;
        }
        boolean dropsKeys = dialect == AlterDialect.OF_3_55;
        return dropsKeys && tokens.isAnyAt(at, "REFERENCES", "FOREIGN") ? Kind.FOREIGN_KEY : Kind.FIXED;
    }

    private int endOf(Kind kind, int first) {
        if (kind == Kind.FOREIGN_KEY) {
            int parent = tokens.find(first, tokens.size(), "REFERENCES") + 1;
            return tokens.find(
                    parent + 1,
                    tokens.size(),
                    at -> endsClause(at)
                            && !tokens.areAt(at - 1, "SET", "DEFAULT")
                            && !tokens.areAt(at, "NOT", "DEFERRABLE"));
        }
        boolean keepsDeferrable = dialect == AlterDialect.OF_3_55;
        return tokens.find(
                first + 1, tokens.size(), at -> endsClause(at) || (keepsDeferrable && tokens.areAt(at, "DEFERRABLE")));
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
    public Optional<Clause> find(String name) {
        Optional<String> wanted = Optional.of(AsciiCase.lower(name));
        return clauses.stream().filter(clause -> clause.name.equals(wanted)).findFirst();
    }

    public String without(Clause clause) {
        String rest = sql.substring(clause.next.start());
        if (!isSeparator(clause.next)) {
            return sql.substring(0, clause.from) + " " + rest;
        }
        boolean standsAlone = sql.charAt(clause.from - 1) == ',';
        return sql.substring(0, standsAlone ? clause.from - 1 : clause.from) + rest;
    }

    public String withoutNotNull(int column) {
        return clauses.stream()
                .filter(clause -> clause.kind == Kind.NOT_NULL && clause.column == column)
                .findFirst()
                .map(this::without)
                .orElse(sql);
    }

    public String withNotNull(int column, String clause) {
        ConstraintText nullable = new ConstraintText(withoutNotNull(column), dialect);
        return nullable.insert(nullable.ends.get(column), " " + clause);
    }

    public String withCheck(String clause) {
        return insert(ends.get(ends.size() - 1), ", " + clause);
    }

    private String insert(Token before, String text) {
        return sql.substring(0, before.start()) + text + sql.substring(before.start());
    }
}
