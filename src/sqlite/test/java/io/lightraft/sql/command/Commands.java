package io.lightraft.sql.command;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.Settings.Setting;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Shortcuts that build write commands for tests. */
public final class Commands {

    /** The settings that a session may have. Only dumps need {@code writable_schema}. */
    private static final List<Setting> SETTINGS = Arrays.stream(Setting.values())
            .filter(setting -> setting != Setting.WRITABLE_SCHEMA && setting != Setting.QUERY_ONLY)
            .toList();

    private Commands() {}

    /**
     * Returns random session settings, or often null for the cluster's defaults. Most have foreign keys on, and some
     * have another setting.
     */
    public static @Nullable Settings settings(Random random) {
        if (random.nextInt(3) == 0) {
            return null;
        }
        Settings settings = Settings.NONE.with(Setting.FOREIGN_KEYS, random.nextInt(4) > 0);
        if (random.nextInt(3) == 0) {
            Setting one = SETTINGS.get(random.nextInt(SETTINGS.size()));
            settings = settings.with(one, !settings.has(one));
        }
        return settings;
    }

    public static Command.Write write(List<Statement> statements, boolean atomic, @Nullable Long rowid) {
        return write(statements, atomic, rowid, null, 0);
    }

    public static Command.Write write(
            List<Statement> statements,
            boolean atomic,
            @Nullable Long rowid,
            @Nullable IdempotencyKey key,
            long changes) {
        return new Command.Write(
                statements, atomic ? Mode.ATOMIC : Mode.EACH, new SessionValues(rowid, changes, null), key);
    }
}
