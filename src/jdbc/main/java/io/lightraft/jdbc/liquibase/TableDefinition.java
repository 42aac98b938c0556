package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.text.SqlScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import liquibase.exception.UnexpectedLiquibaseException;

/** A CREATE TABLE statement, split into columns and constraints that can be edited. Their text stays as it was. */
final class TableDefinition {

    private static final Set<String> OF_TABLES = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");
    private static final Set<String> OF_COLUMNS = Set.of(
            "CONSTRAINT",
            "PRIMARY",
            "NOT",
            "NULL",
            "UNIQUE",
            "CHECK",
            "DEFAULT",
            "COLLATE",
            "REFERENCES",
            "GENERATED",
            "AS");

    /** After these words, a word of {@link #OF_COLUMNS} continues a constraint, as in ON DELETE SET NULL. */
    private static final Set<String> CONTINUED = Set.of("NOT", "SET", "DEFAULT", "ALWAYS");

    /** A word, a literal, or all from an opening parenthesis to its closing one. */
    private record Token(String word, String name, int start, int end) {}

    /**
     * @param name "" if it has none
     * @param kind its first word after the name, in upper case
     */
    record Constraint(String name, String kind, String sql) {

        static Constraint of(String sql) {
            List<Token> tokens = tokens(sql);
            boolean named = tokens.get(0).word.equals("CONSTRAINT") && tokens.size() > 2;
            return new Constraint(named ? tokens.get(1).name : "", tokens.get(named ? 2 : 0).word, sql);
        }

        boolean isForeignKey() {
            return kind.equals("FOREIGN") || kind.equals("REFERENCES");
        }

        boolean references(String table) {
            List<Token> tokens = tokens(sql);
            for (int i = 1; i < tokens.size(); i++) {
                if (tokens.get(i - 1).word.equals("REFERENCES")) {
                    return tokens.get(i).name.equalsIgnoreCase(table);
                }
            }
            return false;
        }

        /** Whether the constraint is about this column of its own table. */
        boolean covers(String column) {
            return tokens(sql).stream()
                    .takeWhile(token -> !token.word.equals("REFERENCES"))
                    .anyMatch(
                            token -> token.word.equals("(") && mentions(sql.substring(token.start, token.end), column));
        }
    }

    static final class Column {
        final String name;
        private final String nameSql;
        String type = "";
        final List<Constraint> constraints = new ArrayList<>();

        Column(String sql) {
            List<Token> tokens = tokens(sql);
            name = tokens.get(0).name;
            nameSql = sql.substring(0, tokens.get(0).end);
            int from = 1;
            for (int i = 1; i <= tokens.size(); i++) {
                if (i > from && (i == tokens.size() || startsConstraint(tokens, i))) {
                    String part = sql.substring(tokens.get(from).start, tokens.get(i - 1).end);
                    if (startsConstraint(tokens, from)) {
                        constraints.add(Constraint.of(part));
                    } else {
                        type = part;
                    }
                    from = i;
                }
            }
        }

        private static boolean startsConstraint(List<Token> tokens, int at) {
            String before = tokens.get(at - 1).word;
            boolean afterAction = at > 2
                    && before.equals("DEFAULT")
                    && tokens.get(at - 2).word.equals("SET");
            return OF_COLUMNS.contains(tokens.get(at).word)
                    && (at == 1 || !CONTINUED.contains(before) || afterAction)
                    && !(at > 2 && tokens.get(at - 2).word.equals("CONSTRAINT"))
                    && !(at + 1 < tokens.size() && tokens.get(at + 1).word.equals("DEFERRABLE"));
        }

        boolean has(String kind) {
            return constraints.stream().anyMatch(constraint -> constraint.kind.equals(kind));
        }

        void remove(String kind) {
            constraints.removeIf(constraint -> constraint.kind.equals(kind));
        }

        void add(String constraint) {
            constraints.add(Constraint.of(constraint));
        }

