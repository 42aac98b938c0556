package io.lightraft.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The sizes of SQLite's page cache, which each connection has for itself. A sort takes as much memory again, and at
 * least 1 MiB. The more connections of a kind there may be, the smaller their caches; the system's file cache has the
 * other pages.
 */
public enum PageCache {
    /** For one statement that may change many rows. It would otherwise write the same pages of indexes again and again. */
    BULK(65_536),
    /** For the connections that write, one at a time, and for a few readers. */
    LARGE(16_384),
    /** For the other readers. */
    MEDIUM(1_024),
    /** For the snapshots of transactions, of which hundreds may be open. */
    SMALL(256);

    private final int kibibytes;

    PageCache(int kibibytes) {
        this.kibibytes = kibibytes;
    }

    /** Gives a connection this size. Pages beyond it are freed at once. */
    public void applyTo(Connection connection) throws SQLException {
        SqliteConnections.execute(connection, "PRAGMA cache_size=-" + kibibytes);
    }
}
