package io.lightraft.sql.command;

import org.jspecify.annotations.Nullable;

/**
 * The state of a session that its writes need: last_insert_rowid(), changes() and settings, which SQLite keeps for each
 * connection.
 *
 * @param rowid what last_insert_rowid() returns at the start; null for the value that the previous entry left
 * @param changes what changes() returns at the start; used only if {@code rowid} is not null
 * @param settings null for the cluster's settings
 */
public record SessionValues(
        @Nullable Long rowid, long changes, @Nullable Settings settings) {

    /** The values of a request without a session. */
    public static final SessionValues NONE = new SessionValues(null, 0, null);
}
