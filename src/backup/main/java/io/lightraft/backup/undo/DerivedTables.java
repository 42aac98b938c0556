package io.lightraft.backup.undo;

import io.lightraft.backup.undo.UndoPlan.OwnUpdate;
import io.lightraft.backup.undo.UndoPlan.Upkeep;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the tables whose contents are computed from others, such as full-text indexes and totals, and chooses how the
 * script keeps them up to date. Reversing their own rows would be wrong as soon as a row that they describe is skipped,
 * restored in part, or restored under another rowid.
 *
 * <p>A trigger's text doesn't tell whether it maintains such a table or, say, an audit log. So each choice must pass a
 * {@link Trial}.
 */
final class DerivedTables {

    private final EntryStates states;
    private final Set<String> except;

    /** The plan that reverses the rows of all tables. */
    private final UndoPlan plain;

    private final Map<String, Upkeep> chosen = new LinkedHashMap<>();

    private DerivedTables(EntryStates states, Schema now, Set<String> except) throws SQLException, IOException {
        this.states = states;
        this.except = except;
        plain = UndoPlan.of(states, now, except, Map.of(), Set.of());
    }

    /**
     * Returns the plan for the script.
     *
     * @throws IOException if the entry can't be undone
     */
    static UndoPlan plan(EntryStates states, Schema now, Set<String> except) throws SQLException, IOException {
        DerivedTables derived = new DerivedTables(states, now, except);
        for (Map.Entry<String, Table> table : derived.plain.tables().entrySet()) {
            if (!except.contains(table.getKey())) {
                derived.choose(table.getKey(), table.getValue());
            }
        }
        return UndoPlan.of(states, now, except, derived.chosen, derived.chooseOwnUpdates());
    }

    /** A statement that computes a column from the others passes the trial. One that counts or notes the time doesn't. */
    private Set<OwnUpdate> chooseOwnUpdates() throws SQLException, IOException {
        Set<OwnUpdate> inForce = new HashSet<>();
        for (OwnUpdate update : plain.ownUpdates()) {
            String id = update.trigger().table();
            if (!chosen.containsKey(id) && !update.step().mayRemoveRows()) {
                inForce.add(update);
                if (!passesTrial(id, chosen, inForce)) {
                    inForce.remove(update);
                }
            }
        }
        return inForce;
    }

    private void choose(String id, Table table) throws SQLException, IOException {
        if (table.kind() == Table.Kind.ORDINARY) {
            if (mayBeTotals(id)) {
                attempt(id, Upkeep.TRIGGERS);
            }
        } else if (states.before.tables().containsKey(id)) {
            chooseForIndex(id, table);
        } else if (!states.after.tables().containsKey(id)) {
            chooseForNewerIndex(id, table);
        }
    }

    /** Triggers must not remove rows here: nothing would check whether those have changed since, or are referred to. */
    private boolean mayBeTotals(String id) {
        List<TriggerText> triggers = sources(plain.now(), id);
        if (triggers.isEmpty() || !triggers.equals(sources(states.after, id))) {
            return false;
        }
        List<TriggerText.Step> steps = triggers.stream()
                .flatMap(trigger -> trigger.writesTo(id).stream())
                .toList();
        ChangedTable changed = plain.changed().get(id);
        if (changed == null) {
            // A later write may have made a row count that didn't at the time of the entry.
            return steps.stream().allMatch(step -> step.verb().equals("UPDATE"));
        }
        return changed.diff().updated() == changed.diff().size()
                && steps.stream().noneMatch(TriggerText.Step::mayRemoveRows);
    }

    private void chooseForIndex(String id, Table index) throws SQLException, IOException {
        boolean mustBeRepaired = !index.hasRows() && states.hasChangedShadows(id);
        // Rebuilding comes first, as it also removes what REPLACE has left in the index.
        if (mustBeRepaired && mayRebuild(id, index) && attempt(id, rebuilding(id, index))) {
            return;
        }
        if (!sources(plain.now(), id).isEmpty() && attempt(id, Upkeep.TRIGGERS)) {
            return;
        }
        if (mustBeRepaired) {
            throw UndoPlan.unsupported(
                    index.name(),
                    "is a virtual table whose rows can't be read back, and neither its triggers nor a rebuild restore it");
        }
    }

    /** There is nothing to compare an index with that was created after the entry. */
    private void chooseForNewerIndex(String id, Table index) {
        if (!sources(plain.now(), id).isEmpty()) {
            chosen.put(id, Upkeep.TRIGGERS);
        } else if (mayRebuild(id, index) && plain.changed().containsKey(index.content())) {
            chosen.put(id, Upkeep.REBUILD_IF_COMPLETE);
        }
    }

    private boolean mayRebuild(String id, Table index) {
        return index.kind() == Table.Kind.TEXT_INDEX
                && plain.now().triggers().stream().noneMatch(trigger -> trigger.selectsRowsFor(id));
    }

    /** Without triggers, the application decides which rows are indexed, and may have left some out since. */
    private Upkeep rebuilding(String id, Table index) throws SQLException {
        boolean hasTriggers = plain.now().triggers().stream()
                .anyMatch(trigger -> !trigger.writesTo(id).isEmpty());
        boolean wasComplete = states.after.tables().containsKey(id) && states.isTrue(index.indexesAllRows());
        return wasComplete && !hasTriggers ? Upkeep.REBUILD_IF_COMPLETE : Upkeep.REBUILD;
    }

    /** Returns the triggers by which changed tables write to another table. */
    private List<TriggerText> sources(Schema schema, String id) {
        return schema.triggers().stream()
                .filter(trigger -> plain.changed().containsKey(trigger.table())
                        && !trigger.table().equals(id)
                        && !plain.toDrop().contains(trigger.definition())
                        && !trigger.writesTo(id).isEmpty())
                .toList();
    }

    /** Chooses a way of upkeep if it passes the trial, and returns whether it did. */
    private boolean attempt(String id, Upkeep upkeep) throws SQLException, IOException {

        Map<String, Upkeep> tried = new LinkedHashMap<>(chosen);
        tried.put(id, upkeep);
        if (!passesTrial(id, tried, Set.of())) {
            return false;
        }
        chosen.put(id, upkeep);
        return true;
    }

    private boolean passesTrial(String id, Map<String, Upkeep> upkeep, Set<OwnUpdate> inForce)
            throws SQLException, IOException {
        Table earlier = states.before.tables().get(id);
        Map<String, Upkeep> ofOldTables = new LinkedHashMap<>(upkeep);
        ofOldTables.keySet().retainAll(states.before.tables().keySet());
        return earlier != null
                && new Trial(states).restores(UndoPlan.of(states, states.after, except, ofOldTables, inForce), earlier);
    }
}
