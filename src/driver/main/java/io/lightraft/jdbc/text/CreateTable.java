package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A CREATE TABLE statement, split into its columns and constraints. It can be edited; what is not keeps its text. */
public final class CreateTable {

    private static final String[] OF_TABLES = {"CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN"};
    private static final String[] OF_COLUMNS = {
        "CONSTRAINT", "PRIMARY", "NOT", "NULL", "UNIQUE", "CHECK", "DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS"
    };

    /** After these words, a word of {@link #OF_COLUMNS} continues a constraint, as in ON DELETE SET NULL. */
    private static final String[] CONTINUED = {"NOT", "SET", "DEFAULT", "ALWAYS", "BY"};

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

        /** Whether a foreign key cascades or sets a value on an event, which is DELETE or UPDATE. */
        public boolean changesChildren(String event) {
            int action = find(event);
            return action >= 0 && tokens.is(action + 1, "CASCADE", "SET");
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

        /** Returns what follows its first word, such as the value of a DEFAULT. */
        public String value() {
            return tokens.source(new Range(kindAt() + 1, range.last()));
        }

        public Constraint named(String name) {
            return of("CONSTRAINT " + SqlNames.quote(name) + " " + tokens.source(new Range(kindAt(), range.last())));
        }

        /** Returns the columns that a key lists. A column's own constraint lists none. */
        public List<String> columns() {
            return namesAt(tokens.find(range.first(), range.last() + 1, "(", "REFERENCES"));
        }

        /** Returns the table that a foreign key references. */
        public String parent() {
            return tokens.name(find("REFERENCES") + 1);
        }

        /** Returns the columns that a foreign key references, or none if it leaves that to the primary key. */
        public List<String> parentColumns() {
            return namesAt(find("REFERENCES") + 2);
        }

        private List<String> namesAt(int open) {
            List<Range> names = tokens.is(open, "(") ? tokens.split(open, ",") : List.of();
            return names.stream().map(name -> tokens.name(name.first())).toList();
        }

        /** Whether it is a CHECK for the limits of the column's type, which has a name like "title fits VARCHAR(20)". */
        public boolean isTypeLimit() {
            return kind().equals("CHECK") && name().matches(".+ fits ([A-Z\\d][A-Z\\d(), ]*|ENUM .+)");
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
        private String type;

        private Column(Tokens tokens, Range range) {
            this.tokens = tokens;
            this.range = range;
            int afterType = range.first() + 1;
            while (afterType <= range.last() && !startsConstraint(afterType) && !tokens.is(afterType, "DEFERRABLE")) {
                afterType = tokens.skip(afterType);
            }
            typeRange = new Range(range.first() + 1, afterType - 1);
            type = tokens.source(typeRange);
            addConstraints(tokens, new Range(afterType, range.last()), this::startsConstraint, constraints);
        }

        public static Column of(String sql) {
            Tokens tokens = new Tokens(sql);
            return new Column(tokens, new Range(0, tokens.size() - 1));
        }

        private boolean startsConstraint(int at) {
            boolean afterAction = tokens.is(at - 1, "DEFAULT") && tokens.is(at - 2, "SET");
            boolean followsWord =
                    tokens.is(at - 1, CONTINUED) && (!tokens.is(at - 1, "BY") || tokens.is(at - 2, "GENERATED"));
            boolean continues = at > range.first() + 1 && followsWord && !afterAction;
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
            return type;
        }

        public void setType(String type) {
            this.type = type;
        }

        /** Returns the list itself, for editing. */
        public List<Constraint> constraints() {
            return constraints;
        }

        public boolean has(String kind) {
            return constraints.stream().anyMatch(constraint -> constraint.kind().equals(kind));
        }

        public void remove(String kind) {
            constraints.removeIf(constraint -> constraint.kind().equals(kind));
        }

        public void add(String constraint) {
            constraints.add(Constraint.of(constraint));
        }

        /** Returns the SQL of its default, or "". */
        public String defaultValue() {
            return constraints.stream()
                    .filter(constraint -> constraint.kind().equals("DEFAULT"))
                    .map(Constraint::value)
                    .findFirst()
                    .orElse("");
        }

        /** Returns the words that make it an identity column in other databases, or "". */
        public String identity() {
            return identityRange().map(tokens::source).orElse("");
        }

        public Column withoutIdentity() {
            return identityRange()
                    .map(words -> of(tokens.source(new Range(range.first(), words.first() - 1)) + " "
                            + tokens.source(new Range(words.last() + 1, range.last()))))
                    .orElse(this);
        }

        Optional<Range> identityRange() {
            int first = range.first() + 1;
            if (first <= range.last() && tokens.is(first, "SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL4", "SERIAL8")) {
                return Optional.of(new Range(first, first));
            }
            int word = tokens.find(first, range.last() + 1, "AUTO_INCREMENT", "IDENTITY");
            if (word < 0 || tokens.is(word - 1, "REFERENCES", "CONSTRAINT", "DEFAULT", "COLLATE")) {
                return Optional.empty();
            }
            int generated = tokens.is(word - 1, "AS") ? tokens.find(first, word, "GENERATED") : -1;
            int last = tokens.is(word + 1, "(") ? tokens.skip(word + 1) - 1 : word;
            return Optional.of(new Range(generated < 0 ? word : generated, last));
        }

        /** Whether SQLite computes its values from other columns. */
        public boolean isGenerated() {
            return has("GENERATED") || has("AS");
        }

        public String sql() {
            return Stream.concat(
                            Stream.of(nameSql(), type), constraints.stream().map(Constraint::sql))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" "));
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
        List.copyOf(constraints).stream().filter(Constraint::isTypeLimit).forEach(this::returnToColumn);
    }