        @Override
        public String toString() {
            return Stream.concat(Stream.of(nameSql, type), constraints.stream().map(Constraint::sql))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" "));
        }
    }

    final List<Column> columns = new ArrayList<>();
    final List<Constraint> constraints = new ArrayList<>();
    private final String head;
    private final String options;

    TableDefinition(String sql) {
        List<Token> outer = tokens(sql);
        Token body = outer.stream()
                .filter(token -> token.word.equals("("))
                .findFirst()
                .orElse(null);
        if (body == null || outer.get(1).word.equals("VIRTUAL")) {
            throw new UnexpectedLiquibaseException("A virtual table can't be altered. Drop it and create it again.");
        }
        head = sql.substring(0, body.start);
        options = sql.substring(body.end);
        String inner = sql.substring(body.start + 1, body.end - 1);
        List<Token> tokens = tokens(inner);
        int from = 0;
        for (int i = 1; i <= tokens.size(); i++) {
            boolean isConstraint = from < tokens.size() && OF_TABLES.contains(tokens.get(from).word);
            boolean comma = i == tokens.size() || tokens.get(i).word.equals(",");
            // SQLite doesn't require commas between the constraints of a table.
            boolean next = !comma
                    && isConstraint
                    && OF_TABLES.contains(tokens.get(i).word)
                    && !(i == from + 2 && tokens.get(from).word.equals("CONSTRAINT"));
            if (i > from && (comma || next)) {
                String part = inner.substring(tokens.get(from).start, tokens.get(i - 1).end);
                if (isConstraint) {
                    constraints.add(Constraint.of(part));
                } else {
                    columns.add(new Column(part));
                }
                from = comma ? i + 1 : i;
            }
        }
    }

    private static List<Token> tokens(String sql) {
        List<Token> tokens = new ArrayList<>();
        SqlScanner scanner = new SqlScanner(sql);
        while (scanner.next()) {
            String word = scanner.word();
            String name = scanner.name();
            int start = scanner.end() - scanner.text().length();
            for (int depth = word.equals("(") ? 1 : 0; depth > 0 && scanner.next(); ) {
                depth += scanner.first() == '(' ? 1 : scanner.first() == ')' ? -1 : 0;
            }
            tokens.add(new Token(word, name, start, scanner.end()));
        }
        return tokens;
    }

    /** Whether a name or a keyword occurs in SQL, other than in a text. */
    static boolean mentions(String sql, String name) {
        for (SqlScanner scanner = new SqlScanner(sql); scanner.next(); ) {
            if (scanner.first() != '\'' && scanner.name().equalsIgnoreCase(name)) {
                return true;
            }
        }
        return false;
    }

    Column column(String name) {
        return columns.stream()
                .filter(column -> column.name.equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElseThrow(() -> new UnexpectedLiquibaseException("No column " + name + " in: " + this));
    }

    Stream<Constraint> allConstraints() {
        return Stream.concat(constraints.stream(), columns.stream().flatMap(column -> column.constraints.stream()));
    }

    /** Removes constraints of the table and of its columns, and returns whether there were any. */
    boolean remove(Predicate<Constraint> which) {
        boolean found = constraints.removeIf(which);
        for (Column column : columns) {
            found |= column.constraints.removeIf(which);
        }
        return found;
    }

    List<Column> primaryKey() {
        return columns.stream()
                .filter(column -> column.has("PRIMARY")
                        || constraints.stream().anyMatch(key -> key.kind.equals("PRIMARY") && key.covers(column.name)))
                .toList();
    }

    /** Whether rows have a rowid that is not one of their columns. */
    boolean hasHiddenRowid() {
        List<Column> key = primaryKey();
        return !mentions(options, "WITHOUT")
                && !(key.size() == 1 && key.get(0).type.equalsIgnoreCase("INTEGER"))
                && columns.stream().noneMatch(column -> column.name.equalsIgnoreCase("_rowid_"));
    }

    boolean hasAutoincrement() {
        return allConstraints().anyMatch(key -> key.kind.equals("PRIMARY") && mentions(key.sql, "AUTOINCREMENT"));
    }

    @Override
    public String toString() {
        return Stream.concat(
                        columns.stream().map(Column::toString),
                        constraints.stream().map(Constraint::sql))
                .collect(Collectors.joining(", ", head + "(", ")" + options));
    }
}
