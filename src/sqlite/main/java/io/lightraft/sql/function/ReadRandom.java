package io.lightraft.sql.function;

import io.lightraft.sql.command.Seed;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/** The random values of queries outside of transactions. On some systems SQLite seeds its own from the clock. */
final class ReadRandom {

    private static final int UNCHANGED = -1;

    private ReadRandom() {}

    static void define(SQLiteConnection reader) throws SQLException {
        KeyStream random = new KeyStream(Seed.Strong::generate);
        OverridingFunction.define(reader, "random", 0, 0, arguments -> random.nextLong());
        OverridingFunction.define(reader, "randomblob", 1, 0, arguments -> {
            long bytes = Math.max(1, arguments.integer(0));
            int limit = reader.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), UNCHANGED);
            if (bytes > limit) {
                return new byte[limit + 1]; // makes SQLite itself fail, as a function can't choose its error's code
            }
            byte[] blob = new byte[(int) bytes];
            random.nextBytes(blob);
            return blob;
        });
        UuidFunctions.define(reader, () -> random, System::currentTimeMillis);
    }
}
