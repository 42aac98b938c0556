package io.lightraft.sql.function;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.function.text.UnicodeCase;
import io.lightraft.sql.function.text.UnicodeCollation;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The deterministic functions and the collation that version 5 of the rules adds to SQLite. A schema may use them, so
 * every connection that opens a database needs them. A further one must ask the rules whether it is in force.
 */
public final class AddedFunctions {

    private AddedFunctions() {}

    public static void define(SQLiteConnection connection) throws SQLException {
        define(connection, Rules.NEWEST);
        ZoneFunctions.define(connection, () -> SessionZone.UTC); // DateFunctions replaces them where sessions run
    }

    static void define(SQLiteConnection connection, Rules rules) throws SQLException {
        int flags = OverridingFunction.DETERMINISTIC;
        OverridingFunction.define(connection, "unicode_lower", 1, flags, in -> UnicodeCase.lower(in.text(0)));
        OverridingFunction.define(connection, "unicode_upper", 1, flags, in -> UnicodeCase.upper(in.text(0)));
        OverridingFunction.define(connection, "sha256", 1, flags, in -> sha256(in.text(0)));
        UnicodeCollation.define(connection);
        RegexpFunctions.define(connection, rules);
    }

    private static byte @Nullable [] sha256(byte @Nullable [] bytes) {
        return bytes == null ? null : Sha256.begin().digest(bytes);
    }
}
