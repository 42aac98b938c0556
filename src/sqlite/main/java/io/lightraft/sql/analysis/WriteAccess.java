package io.lightraft.sql.analysis;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How SQLite's program for a write gets at its tables. It tells which of a transaction's earlier rows the write can do
 * without, if it then succeeds and shares no row or key with them.
 *
 * @param used the tables that it opens. {@code sqlite_sequence} doesn't count if it is only opened for AUTOINCREMENT
 * @param searched those that it does more with than to add rows, apart from the probed ones and the keyed one
 * @param probed those in which it only asks whether a unique key exists, as the check of a foreign key does
 * @param keyed the table of an UPDATE or DELETE that looks at only one row there
 * @param mayPassJson false only if a trigger on its table is known not to change its values. See {@link JsonFlow}
 */
public record WriteAccess(
        TableSet used, TableSet searched, TableSet probed, Optional<String> keyed, boolean mayPassJson) {

    /** Stands for a program that was not examined. Each part has the value that rules out a shortcut. */
    public static final WriteAccess UNKNOWN =
            new WriteAccess(TableSet.ALL, TableSet.ALL, TableSet.NONE, Optional.empty(), /* mayPassJson= */ true);

    public static final String SEQUENCES = "sqlite_sequence";

    /** Takes the instructions of a program in their order. Those of triggers and cascades follow the statement's own. */
    static final class Builder {

        /** With the seeks, these are all that read a row or walk through a b-tree. */
        private static final Set<String> EXAMINING =
                Set.of("Column", "IsType", "RowData", "Offset", "Rewind", "Last", "Count");

        private final Map<Integer, String> cursors = new HashMap<>();
        private final Set<String> used = new HashSet<>();
        private final Set<String> searched = new HashSet<>();

        /** The tables in which more than the unique keys may matter. */
        private final Set<String> examined = new HashSet<>();

        /** The tables that the statement's own instructions write. */
        private final Set<String> targets = new HashSet<>();

        /** The tables that are opened in any other way. */
        private final Set<String> others = new HashSet<>();

        /** The registers of AUTOINCREMENT. SQLite opens {@code sqlite_sequence} twice for each. */
        private final Set<Integer> counters = new HashSet<>();

        private int sequenceCursors;
        private int programs;
        private boolean loops;
        private String lastOpcode = "";
        private int lastCursor;

        /** @param isUnique whether the b-tree is the table itself or a unique index */
        void opened(int cursor, String table, boolean writes, boolean isUnique) {
            cursors.put(cursor, table);
            if (writes || !isUnique) {
                examined.add(table);
            }
            if (table.equals(SEQUENCES)) {
                sequenceCursors++;
                return;
            }
            used.add(table);
            (writes && programs == 1 ? targets : others).add(table);
            if (!writes) {
                searched.add(table);
            }
        }

        void cleared(String table) {
            used.add(table);
            searched.add(table);
            examined.add(table);
            others.add(table);
        }

        void add(int address, String opcode, int p1) {
            boolean hasMetRow = lastOpcode.equals("NoConflict") || lastOpcode.equals("NotExists");
            if (hasMetRow && !opcode.equals("Halt")) {
                search(lastCursor);
            }
            if (address == 0) {
                programs++;
                cursors.clear();
            }
            switch (opcode) {
                case "Rewind", "Last", "Found", "NotFound", "Delete", "IdxDelete" -> search(p1);
                case "Next", "Prev", "RowSetRead", "RowSetTest", "Yield" ->
                    loops |= programs == 1 && !lastOpcode.equals("ResultRow"); // RETURNING has a loop of its own
                case "MemMax" -> counters.add(p1);
                default -> {
                    if (opcode.startsWith("Seek")) {
                        search(p1);
                    }
                }
            }
            if ((EXAMINING.contains(opcode) || opcode.startsWith("Seek")) && cursors.containsKey(p1)) {
                examined.add(cursors.get(p1));
            }
            lastOpcode = opcode;
            lastCursor = p1;
        }

        private void search(int cursor) {
            String table = cursors.get(cursor);
            if (table != null && !table.equals(SEQUENCES)) {
                searched.add(table);
            }
        }

        WriteAccess build(boolean inserts) {
            if (sequenceCursors > 2 * counters.size() || used.contains(SEQUENCES)) {
                return UNKNOWN;
            }
            Optional<String> keyed = targets.stream()
                    .findAny()
                    .filter(table -> !inserts && !loops && targets.size() == 1 && !others.contains(table));
            keyed.ifPresent(searched::remove);
            Set<String> probed = new HashSet<>(searched);
            probed.removeAll(examined);
            searched.removeAll(probed);
            return new WriteAccess(
                    TableSet.of(used), TableSet.of(searched), TableSet.of(probed), keyed, /* mayPassJson= */ true);
        }
    }
}
