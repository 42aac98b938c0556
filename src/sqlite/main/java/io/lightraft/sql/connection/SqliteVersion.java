package io.lightraft.sql.connection;

import org.sqlite.SQLiteJDBCLoader;

/** Finds out which release of SQLite runs here: an application may have chosen another driver. */
public final class SqliteVersion {

    /** The oldest version allowed. Older ones can lose commits when the write-ahead log is reset. */
    private static final int[] OLDEST = {3, 51, 3};

    private SqliteVersion() {}

    /**
     * Checks that the driver's SQLite is new enough.
     *
     * @throws NodeFault if it is too old; the message says what to do
     */
    public static void check() {
        check(SQLiteJDBCLoader.getVersion());
    }

    static void check(String version) {
        String[] parts = version.split("\\D+");
        for (int i = 0; i < OLDEST.length; i++) {
            int part = i < parts.length && !parts[i].isEmpty() ? Integer.parseInt(parts[i]) : 0;
            if (part > OLDEST[i]) {
                return;
            } else if (part < OLDEST[i]) {
                throw new NodeFault(
                        "SQLite " + version + " can lose commits, and this node needs 3.51.3 or newer. Set the build"
                                + " property sqlite-jdbc.version to 3.51.3.0 or newer, or add a dependency on"
                                + " such a version of org.xerial:sqlite-jdbc");
            }
        }
    }
}
