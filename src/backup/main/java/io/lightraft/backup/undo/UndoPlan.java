package io.lightraft.backup.undo;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides what an undo script has to do, from the states before and after the entry, and from the newest schema. */
final class UndoPlan {

    /** How a table that is computed from others follows the rows that the script reverses. */
    enum Upkeep {
        /** The statements of triggers that write it stay in force. */
        TRIGGERS,
        /** A full-text index is rebuilt from its content. */
        REBUILD,
        /** The same, but the script fails if the index leaves out rows. */
        REBUILD_IF_COMPLETE
    }

    /** A statement of a trigger that updates the trigger's own table, for example a total in the same row. */
    record OwnUpdate(TriggerText trigger, TriggerText.Step step) {}

    private final Schema now;
    private final Map<String, Table> tables;
    private final Map<String, ChangedTable> changed = new LinkedHashMap<>();
    private final List<SchemaObject> toDrop = new ArrayList<>();
    private final List<SchemaObject> toCreate = new ArrayList<>();
    private final Map<String, Upkeep> derived;
    private final Set<OwnUpdate> inForce;
    private final Map<String, Long> sequences = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final EntryStates states;
    private final Schema before;
    private final Schema after;
    private final Set<String> excepted;
    private long rows;

    private UndoPlan(
            EntryStates states, Schema now, Set<String> excepted, Map<String, Upkeep> derived, Set<OwnUpdate> inForce) {
        this.inForce = inForce;
        this.states = states;
        this.excepted = excepted;
        this.derived = derived;
        before = states.before;
        after = states.after;
        this.now = now;
        tables = new LinkedHashMap<>(now.tables());
    }

    /**
     * Compares the states.
     *
     * @param excepted the tables to leave alone, in lower case
     * @param inForce the statements that still run while their table's rows are reversed
     * @throws IOException if the entry can't be undone
     */
    static UndoPlan of(
            EntryStates states, Schema now, Set<String> excepted, Map<String, Upkeep> derived, Set<OwnUpdate> inForce)
            throws SQLException, IOException {
        UndoPlan plan = new UndoPlan(states, now, excepted, derived, inForce);
        plan.compareStates();
        return plan;
    }

    private void compareStates() throws SQLException, IOException {
        Map<String, Table> compared = new LinkedHashMap<>(after.tables());
        compared.putAll(before.tables());
        compared.keySet().removeAll(excepted);
        compareDefinitions();
        for (Table table : compared.values()) {
            if (table.hasRows() && !derived.containsKey(AsciiCase.lower(table.name()))) {
                compareRows(table);
            }
        }
        compareSequences(compared.keySet());
    }

    /** Returns the backup's newest schema. The script refuses to run if the part that it relies on is different. */
    Schema now() {
        return now;
    }

    /** Returns the tables once the script has run, by their names in lower case. */
    Map<String, Table> tables() {
        return Collections.unmodifiableMap(tables);
    }

    /** Returns the tables with rows to reverse, by their names in lower case. */
    Map<String, ChangedTable> changed() {
        return Collections.unmodifiableMap(changed);
    }

    /** Returns the indexes, views and triggers that the entry created. */
    List<SchemaObject> toDrop() {
        return Collections.unmodifiableList(toDrop);
    }

    /** Returns what the entry dropped. */
    List<SchemaObject> toCreate() {
        return Collections.unmodifiableList(toCreate);
    }

    /** Returns the tables that follow the others instead of being reversed, by their names in lower case. */
    Map<String, Upkeep> derived() {
        return Collections.unmodifiableMap(derived);
    }

    /** Returns the AUTOINCREMENT counters that the entry lowered or removed, by the names of their tables. */
    Map<String, Long> sequences() {
        return Collections.unmodifiableMap(sequences);
    }

    List<String> notes() {
        return Collections.unmodifiableList(notes);
    }

    /** Returns how many rows the entry changed. */
    long rows() {
        return rows;
    }

