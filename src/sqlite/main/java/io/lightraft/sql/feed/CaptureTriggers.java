package io.lightraft.sql.feed;

import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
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
        /** The identity of a row that was stored, and its other values if {@link WatchedTable#confirmsRows}. */
        STORED,
        /** The values that an UPDATE has stored. */
        UPDATED,
        /** A change to a table whose rows can't be listed. */
        UNLISTED
    }

    static final String FUNCTION = "_lightraft_capture";

    /** The driver allows a function 100 arguments. */
    private static final int VALUES_PER_CALL = 90;

    /** How the schema's definition of a trigger begins, even of a TEMP one. */
    private static final String CREATE = "CREATE TRIGGER ";

    private CaptureTriggers() {}

    /** Returns a table's triggers by name, each as the text after CREATE TRIGGER. */
    static Map<String, String> of(WatchedTable table, int id) {
        Map<String, String> bodies = new TreeMap<>();
        if (table.resetsOnly) {
            for (String verb : List.of("INSERT", "UPDATE", "DELETE")) {
                bodies.put("BEFORE " + verb, calls(Event.UNLISTED, id, "", List.of(WatchedTable.NO_ROWID)));
            }
        } else {
            String old = calls(Event.OLD_ROW, id, "old.", table.identity);
            List<String> values = table.conflicts.reported();
            String stored = calls(Event.STORED, id, "new.", table.confirmsRows ? values : table.identity);
            bodies.put("BEFORE INSERT", calls(Event.INSERTING, id, "new.", values));
            bodies.put("AFTER INSERT", stored);
            bodies.put("BEFORE UPDATE", old + ", " + calls(Event.UPDATING, id, "new.", values));
            bodies.put("BEFORE DELETE", old);
            if (table.confirmsRows) {
                bodies.put("AFTER UPDATE", calls(Event.UPDATED, id, "new.", values));
            } else if (table.keyHasDefault) {
                List<String> key = table.identity.subList(1, table.identity.size()); // without the rowid
                bodies.put("AFTER UPDATE OF " + String.join(", ", key), stored);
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

    /**
     * Returns the calls that report an event with the values of some columns.
     *
     * @param row the prefix of each column: {@code old.} or {@code new.}
     */
    @SuppressWarnings("EnumOrdinal") // the triggers last only as long as their connection
    private static String calls(Event event, int id, String row, List<String> columns) {
        StringJoiner calls = new StringJoiner(", ");
        for (int first = 0; first < columns.size(); first += VALUES_PER_CALL) {
            int end = Math.min(first + VALUES_PER_CALL, columns.size());
            Event own = end < columns.size() ? Event.VALUES : event;
            StringJoiner call = new StringJoiner(", ", FUNCTION + "(" + own.ordinal() + ", " + id + ", ", ")");
            for (String column : columns.subList(first, end)) {
                call.add(column.equals(WatchedTable.NO_ROWID) ? column : row + column);
            }
            calls.add(call.toString());
        }
        return calls.toString();
    }

    /** Makes the connection have exactly these triggers. */
    static void install(Connection connection, Map<String, String> triggers) throws SQLException {
        Map<String, String> missing = new TreeMap<>(triggers);
        for (SchemaObject present : temporarySchema(connection).objects()) {
            if (present.type() == SchemaObject.Type.TRIGGER && isOwn(present.name())) {
                boolean isWanted = missing.remove(present.name(), present.sql().substring(CREATE.length()));
                if (!isWanted) {
                    dropTrigger(connection, present.name());
                }
            }
        }
        for (String trigger : missing.values()) {
            SqliteConnections.execute(connection, "CREATE TEMP TRIGGER " + trigger);
        }
    }

    /** Drops the capture triggers of a table. */
    static void drop(Connection connection, String table) throws SQLException {
        String wanted = AsciiCase.lower(table);
        for (Map.Entry<String, String> trigger :
                temporarySchema(connection).triggerTables().entrySet()) {
            if (isOwn(trigger.getKey()) && AsciiCase.lower(trigger.getValue()).equals(wanted)) {
                dropTrigger(connection, trigger.getKey());
            }
        }
    }

    /** Returns the tables on which users have TEMP triggers, in lower case. */
    static List<String> tablesWithOtherTriggers(Connection connection) throws SQLException {
        return temporarySchema(connection).triggerTables().entrySet().stream()
                .filter(trigger -> !isOwn(trigger.getKey()))
                .map(trigger -> AsciiCase.lower(trigger.getValue()))
                .toList();
    }

    private static boolean isOwn(String trigger) {
        return trigger.startsWith(FUNCTION);
    }

    private static void dropTrigger(Connection connection, String name) throws SQLException {
        SqliteConnections.execute(connection, "DROP TRIGGER temp." + name);
    }

    private static SchemaReader temporarySchema(Connection connection) {
        return SchemaReader.of(connection).in("temp");
    }
}
