package io.lightraft.sql.guard;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteUpdateListener;

/**
 * Refuses statements that write the largest possible rowid. Once a table has it, SQLite picks new rowids at random,
 * from a source that can't be replaced. With AUTOINCREMENT it picks none, so there the rowid is harmless.
 *
 * <p>SQLite's update hook reports every row, whether the statement, a trigger, a foreign key or a virtual table writes
 * it, and even if it is gone again when the statement ends. That costs 0.7 microseconds a row. Used from version 4 of
 * the rules on, and confined to the thread that uses the writer.
 */
public final class LargestRowid {

    /** The temporary table whose rows set last_insert_rowid(). */
    private static final String ROWID_TABLE = "_lightraft_rowid";

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,19}");

    private record Table(String schema, String name) {

        /** Whether the hook may mean this table. The driver garbles a name from its first emoji or the like on. */
        boolean mayBe(Table reported) {
            int intact = 0;
            while (intact < name.length() && !Character.isSurrogate(name.charAt(intact))) {
                intact++;
            }
            if (intact == name.length()) {
                return equals(reported);
            }
            boolean hasSameStart = schema.equals(reported.schema) && reported.name.regionMatches(0, name, 0, intact);
            return hasSameStart && reported.name.length() > intact && !isAscii(reported.name.charAt(intact));
        }
    }

    private final ExhaustedTables exhausted;

    /**
     * The virtual tables, those that may have AUTOINCREMENT, and those whose names are not ASCII. Read before a statement
     * runs, because its failure may roll back the creation of its tables.
     */
    private final CurrentSchema.Fact<Map<Table, SchemaObject>> unusualTables;

    private @Nullable Watch watch;

    public LargestRowid(WriteConnection writer, CurrentSchema current, Rules rules) {
        exhausted = new ExhaustedTables(writer, current);
        CurrentSchema.ObjectFact<Boolean> isUnusual = current.objectFact(LargestRowid::isUnusual);
        unusualTables = current.fact(() -> findTables(current, isUnusual::of));
        writer.addUpdateListener((type, schema, table, rowid) -> {
            if (watch != null && type != SQLiteUpdateListener.Type.DELETE) {
                watch.written(type == SQLiteUpdateListener.Type.INSERT, schema, table, rowid);
                if (rules.limitsSystemRowids()) {
                    watch.checkSystemTable(table, rowid);
                }
            }
        });
    }

    /** Begins to watch a statement that is about to run. Returns an error message if it must not run. */
    public Optional<String> before(SqlHead head, Statement statement) throws SQLException {
        boolean dropsTable = head.verb().equals("DROP") && head.word().equals("TABLE"); // fires foreign key actions
        if (!head.countsRows() && !dropsTable) {
            return Optional.empty();
        }
        Set<String> tables = exhausted.now();
        String table = tables.isEmpty() ? null : exhausted.needingRowid(tables, statement);
        if (table != null) {
            return Optional.of(alreadyHasLargest(table));
        }
        watch = new Watch(statement, tables, unusualTables.get());
        return Optional.empty();
    }

    /**
     * Ends the watch. Call this however the statement ended: a random rowid may be the reason for its failure.
     *
     * @return an error message if the statement must be undone
     */
    public Optional<String> after() {
        Watch ended = watch;
        watch = null;
        return ended == null ? Optional.empty() : ended.violation();
    }

    public static String cantBeUsedIn(String table) {
        return "the rowid " + Long.MAX_VALUE + " can't be used in table \"" + table + "\": after it SQLite picks rowids"
                + " at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT";
    }

    private static String alreadyHasLargest(String table) {
        return "table \"" + table + "\" has a row with the rowid " + Long.MAX_VALUE
                + ": after it SQLite picks rowids at random, differently on each node; give that row another"
                + " rowid first: UPDATE \"" + table + "\" SET rowid = ... WHERE rowid = " + Long.MAX_VALUE;
    }

    private static String tooLargeForSystemTable(String table) {
        return "a rowid above " + Rowids.MAX_IN_SYSTEM_TABLES + " can't be used in table \"" + table
                + "\": SQLite might then pick rowids at random, differently on each node; use a smaller one";
    }

    private static Map<Table, SchemaObject> findTables(CurrentSchema current, Predicate<SchemaObject> wanted)
            throws SQLException {
        Map<Table, SchemaObject> found = new LinkedHashMap<>();
        current.main().objects().stream()
                .filter(wanted)
                .forEach(table -> found.put(new Table("main", table.name()), table));
        current.temporary().stream().filter(wanted).forEach(table -> found.put(new Table("temp", table.name()), table));
        return found;
    }

    private static boolean isUnusual(SchemaObject object) {
        if (!object.isStoredTable()) {
            return object.isVirtualTable();
        }
        return AsciiCase.contains(object.sql(), "autoincrement")
                || object.name().chars().anyMatch(c -> !isAscii(c));
    }

    private static boolean isAscii(int character) {
        return character <= Byte.MAX_VALUE;
    }

    /** What one statement has written. It runs no SQL, which is not allowed within the hook. */
    private static final class Watch {
        private final Statement statement;
        private final Set<String> exhaustedBefore;
        private final Map<Table, SchemaObject> unusualTables;

        /** The tables that got the largest rowid or a random one. Only the first is sure to be alike on all nodes. */
        private final Set<Table> suspects = new LinkedHashSet<>();

        /** The numbers in the statement and its parameters, sorted; null until needed. */
        private long @Nullable [] numbers;

        /** One of SQLite's own tables that got too large a rowid. The hook misses the rows that SQLite adds to those. */
        private @Nullable String systemTable;

        Watch(Statement statement, Set<String> exhaustedBefore, Map<Table, SchemaObject> unusualTables) {
            this.statement = statement;
            this.exhaustedBefore = exhaustedBefore;
            this.unusualTables = unusualTables;
        }

        void checkSystemTable(String table, long rowid) {
            if (rowid > Rowids.MAX_IN_SYSTEM_TABLES && table.startsWith("sqlite_")) {
                systemTable = table;
            }
        }

        void written(boolean inserted, String schema, String name, long rowid) {
            if (rowid != Long.MAX_VALUE && exhaustedBefore.isEmpty()) {
                return;
            }
            Table reported = new Table(schema, name);
            List<Table> meant = unusualTables.keySet().stream()
                    .filter(table -> table.mayBe(reported))
                    .toList();
            for (Table table : meant.isEmpty() ? List.of(reported) : meant) {
                check(inserted, table, rowid);
            }
        }

        private void check(boolean inserted, Table table, long rowid) {
            if (rowid == Long.MAX_VALUE) {
                if (!wasExhausted(table) && !table.name.equals(ROWID_TABLE)) {
                    suspects.add(table);
                }
            } else if (inserted && wasExhausted(table) && mayBeRandom(rowid)) {
                suspects.add(table);
            }
        }

        private boolean wasExhausted(Table table) {
            return table.schema.equals("main") && exhaustedBefore.contains(table.name);
        }

        /** A random rowid is one of 2^62 positive numbers, so it is not found in the statement or its parameters. */
        private boolean mayBeRandom(long rowid) {
            if (numbers == null) {
                numbers = Stream.of(
                                List.of(statement.sql()),
                                statement.positional(),
                                statement.named().values())
                        .flatMap(Collection::stream)
                        .flatMapToLong(Watch::numbersIn)
                        .sorted()
                        .toArray();
            }
            return rowid > 0 && Arrays.binarySearch(numbers, rowid) < 0;
        }

        private static LongStream numbersIn(@Nullable Object value) {
            if (value instanceof String text) {
                return DIGITS.matcher(text).results().mapToLong(digits -> Long.parseUnsignedLong(digits.group()));
            }
            return value instanceof Number number ? LongStream.of(number.longValue()) : LongStream.empty();
        }

        Optional<String> violation() {
            if (systemTable != null) {
                return Optional.of(tooLargeForSystemTable(systemTable));
            }
            suspects.removeIf(this::hasAutoincrement);
            if (suspects.isEmpty()) {
                return Optional.empty();
            }
            Table first = suspects.iterator().next();
            String name = nameForUsers(first);
            return Optional.of(wasExhausted(first) ? alreadyHasLargest(name) : cantBeUsedIn(name));
        }

        private boolean hasAutoincrement(Table table) {
            SchemaObject definition = unusualTables.get(table);
            return definition != null && definition.hasAutoincrement();
        }

        /** Returns the name of the table, or of the virtual table that keeps its rows in it. */
        private String nameForUsers(Table table) {
            if (!ShadowTables.isSuspect(table.name)) {
                return table.name;
            }
            String owner = table.name.substring(0, table.name.lastIndexOf('_'));
            SchemaObject definition = unusualTables.get(new Table(table.schema, owner));
            return definition != null && definition.isVirtualTable() ? owner : table.name;
        }
    }
}