    boolean isEmpty() {
        return rows == 0 && toDrop.isEmpty() && toCreate.isEmpty() && derived.isEmpty() && sequences.isEmpty();
    }

    /** Returns the derived tables that have one of some kinds of upkeep. */
    List<Table> derivedTables(Upkeep... kinds) {
        return derived.keySet().stream()
                .filter(id -> List.of(kinds).contains(derived.get(id)))
                .map(id -> Objects.requireNonNull(tables.get(id)))
                .toList();
    }

    /** Whether the script writes a table's rows, by itself or through triggers. The name is in lower case. */
    boolean writes(String table) {
        return changed.containsKey(table) || derived.get(table) == Upkeep.TRIGGERS;
    }

    /** Returns the statements by which triggers, as old as the entry, maintain the tables that it updated. */
    List<OwnUpdate> ownUpdates() {
        List<OwnUpdate> updates = new ArrayList<>();
        for (TriggerText trigger : now.triggers()) {
            ChangedTable table = changed.get(trigger.table());
            if (table != null
                    && table.diff().updated() > 0
                    && !isNewer(trigger)
                    && !toDrop.contains(trigger.definition())) {
                trigger.writesTo(trigger.table()).stream()
                        .filter(step -> step.verb().equals("UPDATE"))
                        .forEach(step -> updates.add(new OwnUpdate(trigger, step)));
            }
        }
        return updates;
    }

    boolean isInForce(OwnUpdate update) {
        return inForce.contains(update);
    }

    private boolean isNewer(TriggerText trigger) {
        return !Schema.isSame(trigger.definition(), after.definitions().get(Schema.id(trigger.definition())));
    }

    /**
     * Returns a warning for each table that a trigger newer than the entry would write if the script let it fire. No
     * trial can show whether that table is a total that should follow, or a log that should not.
     */
    List<String> warnings() {
        Map<String, String> byTable = new LinkedHashMap<>();
        for (TriggerText trigger : now.triggers()) {
            SchemaObject definition = trigger.definition();
            if (!isNewer(trigger) || !writes(trigger.table())) {
                continue;
            }
            for (TriggerText.Step step : trigger.steps()) {
                String target = step.target();
                if (!target.isEmpty() && !derived.containsKey(target) && !excepted.contains(target)) {
                    byTable.putIfAbsent(
                            target,
                            SqlDump.WARNING + "table " + target + " may be out of date after the undo: trigger "
                                    + definition.name()
                                    + " is newer than the entry, and doesn't fire for the reversed rows."
                                    + " If it maintains a total, recompute that.");
                }
            }
        }
        return List.copyOf(byTable.values());
    }

    @Nullable
    ChangedTable changeOf(Table table) {
        return changed.get(AsciiCase.lower(table.name()));
    }

    /** Returns the foreign keys from and to the changed tables. */
    List<Reference> references() {
        return tables.values().stream()
                .flatMap(table -> Reference.of(table, tables).stream())
                .filter(reference -> changeOf(reference.child()) != null || changeOf(reference.parent()) != null)
                .toList();
    }

    private void compareSequences(Set<String> comparedTables) {
        before.sequences().forEach((name, value) -> {
            Table table = tables.get(name);
            boolean wasLowered = value > after.sequences().getOrDefault(name, 0L);
            if (table != null && comparedTables.contains(name) && wasLowered) {
                sequences.put(table.name(), value);
            }
        });
    }

    private void compareDefinitions() {
        Map<String, SchemaObject> result = new LinkedHashMap<>(now.definitions());
        for (SchemaObject created : onlyIn(after, before)) {
            planToDrop(created, result);
        }
        for (SchemaObject dropped : onlyIn(before, after)) {
            planToCreate(dropped, result);
        }
    }

