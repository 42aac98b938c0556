package io.lightraft.jdbc.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.hrana.JsonReader;
import io.lightraft.jdbc.value.DateTimes;
import java.io.IOException;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The feed's PRAGMAs: their text, their results and their errors. */
final class FeedPragmas {

    /** The stored position of a consumer that has none. */
    static final String NONE = "-";

    /**
     * The result of {@code PRAGMA changes}.
     *
     * @param reached the position after these changes
     * @param stored the consumer's stored position
     */
    record Page(List<Change> changes, String reached, String stored) {}

    private FeedPragmas() {}

    static String encode(String argument) {
        return URLEncoder.encode(argument, UTF_8).replace("+", "%20");
    }

    private static String sql(String pragma, String value) {
        return "PRAGMA " + pragma + "='" + value.replace("'", "''") + "'";
    }

    static void write(Connection connection, String pragma, String value) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql(pragma, value));
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    static void consumed(Connection connection, String consumer, String from, String to) throws SQLException {
        write(connection, "consumed", consumer + " " + from + " " + to);
    }

    static List<String> watched(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("PRAGMA watch")) {
            List<String> tables = new ArrayList<>();
            while (rows.next()) {
                tables.add(rows.getString("name"));
            }
            return tables;
        }
    }

    /** Returns empty if the arguments name a consumer, and another reader holds that name. */
    static Optional<Page> changes(Statement statement, String arguments, DateTimes dateTimes) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql("changes", arguments))) {
            List<Change> changes = new ArrayList<>();
            while (rows.next()) {
                String op = rows.getString("op");
                if (op.equals("standby")) {
                    return Optional.empty();
                } else if (op.equals("position")) {
                    String stored = rows.getString("before"); // in this row, the consumer's stored position
                    return Optional.of(new Page(changes, rows.getString("position"), stored == null ? NONE : stored));
                }
                changes.add(change(rows, op, dateTimes));
            }
            throw new IOException("it does not end with a position in the change feed");
        } catch (IOException e) {
            throw new SQLNonTransientException("Invalid result of PRAGMA changes: " + e.getMessage() + ".", "XX000", e);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    private static SQLException translate(SQLException e) {
        if (ErrorCause.POSITION_UNAVAILABLE.explains(e)) {
            return new PositionLostException(e);
        }
        return ErrorCause.POSITION_MOVED.explains(e) ? new PositionMovedException(e) : e;
    }

    private static Change change(ResultSet row, String op, DateTimes dateTimes) throws SQLException, IOException {
        Change.Op kind = switch (op) {
            case "c" -> Change.Op.INSERT;
            case "u" -> Change.Op.UPDATE;
            case "d" -> Change.Op.DELETE;
            case "schema" -> Change.Op.SCHEMA;
            case "reset" -> Change.Op.RESET;
            default -> throw new IOException("unknown kind of change '" + op + "'");
        };
        return new Change(
                row.getString("position"),
                row.getLong("index"),
                Instant.parse(row.getString("time")),
                row.getBoolean("last"),
                row.getString("table"),
                kind,
                names(row.getBytes("key")),
                row(row.getBytes("before"), dateTimes),
                row(row.getBytes("after"), dateTimes),
                kind == Change.Op.SCHEMA ? names(row.getBytes("columns")) : List.of());
    }

    private static List<String> names(byte @Nullable [] text) throws IOException {
        return json(text) instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : List.of();
    }

    private static @Nullable Object json(byte @Nullable [] text) throws IOException {
        return text == null ? null : JsonReader.parse(text);
    }

    private static @Nullable Row row(byte @Nullable [] text, DateTimes dateTimes) throws IOException {
        if (!(json(text) instanceof Map<?, ?> columns)) {
            return null;
        }
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        columns.forEach((name, value) -> values.put(String.valueOf(name), value(value)));
        return new Row(values, dateTimes);
    }

    /** A JSON object stands for a blob, or for a value that the feed has omitted. */
    private static @Nullable Object value(@Nullable Object json) {
        if (!(json instanceof Map<?, ?> fields)) {
            return json;
        }
        return fields.get("length") instanceof Long length
                ? new Row.Omitted(length, String.valueOf(fields.get("sha256")))
                : Base64.getDecoder().decode(String.valueOf(fields.get("base64")));
    }
}
