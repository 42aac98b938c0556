package io.lightraft.server.shell;

import io.lightraft.server.dialect.PostgresText;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code .parameter}, which sets values for the parameters of later statements, as in sqlite3. Once a session has
 * used it, a parameter without a value is NULL, also as in sqlite3. Confined to the session.
 */
final class ParameterCommands {

    private static final String USAGE =
            "Usage: .parameter set :NAME VALUE, with quotes around a VALUE that has spaces; or unset :NAME, list, clear, init";

    private record Value(@Nullable Object value, String quoted) {}

    private final DialectBackend backend;
    private final Writer out;
    private final Map<String, Value> values = new TreeMap<>();
    private boolean used;

    ParameterCommands(DialectBackend backend, Writer out) {
        this.backend = backend;
        this.out = out;
    }

    /** Gives a statement the values that the session has set. */
    Statement bind(Statement statement) {
        List<String> names = used ? namesIn(statement.sql()) : List.of();
        if (names.isEmpty()) {
            return statement;
        }
        List<@Nullable Object> ofStatement = new ArrayList<>();
        for (String name : names) {
            Value value = values.get(name.equals("?") ? "?" + (ofStatement.size() + 1) : name);
            ofStatement.add(value == null ? null : value.value);
        }
        return new Statement(statement.sql(), ofStatement, Map.of());
    }

    private List<String> namesIn(String sql) {
        return backend.isPostgresql() ? PostgresText.parameters(sql) : Parameters.names(sql);
    }

    void run(String argument, ResultPrinter table) throws IOException {
        List<String> words = CommandWords.of(argument);
        String command = words.isEmpty() ? "" : words.get(0);
        used |= command.equals("init") || command.equals("set");
        switch (command + " " + words.size()) {
            case "init 1" -> {}
            case "clear 1" -> values.clear();
            case "list 1" -> list();
            case "set 3" -> set(words.get(1), words.get(2), table);
            case "unset 2" -> values.remove(words.get(1));
            default -> table.error("invalid command \".parameter " + argument + "\". " + USAGE);
        }
    }

    private void list() throws IOException {
        int width = values.keySet().stream().mapToInt(String::length).max().orElse(0);
        for (Map.Entry<String, Value> each : values.entrySet()) {
            out.write(each.getKey() + " ".repeat(width + 1 - each.getKey().length()) + each.getValue().quoted + "\n");
        }
    }

    /** Sets a parameter to the value of an SQL expression, or to the text itself if that is not a valid expression. */
    private void set(String name, String text, ResultPrinter table) throws IOException {
        Statement expression = query("(" + text + "\n)", List.of());
        List<ParsedStatement> parsed = ParsedStatement.parse(expression);
        boolean reads = parsed.size() == 1 && parsed.get(0).onlyReads();
        FirstRow row = new FirstRow();
        if (reads) {
            backend.query(expression, row);
        }
        if (row.value == null && (!reads || row.code == SqlErrors.ERROR)) {
            row = new FirstRow();
            backend.query(query("?", List.of(text)), row);
        }
        if (row.value != null) {
            values.put(name, row.value);
        } else {
            table.failed(row.code, row.message);
        }
    }

    private static Statement query(String expression, List<Object> values) {
        return new Statement("SELECT v, quote(v) FROM (SELECT " + expression + " AS v)", List.copyOf(values), Map.of());
    }

    private static final class FirstRow implements ResultSink {

        private @Nullable Value value;
        private int code = SqlErrors.ERROR;
        private String message = "no value";

        @Override
        public void row(@Nullable Object[] values) {
            value = new Value(values[0], String.valueOf(values[1]));
        }

        @Override
        public void failed(int newCode, String newMessage) {
            code = newCode;
            message = newMessage;
        }
    }
}
