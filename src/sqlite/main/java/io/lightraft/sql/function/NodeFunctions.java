package io.lightraft.sql.function;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Replaces SQL functions that would differ between nodes or could crash one. Functions that differ fail in a write,
 * even inside a trigger or a default, and work normally in a read. Functions that can crash the process or run for
 * days, which the driver adds to SQLite, always fail. Used by the thread that uses the connection.
 */
public final class NodeFunctions {

    /** The functions that always fail, each with advice on what to use instead. */
    static final Map<String, String> UNAVAILABLE = Map.of(
            "load_extension", "compute the value in the client",
            // It takes a pointer from the caller, and calls whatever that points to.
            "fts3_tokenizer", "name a tokenizer in CREATE VIRTUAL TABLE",
            // These allocate as much memory as an argument says, or read past the end of a text.
            "replicate", "use replace(hex(zeroblob(n)), '00', x)",
            "padl", "use format('%10s', x)",
            "padr", "use format('%-10s', x)",
            "padc", "use format()",
            "rightstr", "use substr(x, -n)",
            // These compare each value with all earlier ones.
            "mode", "use GROUP BY and count(*)",
            "lower_quartile", "use percentile(x, 25)",
            "upper_quartile", "use percentile(x, 75)");

    /** Functions that describe the SQLite build of a node. Old entries may call them. */
    private static final List<String> OF_THE_RELEASE =
            List.of("sqlite_source_id", "fts5_source_id", "sqlite_compileoption_get", "sqlite_compileoption_used");

    private boolean reading;

    /**
     * Installs the functions on a writer, under the newest rules. Statements count as writes until {@link #reading}.
     */
    public NodeFunctions(SQLiteConnection writer) throws SQLException {
        this(writer, Rules.NEWEST);
    }

    /** Installs the functions on a writer. Statements count as writes until {@link #reading} says otherwise. */
    public NodeFunctions(SQLiteConnection writer, Rules rules) throws SQLException {
        onlyForReaders(writer, "sqlite_version", arguments -> writer.libversion());
        onlyForReaders(
                writer, "total_changes", arguments -> writer.getDatabase().total_changes());
        if (rules.refusesReleaseFunctionsInWrites()) {
            for (String name : OF_THE_RELEASE) {
                onlyForReaders(writer, name, arguments -> builtIn(name, arguments));
            }
            // Its result starts with random bytes that only this connection recognizes.
            define(writer, "fts5_locale", arguments -> {
                throw failure("fts5_locale() can't be part of a write or a transaction, as no tokenizer here goes by a"
                        + " locale; give the text alone");
            });
        }
    }

    /** Installs the functions that a reader needs. Functions that merely differ between nodes stay as they are. */
    public static void replaceOnReader(SQLiteConnection reader) throws SQLException {
        replace(reader);
        TextFunctions.define(reader);
        VectorFunctions.define(reader);
        AddedFunctions.define(reader);
        ReadRandom.define(reader);
    }

    /**
     * Replaces the functions that no connection may have. Call this before the connection reads the schema: a CHECK
     * constraint may use one of them, and SQLite doesn't accept the driver's versions there.
     */
    public static void replace(SQLiteConnection connection) throws SQLException {
        for (Map.Entry<String, String> function : UNAVAILABLE.entrySet()) {
            define(connection, function.getKey(), arguments -> {
                throw failure(function.getKey() + "() is not available; " + function.getValue());
            });
        }
    }

    /** Defines a function as non-deterministic, so that SQLite refuses it in an index or a generated column. */
    private static void define(SQLiteConnection connection, String name, OverridingFunction.Body body)
            throws SQLException {
        for (int arguments : arguments(name)) {
            OverridingFunction.define(connection, name, arguments, 0, body);
        }
    }

    /**
     * Returns the argument counts that the original function accepts. SQLite could never read back a definition that
     * uses another count.
     */
    private static int[] arguments(String name) {
        return switch (name) {
            case "sqlite_version", "total_changes", "sqlite_source_id", "fts5_source_id" -> new int[] {0};
            case "mode", "lower_quartile", "upper_quartile", "sqlite_compileoption_get", "sqlite_compileoption_used" ->
                new int[] {1};
            case "load_extension", "fts3_tokenizer" -> new int[] {1, 2};
            default -> new int[] {2};
        };
    }

    private void onlyForReaders(SQLiteConnection writer, String name, OverridingFunction.Body body)
            throws SQLException {
        define(writer, name, arguments -> {
            if (!reading) {
                throw failure(name + "() can't be part of a write: its answer differs between nodes; read it first and"
                        + " send the value");
            }
            return body.answer(arguments);
        });
    }

    private static @Nullable Object builtIn(String name, OverridingFunction.Arguments arguments) throws SQLException {
        try (BuiltInFunctions functions = new BuiltInFunctions()) {
            return functions.call(name, arguments.all());
        }
    }

    /** Sets whether the following statements only read. */
    public void reading(boolean only) {
        reading = only;
    }

    private static SQLException failure(String message) {
        return org.sqlite.core.DB.newSQLException(SqlErrors.ERROR, message);
    }
}
