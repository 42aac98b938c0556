package io.lightraft.bench;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.Collections;

/** A statement over the whole of a table of parcels, or over many of its rows. */
enum Report {
    SUM("a product of decimals", "SELECT sum(weight * rate) FROM parcel"),
    QUOTIENT("a division in each row", "SELECT count(*) FROM parcel WHERE rate / weight > 2"),
    AVERAGE("in 12 groups", "SELECT depot % 12, avg(rate) FROM parcel GROUP BY 1"),
    TOP("the ten largest of 2,000 groups", "SELECT depot, sum(rate) FROM parcel GROUP BY 1 ORDER BY 2 DESC LIMIT 10"),
    MONTHS("`date_trunc` in Berlin", "SELECT date_trunc('month', sent), count(*) FROM parcel GROUP BY 1"),
    DAY("a cast to `date` in Berlin", "SELECT count(*) FROM parcel WHERE sent::date = date '2025-01-02'"),
    LIKE("within a text", "SELECT count(*) FROM parcel WHERE street LIKE '%Lane 12%'"),
    ILIKE("the same, ignoring case", "SELECT count(*) FROM parcel WHERE street ILIKE '%lane 12%'"),
    JSON("`->>` of a `jsonb`", "SELECT count(*) FROM parcel WHERE options ->> 'speed' = 'level2'"),
    EXPORT("50,000 rows to the client", "SELECT * FROM parcel WHERE id < 50000"),
    WIDE(
            "one INSERT of 1,000 rows with casts",
            "INSERT INTO scan VALUES " + String.join(", ", Collections.nCopies(1_000, "(?::bigint, ?::int)")));

    static final int BATCH_ROWS = 1_000;
    private static final OffsetDateTime FIRST_SENT = OffsetDateTime.parse("2025-01-01T00:00Z");

    final String description;
    private final String sql;

    Report(String description, String sql) {
        this.description = description;
        this.sql = sql;
    }

    static void createTables(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("""
                    SET TIME ZONE 'Europe/Berlin';
                    CREATE TABLE scan(parcel bigint, depot int);
                    CREATE TABLE parcel(id bigint PRIMARY KEY, depot int, street varchar(60), weight numeric(6, 1),
                      rate numeric(8, 2), sent timestamptz, options jsonb)""");
        }
    }

    /** Adds parcels, in one batch and transaction. */
    static void insertBatch(Connection connection, long firstId) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO parcel VALUES (?, ?, ?, ?, ?, ?, ?::jsonb)")) {
            for (long id = firstId; id < firstId + BATCH_ROWS; id++) {
                insert.setLong(1, id);
                insert.setInt(2, (int) (id % 2_000));
                insert.setString(3, "Mill Lane " + id * 613 % 9_973);
                insert.setBigDecimal(4, BigDecimal.valueOf(1 + id * 17 % 300, 1));
                insert.setBigDecimal(5, BigDecimal.valueOf(id * 53 % 5_000, 2));
                insert.setObject(6, FIRST_SENT.plusMinutes(2 * id));
                insert.setString(7, "{\"speed\": \"level" + id % 5 + "\", \"insured\": " + (id % 3 == 0) + "}");
                insert.addBatch();
            }
            insert.executeBatch();
        }
        connection.commit();
        connection.setAutoCommit(true);
    }

    /** Runs it, and returns how many rows it has given or changed. */
    long run(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            long parameters = sql.chars().filter(c -> c == '?').count();
            for (int number = 1; number <= parameters; number++) {
                statement.setInt(number, number);
            }
            return statement.execute() ? readAll(statement.getResultSet()) : statement.getUpdateCount();
        }
    }

    private static long readAll(ResultSet result) throws SQLException {
        int columns = result.getMetaData().getColumnCount();
        long rows = 0;
        for (; result.next(); rows++) {
            for (int column = 1; column <= columns; column++) {
                result.getObject(column);
            }
        }
        return rows;
    }
}
