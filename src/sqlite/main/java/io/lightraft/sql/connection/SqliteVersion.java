package io.lightraft.sql.connection;

import io.lightraft.sql.text.AlterDialect;
import java.util.Optional;
import org.sqlite.SQLiteJDBCLoader;

/** Finds out which release of SQLite runs here: an application may have chosen another driver. */
public final class SqliteVersion {

    /** The oldest version allowed. Older ones can lose commits when the write-ahead log is reset. */
    private static final int[] OLDEST = {3, 51, 3};

    private static final String ADVICE = "Remove the application's dependency on org.xerial:sqlite-jdbc, as the starter"
            + " brings the same classes";

    /** The version of the driver that Lightraft brings and is tested with. */
    static final String TESTED = "3.55.0.0";

    /** How this process's SQLite treats ALTER TABLE. */
    public static final AlterDialect DIALECT = AlterDialect.of(running());

    private SqliteVersion() {}

    /** Returns the driver's version, whose first three numbers are SQLite's. */
    public static String running() {
        return SQLiteJDBCLoader.getVersion();
    }

    /** Returns a warning if the application's class path has another driver before the tested one. */
    public static Optional<String> warning() {
        return warning(running());
    }

    static Optional<String> warning(String version) {
        return version.equals(TESTED)
                ? Optional.empty()
                : Optional.of("SQLite " + version + " is untested; Lightraft is tested with " + TESTED + ". " + ADVICE);
    }

    /**
     * Checks that the driver's SQLite is new enough.
     *
     * @throws NodeFault if it is too old; the message says what to do
     */
    public static void check() {
        check(running());
    }

    static void check(String version) {
        String[] parts = version.split("\\D+");
        for (int i = 0; i < OLDEST.length; i++) {
            int part = i < parts.length && !parts[i].isEmpty() ? Integer.parseInt(parts[i]) : 0;
            if (part > OLDEST[i]) {
                return;
            } else if (part < OLDEST[i]) {
                throw new NodeFault(
                        "SQLite " + version + " can lose commits, and this node needs 3.51.3 or newer. " + ADVICE);
            }
        }
    }
}
