package io.lightraft.sql.feed;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Creates and drops the TEMP triggers that report to {@link RowCapture}. */
final class CaptureTriggers {

    /** What a call reports: {@code _lightraft_capture(event, table, values…)}. */
    enum Event {
        /** Nothing yet: the values continue in the next call. */
        VALUES,
        /** The identity of a row that is about to be updated or deleted. */
        OLD_ROW,
        /** The values that an UPDATE is about to store. */
        UPDATING,
        /** The values that an INSERT is about to store. */
        INSERTING,
        /** The identity of a row that was stored. */
        STORED,
        /** A change to a table whose rows can't be listed. */
        UNLISTED
    }

    static final String FUNCTION = "_lightraft_capture";

    /** The driver allows a function 100 arguments. */
    private static final int VALUES_PER_CALL = 90;

    private static final String OWN = "name GLOB '" + FUNCTION + "*'";
    private static final String TRIGGERS = " FROM temp.sqlite_schema WHERE type = 'trigger' AND ";

    private CaptureTriggers() {}

    /** Returns a table's triggers by name, each as the text after CREATE TRIGGER. */
    static Map<String, String> of(WatchedTable table, int id) {
        Map<String, String> bodies = new TreeMap<>();
        if (table.resetsOnly) {
            for (String verb : List.of("INSERT", "UPDATE", "DELETE")) {
                bodies.put("BEFORE " + verb, calls(Event.UNLISTED, id, "", List.of("NULL")));
            }
        } else {
            String old = calls(Event.OLD_ROW, id, "old.", table.identity);
            String stored = calls(Event.STORED, id, "new.", table.identity);
            bodies.put("BEFORE INSERT", calls(Event.INSERTING, id, "new.", table.reported));
            bodies.put("AFTER INSERT", stored);
            bodies.put("BEFORE UPDATE", old + ", " + calls(Event.UPDATING, id, "new.", table.reported));
            bodies.put("BEFORE DELETE", old);
            if (table.keyHasDefault) {
                bodies.put(
                        "AFTER UPDATE OF " + String.join(", ", table.identity.subList(1, table.identity.size())),
                        stored);
            }
        }
        Map<String, String> triggers = new TreeMap<>();
        bodies.forEach((time, body) -> {
            String name = FUNCTION + "_" + id + "_" + triggers.size();
            triggers.put(
                    name,
                    name + " " + time + " ON main." + Token.quoted(table.name) + " BEGIN SELECT " + body + "; END");
        });
        return triggers;
    }

    @SuppressWarnings("EnumOrdinal") // the triggers last only as long as their connection
    private static String calls(Event event, int id, String row, List<String> columns) {
        StringJoiner calls = new StringJoiner(", ");
        for (int first = 0; first < columns.size(); first += VALUES_PER_CALL) {
            int end = Math.min(first + VALUES_PER_CALL, columns.size());
            Event own = end < columns.size() ? Event.VALUES : event;
            StringJoiner call = new StringJoiner(", ", FUNCTION + "(" + own.ordinal() + ", " + id + ", ", ")");
            columns.subList(first, end).forEach(column -> call.add(column.equals("NULL") ? column : row + column));
            calls.add(call.toString());
        }
        return calls.toString();
    }

    /** Makes the connection have exactly these triggers. */
    static void install(Connection connection, Map<String, String> triggers) throws SQLException {
        Map<String, String> missing = new TreeMap<>(triggers);
        for (List<String> present : Queries.list(
                connection,
                "SELECT name, substr(sql, length('CREATE TRIGGER ') + 1)" + TRIGGERS + OWN,
                row -> List.of(row.getString(1), row.getString(2)))) {
            if (!missing.remove(present.get(0), present.get(1))) {
                SqliteConnections.execute(connection, "DROP TRIGGER temp." + present.get(0));
            }
        }
        for (String trigger : missing.values()) {
            SqliteConnections.execute(connection, "CREATE TEMP TRIGGER " + trigger);
        }
    }

    static void drop(Connection connection, String table) throws SQLException {
        String query = "SELECT name" + TRIGGERS + OWN + " AND tbl_name = ? COLLATE NOCASE";
        for (String name : Queries.list(connection, query, row -> row.getString(1), table)) {
            SqliteConnections.execute(connection, "DROP TRIGGER temp." + name);
        }
    }

    /** Returns the tables on which users have TEMP triggers, in lower case. */
    static List<String> tablesWithOtherTriggers(Connection connection) throws SQLException {
        return Queries.list(
                connection, "SELECT tbl_name" + TRIGGERS + "NOT " + OWN, row -> AsciiCase.lower(row.getString(1)));
    }
}
