package io.lightraft.sql.command;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session that change what its statements mean, such as {@code foreign_keys}. They travel with its
 * commands, as every node has to apply them the same way.
 *
 * @param bits has the bit of each {@link Setting} that is on
 */
public record Settings(int bits) {

    /**
     * A setting, named after its SQLite pragma. The bits are part of the command format. Every setting is off by
     * default and in older commands. Before adding one, read "A new session setting" in {@code docs/contributing.md}.
     */
    public enum Setting {
        FOREIGN_KEYS(1),
        RECURSIVE_TRIGGERS(1 << 1),
        LEGACY_ALTER_TABLE(1 << 2),
        IGNORE_CHECK_CONSTRAINTS(1 << 3),
        CASE_SENSITIVE_LIKE(1 << 4),
        REVERSE_UNORDERED_SELECTS(1 << 5),
        WRITABLE_SCHEMA(1 << 6),
        /** Lasts for one transaction, or for one statement outside a transaction. */
        DEFER_FOREIGN_KEYS(1 << 7),
        /** Refuses writes. The session's node enforces it, so it plays no part when entries are applied. */
        QUERY_ONLY(1 << 8);

        private final int bit;

        Setting(int bit) {
            this.bit = bit;
        }

        /** The setting that a pragma stands for, null if it stands for none. */
        public static @Nullable Setting of(String pragma) {
            return Arrays.stream(values())
                    .filter(setting -> setting.pragma().equalsIgnoreCase(pragma))
                    .findFirst()
                    .orElse(null);
        }

        public String pragma() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** SQLite's own defaults. */
    public static final Settings NONE = new Settings(0);

    public boolean has(Setting setting) {
        return (bits & setting.bit) != 0;
    }

    public Settings with(Setting setting, boolean on) {
        return new Settings(on ? bits | setting.bit : bits & ~setting.bit);
    }
}
