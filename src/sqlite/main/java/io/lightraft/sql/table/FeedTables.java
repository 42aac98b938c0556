package io.lightraft.sql.table;

import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import java.sql.SQLException;
import java.util.List;

/** Creates and drops the tables of the change feed, which {@code sql.feed} reads and writes. */
final class FeedTables {

    private static final List<String> TABLES = List.of(
            // One row: the cluster's settings, and the last change that was trimmed.
            """
            _lightraft_feed(
              keep_millis INTEGER NOT NULL,
              max_bytes INTEGER NOT NULL,
              trimmed_number INTEGER NOT NULL,
              trimmed_seed INTEGER NOT NULL,
              trimmed_bytes INTEGER NOT NULL) STRICT""",
            // total_bytes is the size of all changes up to this one. transaction_start is a change's number.
            """
            _lightraft_changes(
              number INTEGER PRIMARY KEY,
              seed INTEGER NOT NULL,
              entry_index INTEGER NOT NULL,
              time_millis INTEGER NOT NULL,
              log_millis INTEGER NOT NULL,
              total_bytes INTEGER NOT NULL,
              transaction_start INTEGER NOT NULL,
              op TEXT NOT NULL,
              layout INTEGER NOT NULL,
              old_row BLOB,
              new_row BLOB) STRICT""",
            """
            _lightraft_layouts(
              id INTEGER PRIMARY KEY,
              name TEXT NOT NULL,
              key_names BLOB NOT NULL,
              column_names BLOB NOT NULL) STRICT""",
            "_lightraft_watched(name TEXT PRIMARY KEY COLLATE NOCASE) STRICT, WITHOUT ROWID",
            """
            _lightraft_consumers(
              name TEXT PRIMARY KEY,
              number INTEGER NOT NULL,
              seed INTEGER NOT NULL,
              stored_millis INTEGER NOT NULL) STRICT, WITHOUT ROWID""");

    private FeedTables() {}

    static void create(WriteConnection writer) throws SQLException {
        // The schema outgrows its first page here, which would keep stale definitions that an export can't erase.
        long secureDelete = writer.number("PRAGMA secure_delete");
        writer.number("PRAGMA secure_delete = 1");
        for (String table : TABLES) {
            writer.execute("CREATE TABLE " + table);
        }
        writer.number("PRAGMA secure_delete = " + secureDelete);
        writer.execute(
                "INSERT INTO _lightraft_feed VALUES(?, ?, 0, 0, 0)",
                ClusterLimits.DEFAULT_CHANGE_KEEP_MILLIS,
                ClusterLimits.DEFAULT_CHANGE_BYTES);
    }

    /** For each table, the number of its newest trimmed change. What was trimmed so far may have been of any table. */
    static void createTrimmed(WriteConnection writer) throws SQLException {
        writer.execute("CREATE TABLE _lightraft_trimmed(name TEXT PRIMARY KEY COLLATE NOCASE, number INTEGER NOT NULL)"
                + " STRICT, WITHOUT ROWID");
        writer.execute(
                "REPLACE INTO _lightraft_trimmed SELECT name, trimmed_number FROM _lightraft_layouts, _lightraft_feed");
    }

    static void dropTrimmed(WriteConnection writer) throws SQLException {
        writer.execute("DROP TABLE _lightraft_trimmed");
    }

    static void drop(WriteConnection writer) throws SQLException {
        for (String table : TABLES) {
            writer.execute("DROP TABLE " + table.substring(0, table.indexOf('(')));
        }
    }
}
