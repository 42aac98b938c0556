package io.lightraft.sql.connection;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The limits and settings that affect results, and so must be equal on all nodes. They are stored in the database
 * itself, set when it is created, and changed by a log entry.
 *
 * @param steps how many instructions of SQLite's virtual machine one entry may take at most; a heavier write is run as a
 *     transaction
 * @param maxReturnedBytes the maximum size of all rows that one entry returns
 * @param maxStatementBytes the maximum length of one statement's text
 * @param maxValueBytes the maximum length of one text or blob, and of one row
 * @param keyLifetimeMillis how long an idempotency key is remembered, by the clock of the log
 * @param foreignKeys whether sessions enforce foreign keys by default
 */
public record ClusterLimits(
        long steps,
        int maxReturnedBytes,
        int maxStatementBytes,
        int maxValueBytes,
        long keyLifetimeMillis,
        boolean foreignKeys) {

    public static final ClusterLimits DEFAULT =
            new ClusterLimits(5_000_000L, 32 << 20, 32 << 20, 32 << 20, 24 * 60 * 60 * 1000L, false);

    private static final int MAX_BYTES = 1 << 30;

    /** The minimum and maximum of each setting, by its name in lightraft.toml. */
    private static final Map<String, long[]> RANGES = Map.of(
            "steps", new long[] {100_000, Integer.MAX_VALUE},
            "returnedBytes", new long[] {1024, MAX_BYTES},
            "statementBytes", new long[] {1024, MAX_BYTES},
            "valueBytes", new long[] {1024, MAX_BYTES},
            "keyLifetimeMs", new long[] {1_000, Integer.MAX_VALUE},
            "foreignKeys", new long[] {0, 1});

    /** All values, by their names in lightraft.toml. In a fixed order, as the running hash begins with them. */
    public Map<String, Long> settingsByName() {
        Map<String, Long> settings = new LinkedHashMap<>();
        settings.put("steps", steps);
        settings.put("returnedBytes", (long) maxReturnedBytes);
        settings.put("statementBytes", (long) maxStatementBytes);
        settings.put("valueBytes", (long) maxValueBytes);
        settings.put("keyLifetimeMs", keyLifetimeMillis);
        settings.put("foreignKeys", foreignKeys ? 1L : 0L);
        return settings;
    }

    /**
     * Checks a new value for a setting.
     *
     * @throws ReplicaException.Rejected if there is no such setting, or the value is out of range
     */
    public static void check(String name, long value) {
        long[] range = RANGES.get(name);
        if (range == null) {
            throw new ReplicaException.Rejected("unknown setting \"" + name
                    + "\". Nothing was changed; valid settings are "
                    + String.join(", ", DEFAULT.settingsByName().keySet()) + ".");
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
                steps, maxReturnedBytes, maxStatementBytes, maxValueBytes, keyLifetimeMillis, enforced);
    }
}
