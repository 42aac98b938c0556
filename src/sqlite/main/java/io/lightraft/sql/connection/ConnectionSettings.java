package io.lightraft.sql.connection;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Applies a session's settings to a connection, whatever it had before. Call it outside of transactions, as SQLite
 * ignores some settings within one. Confined to the connection's user.
 *
 * <p>case_sensitive_like is sent only for a session that has it on. With 0 as with 1, that pragma replaces SQLite's
 * LIKE by a non-deterministic one, and the connection can then no longer read a schema with LIKE in an index.
 */
public final class ConnectionSettings {

    /** A statement that does nothing: SQLite ignores unknown pragmas. */
    private static final String WITHOUT_EFFECT = "PRAGMA taken = 0";

    private final Connection connection;
    private final Runnable onChange;
    private @Nullable Settings known;
    private boolean sensitive;
    private boolean needsReopen;
    private boolean writableSchema;
    private boolean foreignKeys;
    private @Nullable String refusal;

    public ConnectionSettings(Connection connection) {
        this(connection, () -> {});
    }

    /** @param onChange runs before any setting may change */
    ConnectionSettings(Connection connection, Runnable onChange) {
        this.connection = connection;
        this.onChange = onChange;
    }

    public void use(Settings wanted) throws SQLException {
        Settings before = known;
        if (wanted.equals(before)) {
            return;
        }
        forget();
        foreignKeys = wanted.has(Setting.FOREIGN_KEYS);
        for (Setting setting : Setting.values()) {
            // With query_only on its writer, a node could no longer apply entries.
            boolean fits = setting != Setting.QUERY_ONLY || connection.isReadOnly();
            if (setting == Setting.CASE_SENSITIVE_LIKE) {
                setCaseSensitiveLike(wanted.has(setting));
            } else if (setting == Setting.WRITABLE_SCHEMA) {
                writableSchema = wanted.has(setting);
            } else if (fits && (before == null || before.has(setting) != wanted.has(setting))) {
                set(setting, wanted.has(setting));
            }
        }
        // SQLite resets defer_foreign_keys at the end of each transaction.
        known = wanted.has(Setting.DEFER_FOREIGN_KEYS) ? null : wanted;
    }

    /**
     * @param exactly whether LIKE is case-sensitive
     */
    private void setCaseSensitiveLike(boolean exactly) throws SQLException {
        refusal = null;
        if (exactly == sensitive) {
            return;
        }
        // This also makes SQLite load the schema, while it still can.
        String name = LikeInSchema.find(connection);
        if (exactly && name != null && !connection.isReadOnly()) {
            refusal = "PRAGMA case_sensitive_like is on, and \"" + name
                    + "\" has LIKE in its definition, which would mean"
                    + " something else then; turn the pragma off to write";
            return;
        }
        set(Setting.CASE_SENSITIVE_LIKE, exactly);
        sensitive = exactly;
        needsReopen = true;
    }

    private void set(Setting setting, boolean on) throws SQLException {
        SqliteConnections.execute(connection, "PRAGMA " + setting.pragma() + " = " + (on ? 1 : 0));
    }

    /** Returns why writes are refused with the settings last given to {@link #use}, or null if they are allowed. */
    public @Nullable String refusal() {
        return refusal;
    }

    /**
     * Forgets which settings the connection has. Call it when a pragma in a transaction, say, may have changed them.
     */
    public void forget() {
        known = null;
        onChange.run();
    }

    /** Whether {@link #use} would have nothing to do. */
    public boolean areInUse(Settings wanted) {
        return wanted.equals(known);
    }

    /** Whether the connection still has the settings last given to {@link #use}, and keeps them after a COMMIT. */
    public boolean areUnchanged() {
        return known != null;
    }

    /**
     * Handles a pragma that the session runs within a transaction.
     *
     * @param pragma in the form that SqlText writes
     * @return the statement to give to SQLite; for most pragmas, the pragma itself
     */
    public String take(String pragma) throws SQLException {
        forget();
        String text = pragma.toLowerCase(Locale.ROOT);
        boolean on = text.endsWith("= 1");
        boolean sets = on || text.endsWith("= 0");
        if (sets && text.contains(Setting.CASE_SENSITIVE_LIKE.pragma())) {
            setCaseSensitiveLike(on);
            return WITHOUT_EFFECT;
        }
        if (text.contains(Setting.WRITABLE_SCHEMA.pragma())) {
            writableSchema = sets ? on : writableSchema;
            return sets ? WITHOUT_EFFECT : "SELECT " + (writableSchema ? 1 : 0) + " AS writable_schema";
        }
        return pragma;
    }

    /**
     * Whether the session has turned {@code writable_schema} on. SQLite itself has it on only for the one statement of
     * a dump that needs it: with it on, DROP COLUMN can leave a file that can't be opened.
     */
    public boolean isWritableSchema() {
        return writableSchema;
    }

    /** SQLite ignores a change of that setting within a transaction. */
    public boolean enforceForeignKeys() {
        return foreignKeys;
    }

    /** Whether case_sensitive_like has replaced the connection's LIKE, so that it must not serve another session. */
    public boolean needsReopen() {
        return needsReopen;
    }
}