    /** A limit that was replaced without a rebuild stands behind the columns. */
    private void returnToColumn(Constraint limit) {
        columns.stream()
                .filter(column -> limit.covers(column.name()))
                .findFirst()
                .ifPresent(column -> {
                    constraints.remove(limit);
                    column.constraints.add(limit);
                });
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

    /** Returns the list itself, for editing. */
    public List<Column> columns() {
        return columns;
    }

    public Optional<Column> findColumn(String name) {
        return columns.stream()
                .filter(column -> SqlNames.same(column.name(), name))
                .findFirst();
    }

    /** Returns the constraints that belong to no column: the list itself, for editing. */
    public List<Constraint> constraints() {
        return constraints;
    }

    /** Returns the constraints of the columns and of the table, in the order in which they are declared. */
    public List<Constraint> allConstraints() {
        List<Constraint> all = new ArrayList<>();
        columns.forEach(column -> all.addAll(column.constraints));
        all.addAll(constraints);
        return all;
    }

    /** Removes constraints of the table and of its columns, and returns whether there were any. */
    public boolean remove(Predicate<Constraint> which) {
        boolean found = constraints.removeIf(which);
        for (Column column : columns) {
            found |= column.constraints.removeIf(which);
        }
        return found;
    }

    /** Returns the columns of a key, whether it belongs to the table or to a column. */
    public List<String> columnsOf(Constraint key) {
        return columns.stream()
                .filter(column -> column.constraints.contains(key))
                .map(column -> List.of(column.name()))
                .findFirst()
                .orElseGet(key::columns);
    }

    public List<Column> primaryKey() {
        return columns.stream()
                .filter(column -> column.has("PRIMARY")
                        || constraints.stream()
                                .anyMatch(key -> key.kind().equals("PRIMARY") && key.covers(column.name())))
                .toList();
    }

    /** Makes a column the table's AUTOINCREMENT key, which SQLite allows only for the type INTEGER. The key keeps its name. */
    public void makeAutoincrement(Column column) {
        String name = allConstraints().stream()
                .filter(key -> key.kind().equals("PRIMARY") && key.isNamed())
                .map(key -> "CONSTRAINT " + SqlNames.quote(key.name()) + " ")
                .findFirst()
                .orElse("");
        remove(key -> key.kind().equals("PRIMARY"));
        column.setType("INTEGER");
        column.add(name + "PRIMARY KEY AUTOINCREMENT");
    }

    /** Whether a column is another name for the rowid. */
    public boolean isRowid(Column column) {
        return hasRowid()
                && primaryKey().equals(List.of(column))
                && column.type.equalsIgnoreCase("INTEGER")
                && column.constraints.stream().noneMatch(Constraint::isDescendingKey); // a quirk of SQLite
    }

    /** Whether rows have a rowid that is not one of their columns. */
    public boolean hasHiddenRowid() {
        return hasRowid()
                && primaryKey().stream().noneMatch(this::isRowid)
                && findColumn("_rowid_").isEmpty();
    }

    /** Returns the statement, with the edits. */
    public String sql() {
        return Stream.concat(
                        columns.stream().map(Column::sql), constraints.stream().map(Constraint::sql))
                .collect(Collectors.joining(", ", head + "(", ")" + options));
    }
}