    /** @param result the definitions once the script has run, by their ids */
    private void planToDrop(SchemaObject created, Map<String, SchemaObject> result) {
        boolean tableExisted = before.tables().containsKey(Schema.tableOf(created));
        if (created.type() == SchemaObject.Type.TABLE) {
            notes.add(
                    tableExisted
                            ? "The entry changed the definition of table " + created.name()
                                    + ". Only its rows are reversed."
                            : "The entry created table " + created.name()
                                    + ". The script keeps the table; drop it yourself.");
            return;
        }
        boolean belongsToNewTable = !tableExisted && after.tables().containsKey(Schema.tableOf(created));
        if (!belongsToNewTable && Schema.isSame(created, result.get(Schema.id(created)))) {
            result.remove(Schema.id(created));
            toDrop.add(created);
        }
    }

    private void planToCreate(SchemaObject dropped, Map<String, SchemaObject> result) {
        String table = Schema.tableOf(dropped);
        boolean isTable = dropped.type() == SchemaObject.Type.TABLE;
        if (isTable && after.tables().containsKey(table)) {
            return;
        }
        SchemaObject present = result.get(Schema.id(dropped));
        boolean hasOwner = dropped.isTableOrView() || result.containsKey(Schema.idOfTable(table));
        if (present == null && hasOwner) {
            result.put(Schema.id(dropped), dropped);
            toCreate.add(dropped);
            if (isTable) {
                tables.put(table, before.tables().get(table));
            }
        } else if (!Schema.isSame(dropped, present)) {
            notes.add("The definition of " + dropped.type().word() + " " + dropped.name() + " is not restored, because "
                    + (present == null ? "its table no longer exists." : "its name is in use again."));
        }
    }

    private List<SchemaObject> onlyIn(Schema one, Schema other) {
        return one.definitions().values().stream()
                .filter(each -> !excepted.contains(Schema.tableOf(each)))
                .filter(each -> !Schema.isSame(each, other.definitions().get(Schema.id(each))))
                .toList();
    }

    private void compareRows(Table table) throws SQLException, IOException {
        String id = AsciiCase.lower(table.name());
        Table later = after.tables().get(id);
        if (later != null && !isComparable(table, later)) {
            throw unsupported(table.name(), "had its columns changed by that entry");
        }
        TableDiff diff = states.diff(table);
        if (diff.size() == 0) {
            return;
        }
        Table current = tables.get(id);
        if (current == null) {
            throw unsupported(table.name(), "was dropped or renamed since. Undo that first");
        }
        if (current.kind() != table.kind() || !hasSameKey(table, current)) {
            throw unsupported(table.name(), "has a different primary key now");
        }
        checkLostColumns(table, current);
        List<Reference> references = before.tables().containsKey(id) ? Reference.of(table, before.tables()) : List.of();
        changed.put(id, new ChangedTable(current, diff, references, rows + 1));
        rows += diff.size();
    }

    /** Notes the columns that were dropped since the entry. If others were added too, they may have been renamed. */
    private void checkLostColumns(Table table, Table current) throws IOException {
        List<String> gone = table.storedColumns().stream()
                .filter(column -> !current.has(column))
                .toList();
        if (gone.isEmpty()) {
            return;
        }
        if (!current.storedColumns().stream().allMatch(table::has)) {
            throw unsupported(
                    table.name(), "no longer has column " + gone.get(0) + ". If it was renamed, rename it back first");
        }
        notes.add("Table " + table.name() + " has lost columns since, which are not restored: "
                + String.join(", ", gone) + ".");
    }

    private static boolean isComparable(Table table, Table later) {
        return later.hasRows()
                && hasSameKey(table, later)
                && later.storedColumns().equals(table.storedColumns());
    }

    private static boolean hasSameKey(Table one, Table other) {
        return one.primaryKey().equals(other.primaryKey())
                && (!one.primaryKey().isEmpty() || Objects.equals(one.rowid(), other.rowid()));
    }

    static IOException unsupported(String table, String problem) {
        return new IOException(
                "table " + table + " " + problem + ". To undo the rest of the entry, add --except " + table);
    }
}
