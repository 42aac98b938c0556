package io.lightraft.server.shell;

import io.lightraft.server.format.CellText;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code .tables} and {@code .schema}, without the tables of SQLite and Lightraft themselves. Confined to the session.
 */
record SchemaCommands(ShellBackend backend, Writer out) {

    private static final String TABLES_AND_VIEWS = "SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')"
            + " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' AND (?1 = '' OR name LIKE ?1) ORDER BY name";
    private static final String INDEXES = "SELECT name FROM sqlite_schema WHERE type = 'index'"
            + " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' AND (?1 = '' OR tbl_name LIKE ?1) ORDER BY name";
    private static final String SCHEMA = "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL"
            + " AND iif(?1 = '', tbl_name NOT LIKE 'sqlite\\_%' ESCAPE '\\', tbl_name LIKE ?1)"
            + " ORDER BY tbl_name, type NOT IN ('table', 'view'), rowid";

    /** The options of sqlite3's {@code .schema}. They only change how it prints, and are ignored here. */
    private static final Pattern OPTIONS = Pattern.compile("^(--?(indent|nosys)\\b\\s*)++");

    /**
     * @param pattern a LIKE pattern for the names; empty for all tables
     */
    void listTables(String pattern, ResultPrinter table) throws IOException {
        query(new Statement(TABLES_AND_VIEWS, List.of(unquoted(pattern)), Map.of()), table);
    }

    /**
     * @param pattern a LIKE pattern for the names of the indexed tables; empty for all indexes
     */
    void listIndexes(String pattern, ResultPrinter table) throws IOException {
        query(new Statement(INDEXES, List.of(unquoted(pattern)), Map.of()), table);
    }

    void listDatabases(ResultPrinter table) throws IOException {
        query(Statement.of("PRAGMA database_list"), table);
    }

    /** Prints the CREATE statements of the tables whose names match the argument, with their indexes and triggers. */
    void print(String argument, ResultPrinter table) throws IOException {
        String pattern = OPTIONS.matcher(argument).replaceFirst("");
        query(new Statement(SCHEMA, List.of(unquoted(pattern)), Map.of()), new SchemaPrinter(pattern, table));
    }

    /** Runs a query as if it were typed, so within a transaction it sees that transaction's changes. */
    private void query(Statement statement, ResultSink sink) throws IOException {
        backend.query(statement, sink);
    }

    /** Removes the quotes around a name. A name without quotes is kept whole, even if it has spaces. */
    private static String unquoted(String name) {
        List<String> words = CommandWords.of(name);
        return words.size() == 1 ? words.get(0) : name;
    }

    /** Prints the one column of its rows as SQL text that could be run again. */
    private final class SchemaPrinter implements ResultSink {

        private final String tableName;
        private final ResultPrinter table;
        private boolean found;

        SchemaPrinter(String tableName, ResultPrinter table) {
            this.tableName = tableName;
            this.table = table;
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            found = true;
            CellText sql = CellText.ofSql(StatementScanner.terminated(CellText.of(values[0])));
            while (sql.hasMore()) {
                sql.writeLine(out);
                out.write('\n');
            }
        }

        @Override
        public void endOfRows() throws IOException {
            if (!found && !tableName.isEmpty()) {
                table.error("no such table: " + tableName);
            }
        }

        @Override
        public void failed(int code, String message) throws IOException {
            table.error(message);
        }
    }
}
