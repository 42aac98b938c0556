package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** A CREATE TABLE statement, split into its columns and constraints. Their text stays as it was written. */
public final class CreateTable {

    private static final String[] OF_TABLES = {"CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN"};
    private static final String[] OF_COLUMNS = {
        "CONSTRAINT", "PRIMARY", "NOT", "NULL", "UNIQUE", "CHECK", "DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS"
    };

    /** After these words, a word of {@link #OF_COLUMNS} continues a constraint, as in ON DELETE SET NULL. */
    private static final String[] CONTINUED = {"NOT", "SET", "DEFAULT", "ALWAYS"};

    /** A constraint of the table or of a column. */
    public static final class Constraint {

        private final Tokens tokens;
        final Range range;

        private Constraint(Tokens tokens, Range range) {
            this.tokens = tokens;
            this.range = range;
        }

        public static Constraint of(String sql) {
            Tokens tokens = new Tokens(sql);
            return new Constraint(tokens, new Range(0, tokens.size() - 1));
        }

        private boolean isNamed() {
            return tokens.is(range.first(), "CONSTRAINT") && range.last() > range.first() + 1;
        }

        /** Returns "" if it has none. */
        public String name() {
            return isNamed() ? tokens.name(range.first() + 1) : "";
        }

        /** Returns its first word after the name, in upper case. */
        public String kind() {
            return tokens.word(kindAt());
        }

        int kindAt() {
            return isNamed() ? range.first() + 2 : range.first();
        }

        public String sql() {
            return tokens.source(range);
        }

        public boolean isForeignKey() {
            return tokens.is(kindAt(), "FOREIGN", "REFERENCES");
        }

        public boolean references(String table) {
            int references = find("REFERENCES");
            return references >= 0 && SqlNames.same(tokens.name(references + 1), table);
        }

        /** Whether it makes its foreign key, or else the one declared before it, wait for the commit. */
        public boolean defers() {
            int deferrable = find("DEFERRABLE");
            return deferrable >= 0
                    && !tokens.is(deferrable - 1, "NOT")
                    && tokens.is(deferrable + 1, "INITIALLY")
                    && tokens.is(deferrable + 2, "DEFERRED");
        }

        /** Whether the constraint is about this column of its own table. */
        public boolean covers(String column) {
            int open = tokens.find(range.first(), range.last() + 1, "(", "REFERENCES");
            return tokens.is(open, "(")
                    && ColumnReferences.inRange(tokens, new Range(open, tokens.partner(open)), column);
        }

        public boolean isAutoincrement() {
            return hasKeyword("AUTOINCREMENT");
        }

        /** Whether the constraint of a column is PRIMARY KEY DESC. */
        public boolean isDescendingKey() {
            return kind().equals("PRIMARY") && hasKeyword("DESC");
        }

        private boolean hasKeyword(String keyword) {
            for (int i = range.first(); i <= range.last(); i++) {
                if (tokens.is(i, keyword)) {
                    return true;
                }
            }
            return false;
        }

        private int find(String word) {
            return tokens.find(range.first(), range.last() + 1, word);
        }
    }

    public static final class Column {

        private final Tokens tokens;
        private final List<Constraint> constraints = new ArrayList<>();
        final Range range;
        final Range typeRange;

        private Column(Tokens tokens, Range range) {
            this.tokens = tokens;
            this.range = range;
            int afterType = range.first() + 1;
            while (afterType <= range.last() && !startsConstraint(afterType) && !tokens.is(afterType, "DEFERRABLE")) {
                afterType = tokens.skip(afterType);
            }
            typeRange = new Range(range.first() + 1, afterType - 1);
            addConstraints(tokens, new Range(afterType, range.last()), this::startsConstraint, constraints);
        }

        public static Column of(String sql) {
            Tokens tokens = new Tokens(sql);
            return new Column(tokens, new Range(0, tokens.size() - 1));
        }

        private boolean startsConstraint(int at) {
            boolean afterAction = tokens.is(at - 1, "DEFAULT") && tokens.is(at - 2, "SET");
            boolean continues = at > range.first() + 1 && tokens.is(at - 1, CONTINUED) && !afterAction;
            boolean notDeferrable = tokens.is(at, "NOT") && tokens.is(at + 1, "DEFERRABLE");
            return tokens.is(at, OF_COLUMNS) && !continues && !notDeferrable;
        }

        public String name() {
            return tokens.name(range.first());
        }

        /** Returns the name with its quotes. */
        public String nameSql() {
            return tokens.source(new Range(range.first(), range.first()));
        }

        /** Returns "" if it has none. */
        public String type() {
            return tokens.source(typeRange);
        }

        public List<Constraint> constraints() {
            return List.copyOf(constraints);
        }
    }

    final Tokens tokens;
    private final String head;
    private final String options;
    private final List<Column> columns = new ArrayList<>();
    private final List<Constraint> constraints = new ArrayList<>();

    private CreateTable(String sql, Tokens tokens, int open) {
        this.tokens = tokens;
        head = sql.substring(0, tokens.end(open) - 1);
        options = sql.substring(tokens.end(tokens.partner(open)));
        for (Range definition : tokens.split(open, ",")) {
            if (tokens.is(definition.first(), OF_TABLES)) {
                // SQLite doesn't require commas between the constraints of a table.
                addConstraints(tokens, definition, at -> tokens.is(at, OF_TABLES), constraints);
            } else {
                columns.add(new Column(tokens, definition));
            }
        }
    }

    /** Returns null unless the statement creates an ordinary table from a list of columns. */
    public static @Nullable CreateTable parse(String sql) {
        if (!SqlKind.firstWord(sql).equals("CREATE")) {
            return null;
        }
        Tokens tokens = new Tokens(sql);
        int open = tokens.find(0, tokens.size(), "(", "AS");
        boolean isTable = tokens.is(tokens.is(1, "TEMP", "TEMPORARY") ? 2 : 1, "TABLE");
        return isTable && tokens.is(open, "(") && tokens.partner(open) > open
                ? new CreateTable(sql, tokens, open)
                : null;
    }

    private static void addConstraints(Tokens tokens, Range range, IntPredicate starts, List<Constraint> found) {
        int first = range.first();
        while (first <= range.last()) {
            boolean named = tokens.is(first, "CONSTRAINT");
            int next = Math.min(tokens.skip(named ? first + 2 : first), range.last() + 1);
            while (next <= range.last() && !starts.test(next)) {
                next = tokens.skip(next);
            }
            found.add(new Constraint(tokens, new Range(first, next - 1)));
            first = next;
        }
    }

    /** Whether a name or a keyword occurs in SQL, other than in a text. */
    public static boolean mentions(String sql, String name) {
        for (SqlScanner scanner = new SqlScanner(sql); scanner.next(); ) {
            if (scanner.first() != '\'' && SqlNames.same(scanner.name(), name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns what precedes the parenthesis with the columns. */
    public String head() {
        return head;
    }

    /** Returns what follows the parenthesis with the columns. */
    public String options() {
        return options;
    }

    public boolean hasRowid() {
        return !mentions(options, "WITHOUT");
    }

    public List<Column> columns() {
        return List.copyOf(columns);
    }

    /** Returns the constraints that belong to no column. */
    public List<Constraint> constraints() {
        return List.copyOf(constraints);
    }

    /** Returns the constraints of the columns and of the table, in the order in which they are declared. */
    public List<Constraint> allConstraints() {
        List<Constraint> all = new ArrayList<>();
        columns.forEach(column -> all.addAll(column.constraints));
        all.addAll(constraints);
        return all;
    }
}
