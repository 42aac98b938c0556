package io.lightraft.compatibility;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads all of a SQLite file through a plain connection: the schema, and every row with its rowid. */
final class Content {

    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d.*");
    private static final Duration RECENT = Duration.ofHours(1);

    private Content() {}

    /** Returns the file's rows by table, view or PRAGMA. Lightraft's own tables are left out. */
    static Map<String, List<String>> of(Path file) throws SQLException {
        Map<String, List<String>> content = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN");
            for (String pragma :
                    List.of("integrity_check", "foreign_key_check", "user_version", "application_id", "encoding")) {
                content.put("PRAGMA " + pragma, rows(statement, "PRAGMA " + pragma));
            }
            // SQLite's own tables remain when they are empty, so only their rows are compared.
            content.put(
                    "schema",
                    rows(
                            statement,
                            "SELECT type, name, tbl_name, sql FROM sqlite_schema WHERE tbl_name NOT GLOB '_lightraft_*'"
                                    + " AND name NOT GLOB 'sqlite_s*'"));
            for (String[] table : tables(statement)) {
                List<String> rows =
                        rows(statement, "SELECT " + table[1] + " FROM \"" + table[0].replace("\"", "\"\"") + '"');
                if (table[0].startsWith("sqlite_")) {
                    rows.removeIf(row -> row.startsWith("'_lightraft_")); // ANALYZE counts our tables too
                    Collections.sort(rows); // they come in hash table order
                }
                if (!rows.isEmpty()) {
                    content.put(table[0], rows);
                }
            }
        }
        return content;
    }

    /**
     * Returns each table's name and the columns to select. Shadow tables are left out, because the layout of a
     * full-text index may differ.
     */
    private static List<String[]> tables(Statement statement) throws SQLException {
        List<String[]> tables = new ArrayList<>();
        try (ResultSet names = statement.executeQuery(
                "SELECT name, iif(type = 'view' OR wr OR name GLOB 'sqlite_*', '*', '_rowid_, *')"
                        + " FROM pragma_table_list WHERE schema = 'main' AND type != 'shadow'"
                        + " AND name NOT GLOB '_lightraft_*' AND name NOT GLOB 'sqlite_*schema'")) {
            while (names.next()) {
                tables.add(new String[] {names.getString(1), names.getString(2)});
            }
        }
        return tables;
    }

    private static List<String> rows(Statement statement, String sql) {
        List<String> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(sql)) {
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                StringBuilder row = new StringBuilder();
                for (int column = 1; column <= columns; column++) {
                    row.append(shown(result.getObject(column))).append('|');
                }
                rows.add(row.toString());
            }
        } catch (SQLException e) {
            rows.add(String.valueOf(e.getMessage())); // a view may refer to a table that is gone
        }
        return rows;
    }

    private static String shown(@Nullable Object value) {
        if (value instanceof byte[] blob) {
            return "x'" + HexFormat.of().formatHex(blob) + "'";
        }
        if (value instanceof String text) {
            return isRecent(text) ? "<now>" : "'" + text + "'";
        }
        return String.valueOf(value);
    }

    /** Returns whether the text is a timestamp written during this test. The clock keeps running, so these differ. */
    private static boolean isRecent(String text) {
        if (!TIMESTAMP.matcher(text).matches()) {
            return false;
        }
        try {
            LocalDateTime time = LocalDateTime.parse(text.substring(0, 19).replace(' ', 'T'));
            return Duration.between(time, LocalDateTime.now(ZoneOffset.UTC))
                            .abs()
                            .compareTo(RECENT)
                    < 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
