package io.lightraft.sql.table;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Writes to the tables in which SQLite keeps the statistics of its query planner. Call it within a transaction. */
public final class StatisticsTables {

    private static final List<String> TABLES = List.of("sqlite_stat1", "sqlite_stat4");

    /** The {@code tbl} of the rows of {@code sqlite_stat4} that mark statistics as measured. Clients don't see them. */
    public static final String RECEIPT = "_lightraft_measured";

    /** The same in a file for users, which has none of Lightraft's names. No table can have it, so SQLite skips it. */
    private static final String EXPORTED_RECEIPT = "sqlite_measured";

    private StatisticsTables() {}

    /** Keeps the receipts in a copy for users, so that the statistics are still updated once it is loaded. */
    public static void exportReceipts(Connection copy) throws SQLException {
        renameReceipts(copy, RECEIPT, EXPORTED_RECEIPT);
    }

    public static void importReceipts(Connection loaded) throws SQLException {
        renameReceipts(loaded, EXPORTED_RECEIPT, RECEIPT);
    }

    private static void renameReceipts(Connection connection, String from, String to) throws SQLException {
        if (SchemaReader.of(connection).contains("sqlite_stat4")) {
            SqliteConnections.execute(
                    connection, "UPDATE sqlite_stat4 SET tbl = '" + to + "' WHERE tbl = '" + from + "'");
        }
    }

    /** Replaces a table's statistics, except for what was dropped since they were measured. */
    public static void replace(WriteConnection writer, Command.SetStatistics statistics) throws SQLException {
        SchemaReader schema = SchemaReader.of(writer.connection());
        if (schema.findTable(statistics.table()) == null) {
            return;
        }
        writer.markForReopen(); // to read them, and to forget the rowids and counts of these writes
        writer.execute("ANALYZE main.sqlite_schema"); // only creates the tables
        delete(writer, "tbl", statistics.table());
        for (Command.SetStatistics.Row row : statistics.rows()) {
            if (row.index() == null || schema.find(row.index()) != null) {
                writer.execute(
                        "INSERT INTO main.sqlite_stat1 VALUES(?, ?, ?)", statistics.table(), row.index(), row.stat());
            }
        }
        // Other connections read the statistics only together with the schema.
        long version = writer.number("PRAGMA main.schema_version");
        SqliteConnections.execute(writer.connection(), "PRAGMA main.schema_version = " + (int) (version + 1));
    }

    public static void forgetIndex(WriteConnection writer, String index) throws SQLException {
        delete(writer, "idx", index);
    }

    private static void delete(WriteConnection writer, String column, String name) throws SQLException {
        for (String table : TABLES) {
            if (SchemaReader.of(writer.connection()).contains(table)) {
                writer.execute("DELETE FROM main." + table + " WHERE " + column + " = ?", name);
            }
        }
    }
}
