package io.lightraft.sql.connection;

import java.util.Arrays;
import java.util.Optional;
import org.sqlite.SQLiteJDBCLoader;

/** Finds out which release of SQLite runs here: an application may have chosen another driver. */
public final class SqliteVersion {

    /** The oldest version allowed. Older ones alter tables differently, so their nodes would diverge. */
    private static final int[] OLDEST = {3, 55};

    /** The version of the driver that Lightraft brings and is tested with. */
    static final String TESTED = "3.55.0.0";

    private static final String ADVICE = "Remove the dependency on org.xerial:sqlite-jdbc, as Lightraft brings its own;"
            + " `mvn dependency:tree` shows where it comes from. If that is Lightraft itself, set sqlite-jdbc.version to "
            + TESTED;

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
    static void check() {
        check(running());
    }

    static void check(String version) {
        int[] numbers = Arrays.stream(version.split("\\D+"))
                .filter(number -> !number.isEmpty())
                .mapToInt(Integer::parseInt)
                .toArray();
        if (Arrays.compare(numbers, OLDEST) < 0) {
            throw new NodeFault(
                    "the class path has SQLite " + version + ", and Lightraft needs 3.55 or newer. " + ADVICE);
        }
    }
}
