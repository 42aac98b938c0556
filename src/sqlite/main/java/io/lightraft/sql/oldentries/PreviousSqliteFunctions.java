package io.lightraft.sql.oldentries;

import io.lightraft.sql.function.BuiltInFunctions;
import io.lightraft.sql.function.OverridingFunction;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Functions that behave as in SQLite 3.54, where 3.55 behaves differently. Entries from before version 4 of
 * the rules use them.
 */
public final class PreviousSqliteFunctions implements AutoCloseable {

    private final BuiltInFunctions builtIn = new BuiltInFunctions();

    private PreviousSqliteFunctions() {}

    /** Installs the functions on a writer. */
    public static PreviousSqliteFunctions define(SQLiteConnection connection) throws SQLException {
        PreviousSqliteFunctions functions = new PreviousSqliteFunctions();
        for (String name : List.of("cot", "coth")) {
            OverridingFunction.define(connection, name, 1, 0, given -> functions.quotient(name, given));
        }
        OverridingFunction.define(connection, "square", 1, 0, functions::square);
        OverridingFunction.define(connection, "log", 2, OverridingFunction.DETERMINISTIC, functions::log);
        for (String name : List.of("substr", "substring")) {
            for (int arguments = 2; arguments <= 3; arguments++) {
                OverridingFunction.define(
                        connection,
                        name,
                        arguments,
                        OverridingFunction.DETERMINISTIC,
                        given -> functions.substring(name, given));
            }
        }
        return functions;
    }

    /** cot() and coth(): in 3.54 they are infinite at zero, in 3.55 they are NULL. */
    private @Nullable Object quotient(String name, OverridingFunction.Arguments given) throws SQLException {
        return given.get(0) != null && given.real(0) == 0 ? 1 / given.real(0) : builtIn.call(name, given.all());
    }

    /** square(): in 3.54 a large integer overflows, in 3.55 it becomes a real. */
    private @Nullable Object square(OverridingFunction.Arguments given) throws SQLException {
        return given.get(0) instanceof Long number ? (Long) (number * number) : builtIn.call("square", given.all());
    }

    /** log(): in 3.54 the base must be greater than 1, and a text that starts with a number counts as that number. */
    private @Nullable Object log(OverridingFunction.Arguments given) throws SQLException {
        return builtIn.call("ln", Collections.singletonList(given.get(0))) instanceof Double ofBase
                        && ofBase > 0
                        && given.real(1) > 0
                        && builtIn.call("ln", List.of(given.real(1))) instanceof Double ofNumber
                ? (Double) (ofNumber / ofBase)
                : null;
    }

    /** substr(): in 3.54 it returns NULL for an empty blob. */
    private @Nullable Object substring(String name, OverridingFunction.Arguments given) throws SQLException {
        return given.get(0) instanceof byte[] blob && blob.length == 0 ? null : builtIn.call(name, given.all());
    }

    @Override
    public void close() throws SQLException {
        builtIn.close();
    }
}
