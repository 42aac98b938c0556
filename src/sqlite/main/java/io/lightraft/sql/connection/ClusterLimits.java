package io.lightraft.sql.connection;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The limits and settings that must be equal on all nodes, mostly because they affect results. They are stored in the database
 * itself, set when it is created, and changed by a log entry.
 *
 * @param steps how many instructions of SQLite's virtual machine one entry may take at most; a heavier write is run as a
 *     transaction
 * @param maxReturnedBytes the maximum size of all rows that one entry returns
 * @param maxStatementBytes the maximum length of one statement's text
 * @param maxValueBytes the maximum length of one text or blob, and of one row
 * @param keyLifetimeMillis how long an idempotency key is remembered, by the clock of the log
 * @param foreignKeys whether sessions enforce foreign keys by default
 * @param changeKeepMillis how long the change feed keeps a change, by the clock of the log
 * @param changeBytes the maximum size of the change feed. Like {@code changeKeepMillis}, it is 0 before version 5 of the
 *     rules, and in a seed: every feed begins with the defaults, also in a cluster that is upgraded
 * @param readLeases who may hold a read lease; null before version 8 of the rules, and in a seed
 * @param autoAnalyze whether the leader keeps the planner's statistics current; null in a seed
 */
public record ClusterLimits(
        long steps,
        int maxReturnedBytes,
        int maxStatementBytes,
        int maxValueBytes,
        long keyLifetimeMillis,
        boolean foreignKeys,
        long changeKeepMillis,
        long changeBytes,
        @Nullable LeaseMode readLeases,
        @Nullable Boolean autoAnalyze) {

    /** The name of the setting that switches automatic statistics. */
    public static final String AUTO_ANALYZE = "autoAnalyze";

    public static final long DEFAULT_CHANGE_KEEP_MILLIS = 60 * 60 * 1000L;
    public static final long DEFAULT_CHANGE_BYTES = 1L << 30;

    public static final ClusterLimits DEFAULT =
            new ClusterLimits(5_000_000L, 32 << 20, 32 << 20, 32 << 20, 24 * 60 * 60 * 1000L, false);

    private static final int MAX_BYTES = 1 << 30;

    /** The minimum and maximum of each setting, by its name in lightraft.toml. */
    private static final Map<String, long[]> RANGES = Map.of(
            "steps",
            new long[] {100_000, Integer.MAX_VALUE},
            "returnedBytes",
            new long[] {1024, MAX_BYTES},
            "statementBytes",
            new long[] {1024, MAX_BYTES},
            "valueBytes",
            new long[] {1024, MAX_BYTES},
            "keyLifetimeMs",
            new long[] {1_000, Integer.MAX_VALUE},
            "foreignKeys",
            new long[] {0, 1},
            "changeKeepMs",
            new long[] {1, 1L << 40},
            "changeBytes",
            new long[] {1024, 1L << 40},
            LeaseMode.SETTING,
            new long[] {LeaseMode.NONE.number(), LeaseMode.ALL.number()},
            AUTO_ANALYZE,
            new long[] {0, 1});

    /** Creates a seed for a new database. */
    public ClusterLimits(
            long steps,
            int maxReturnedBytes,
            int maxStatementBytes,
            int maxValueBytes,
            long keyLifetimeMillis,
            boolean foreignKeys) {
        this(
                steps,
                maxReturnedBytes,
                maxStatementBytes,
                maxValueBytes,
                keyLifetimeMillis,
                foreignKeys,
                0,
                0,
                null,
                null);
    }

    private boolean hasChangeFeed() {
        return changeBytes > 0;
    }

    /** Returns the part that lightraft.toml seeds. */
    public ClusterLimits seed() {
        return new ClusterLimits(
                steps, maxReturnedBytes, maxStatementBytes, maxValueBytes, keyLifetimeMillis, foreignKeys);
    }

    public ClusterLimits withReadLeases(LeaseMode mode) {
        return new ClusterLimits(
                steps,
                maxReturnedBytes,
                maxStatementBytes,
                maxValueBytes,
                keyLifetimeMillis,
                foreignKeys,
                changeKeepMillis,
                changeBytes,
                mode,
                autoAnalyze);
    }

    public ClusterLimits withAutoAnalyze(boolean on) {
        return new ClusterLimits(
                steps,
                maxReturnedBytes,
                maxStatementBytes,
                maxValueBytes,
                keyLifetimeMillis,
                foreignKeys,
                changeKeepMillis,
                changeBytes,
                readLeases,
                on);
    }

    public boolean analyzesAutomatically() {
        return autoAnalyze == null || autoAnalyze;
    }

    public ClusterLimits withChangeFeed(long keepMillis, long bytes) {
        return new ClusterLimits(
                steps,
                maxReturnedBytes,
                maxStatementBytes,
                maxValueBytes,
                keyLifetimeMillis,
                foreignKeys,
                keepMillis,
                bytes,
                readLeases,
                autoAnalyze);
    }

    /** All values, by their names in lightraft.toml. In a fixed order, as the running hash begins with them. */
    public Map<String, Long> settingsByName() {
        Map<String, Long> settings = new LinkedHashMap<>();
        settings.put("steps", steps);
        settings.put("returnedBytes", (long) maxReturnedBytes);
        settings.put("statementBytes", (long) maxStatementBytes);
        settings.put("valueBytes", (long) maxValueBytes);
        settings.put("keyLifetimeMs", keyLifetimeMillis);
        settings.put("foreignKeys", foreignKeys ? 1L : 0L);
        if (hasChangeFeed()) {
            settings.put("changeKeepMs", changeKeepMillis);
            settings.put("changeBytes", changeBytes);
        }
        if (readLeases != null) {
            settings.put(LeaseMode.SETTING, readLeases.number());
        }
        if (autoAnalyze != null) {
            settings.put(AUTO_ANALYZE, autoAnalyze ? 1L : 0L);
        }
        return settings;
    }

    /**
     * Checks a new value for a setting.
     *
     * @throws ReplicaException.Rejected if there is no such setting, or the value is out of range
     */
    public void check(String name, long value) {
        long[] range = RANGES.get(name);
        if (range == null) {
            throw new ReplicaException.Rejected("unknown setting \"" + name
                    + "\". Nothing was changed; valid settings are "
                    + String.join(", ", settingsByName().keySet()) + ".");
        }
        if (value < range[0] || value > range[1]) {
            throw new ReplicaException.Rejected(
                    name + " must be " + range[0] + " to " + range[1] + ", but is " + value + ". Nothing was changed.");
        }
    }

    /** The settings of a session that has set none. */
    public Settings settings() {
        return Settings.NONE.with(Setting.FOREIGN_KEYS, foreignKeys);
    }

    public ClusterLimits withForeignKeys(boolean enforced) {
        return new ClusterLimits(
                steps,
                maxReturnedBytes,
                maxStatementBytes,
                maxValueBytes,
                keyLifetimeMillis,
                enforced,
                changeKeepMillis,
                changeBytes,
                readLeases,
                autoAnalyze);
    }
}
