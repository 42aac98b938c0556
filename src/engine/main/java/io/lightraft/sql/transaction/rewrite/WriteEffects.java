package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.rewrite.WriteText.Verb;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a write may do, with its triggers and foreign key actions, judged by their texts. It errs towards too much. Tables
 * are named in lower case. Immutable once it is returned.
 */
public final class WriteEffects {

    /** The table with the counters of AUTOINCREMENT. */
    public static final String SEQUENCES = "sqlite_sequence";

    private final Set<String> unobserved = new TreeSet<>();
    private final Set<String> deletedWithParents = new TreeSet<>();
    private final Set<String> emptied = new TreeSet<>();
    private final Set<String> written = new TreeSet<>();
    private final Set<String> readByTriggers = new TreeSet<>();
    private final Set<String> withReplacedRows = new HashSet<>();
    private final Set<String> withMovedRows = new HashSet<>();
    private final Set<String> withChangedKeys = new HashSet<>();
    private final Set<String> writtenByTriggers = new HashSet<>();
    private final Set<String> numberedByTriggers = new HashSet<>();
    /** The tables in which it may notice the rowids of new rows, or make SQLite choose others than the next. */
    private final Set<String> withNoticedRowids = new HashSet<>();
    /** The tables in which it may update a row, or skip one because of another. */
    private final Set<String> withMetRows = new HashSet<>();
    /** The tables that are written by triggers on other tables than its own. */
    private final Set<String> writtenIndirectly = new HashSet<>();
    /** The virtual tables in which what its triggers write depends on the rows that are there. */
    private final Set<String> unstableVirtual = new HashSet<>();

    private final Set<String> insertedByTriggers = new HashSet<>();
    /** The tables in which its triggers look for rows to update or delete. */
    private final Set<String> searchedByTriggers = new TreeSet<>();

    private final Set<String> queriedByTriggers = new HashSet<>();
    private final Set<String> cascadedTo = new HashSet<>();
    private final Set<String> withTriggers = new HashSet<>();
    /** The tables in which it may meet rows that the update hook doesn't name. */
    private final Set<String> withUnnamedRows = new HashSet<>();

    /** The tables in which an INSERT or UPDATE may meet a row without replacing it. */
    private final Set<String> withKeptRows = new HashSet<>();

    private final Map<String, Set<String>> assigned = new HashMap<>();
    /** The tables whose writes get their OR from the statement that has set off their trigger. */
    private final Set<String> withInheritedResolution = new HashSet<>();

    private final Set<String> namedInOwnTriggers = new HashSet<>();
    private Optional<Set<String>> onlyColumns = Optional.empty();
    private boolean passesOn;
    private boolean hasEarlyTriggers;
    private boolean triggersSkipRows;
    private boolean escapesHook;
    private boolean mayRollBack;
    private boolean triggersRead;
    private boolean mayFailPartly;
    private boolean triggersAffectRowids;
    private boolean othersAffectOwnTable;
    private boolean triggersReadLastRowid;
    /** Whether a query, a count or a random number may affect the condition of a trigger, or its UPDATE or DELETE. */
    private boolean triggersAreSteered;

    private WriteEffects() {}

    static WriteEffects of(WriteText write, StatementPlanner schema) throws SQLException {
        WriteEffects effects = search(write, schema);
        for (String table : effects.numberedByTriggers) {
            if (effects.ignoresRowidsIn(table) && !schema.canMoveNewRowsIn(table)) {
                effects.withNoticedRowids.add(table);
            }
        }
        boolean changesOnlyValues =
                write.verb == Verb.UPDATE && !effects.passesOn && !effects.maySetKeysOf(write.table);
        if (changesOnlyValues) {
            effects.onlyColumns = Optional.of(write.assigned());
        }
        return effects;
    }

    private static WriteEffects search(WriteText write, StatementPlanner schema) throws SQLException {
        WriteEffects effects = new WriteEffects();
        effects.new Search(schema, write.table).add(write, "", Cause.STATEMENT);
        effects.settleCascades();
        return effects;
    }

    /** Only the whole search shows whether a table is written in other ways too. REPLACE doesn't report the parents. */
    private void settleCascades() {
        Set<String> all = Set.copyOf(deletedWithParents);
        deletedWithParents.removeIf(table -> unobserved.contains(table) || !withReplacedRows.isEmpty());
        unobserved.addAll(all);
    }

    /** Whether a write {@link #passesOn}. */
    static boolean hasActions(WriteText write, StatementPlanner schema) throws SQLException {
        return search(write, schema).passesOn;
    }

    /** For a write of which only the outline is known. */
    static WriteEffects ofOutline(WriteText outline, String sql, StatementPlanner schema) throws SQLException {
        WriteEffects effects = of(outline, schema);
        if (!effects.numberedByTriggers.isEmpty()) {
            effects.withNoticedRowids.addAll(schema.tablesNamedIn(sql));
        }
        return effects;
    }

    /** Returns the columns that it sets, if it changes nothing else: no key, no generated column and no other table. */
    public Optional<Set<String>> onlyColumns() {
        return onlyColumns;
    }

    /** Returns those of the {@link #unobserved} tables from which a trigger deletes without a WHERE. */
    public Set<String> emptied() {
        return emptied;
    }

    /** Returns those of the {@link #unobserved} tables, other than its own, that only ON DELETE CASCADE changes. */
    public Set<String> deletedWithParents() {
        return deletedWithParents;
    }

    /** Returns all tables that it may change. */
    public Set<String> written() {
        return written;
    }

    /** Returns the tables that its triggers name, if they {@linkplain #triggersRead read}. */
    public Set<String> readByTriggers() {
        return readByTriggers;
    }

    /** Returns the tables that it writes, or that its triggers read. */
    public Set<String> used() {
        Set<String> used = new HashSet<>(written);
        used.addAll(readByTriggers);
        return used;
    }

    /** Whether it may delete rows of a table by REPLACE, which the update hook doesn't report. */
    public boolean mayReplaceRowsOf(String table) {
        return withReplacedRows.contains(table);
    }

    /** Returns the columns of a table that it may set. */
    Set<String> assignedIn(String table) {
        return assigned.getOrDefault(table, Set.of());
    }

    /** Whether each of its INSERTs and UPDATEs of a table replaces whatever row is in the way. */
    boolean alwaysReplacesIn(String table) {
        return withReplacedRows.contains(table) && !withKeptRows.contains(table);
    }

    boolean cascadesTo(String table) {
        return cascadedTo.contains(table);
    }

    /** Whether an OR REPLACE or the like may apply to a trigger's write to a table, although that doesn't say so. */
    boolean passesResolutionTo(String table) {
        return withInheritedResolution.contains(table);
    }

    /** Whether a failure may roll back the whole transaction. */
    boolean mayRollBack() {
        return mayRollBack;
    }

    /** Returns the stored tables in which its triggers and cascades may change rows that the update hook doesn't report. */
    public Set<String> unobserved() {
        return unobserved;
    }

    /** Whether it may change a rowid in a table. The update hook reports only the new one. */
    public boolean mayMoveRowsOf(String table) {
        return withMovedRows.contains(table);
    }

    /** Whether it may give a row of a table a new unique or foreign key. */
    public boolean maySetKeysOf(String table) {
        return withChangedKeys.contains(table);
    }

    public Set<String> writtenByTriggers() {
        return writtenByTriggers;
    }

    /** Whether a table is virtual, and its triggers only copy rows into it, as those of a full-text index do. */
    public boolean keepsIndexIn(TableShape table) {
        return table.isVirtual() && !unstableVirtual.contains(table.name());
    }

    /** Returns the stored tables into which its triggers insert rows whose rowids SQLite chooses. */
    public Set<String> numberedByTriggers() {
        return numberedByTriggers;
    }

    /**
     * Whether a table is {@link #numberedByTriggers}, and nothing in the write depends on those rowids. So they can be
     * changed right after it.
     */
    public boolean ignoresRowidsIn(String table) {
        return numberedByTriggers.contains(table)
                && !triggersReadLastRowid
                && !withNoticedRowids.contains(table)
                && !withNoticedRowids.contains(SEQUENCES);
    }

    /** Whether its triggers may update a row of a table, or skip one because of another. */
    public boolean mayMeetRowsOf(String table) {
        return withMetRows.contains(table);
    }

    /** Returns the tables on whose rowids its triggers, or the write itself, may depend. */
    public Set<String> dependsOnRowidsIn() {
        Set<String> tables = new HashSet<>(withNoticedRowids);
        numberedByTriggers.stream().filter(table -> !ignoresRowidsIn(table)).forEach(tables::add);
        return tables;
    }

    /** Whether it {@link #ignoresRowidsIn} a table, and only adds rows there that follow from its own alone, as in an audit table. */
    public boolean onlyAuditsIn(String table) {
        return ignoresRowidsIn(table)
                && !withMetRows.contains(table)
                && !writtenIndirectly.contains(table)
                && !triggersRead
                && !othersAffectOwnTable;
    }

    /** Returns the tables and views whose triggers it may set off. */
    public Set<String> withTriggers() {
        return withTriggers;
    }

    public Set<String> insertedByTriggers() {
        return insertedByTriggers;
    }

    /** Returns the tables in which a replay without a limit may leave other rows or values. */
    public Set<String> varyingInReplays() {
        return triggersAreSteered || !searchedByTriggers.isEmpty() ? writtenByTriggers : insertedByTriggers;
    }

    /** Returns the tables that the queries in its triggers name. */
    public Set<String> queriedByTriggers() {
        return queriedByTriggers;
    }

    /**
     * Returns the tables in which its triggers update or delete rows, if those rows and their values follow from locked rows
     * alone. A replay may then skip all others. Otherwise there are none, as it could skip a row that it needs, or only a
     * part of what a new row sets off.
     */
    public Set<String> withLimitableReach() {
        Set<String> unforeseen = new HashSet<>(insertedByTriggers);
        List.of(cascadedTo, withReplacedRows).forEach(unforeseen::addAll);
        boolean isLimitable = !triggersAreSteered
                && !triggersSkipRows
                && !mayFailPartly
                && Collections.disjoint(withTriggers, unforeseen)
                && Stream.of(unforeseen, queriedByTriggers, withUnnamedRows, withMovedRows, unobserved)
                        .allMatch(tables -> Collections.disjoint(tables, searchedByTriggers));
        return isLimitable ? searchedByTriggers : Set.of();
    }

    /** Whether it has triggers or foreign key actions, or writes a virtual table. */
    public boolean passesOn() {
        return passesOn;
    }

    /** Whether it has BEFORE or INSTEAD OF triggers, which can write although its count is 0. */
    public boolean hasEarlyTriggers() {
        return hasEarlyTriggers;
    }

    /** Whether a trigger has RAISE(IGNORE), after which RETURNING leaves the row out. */
    boolean triggersSkipRows() {
        return triggersSkipRows;
    }

    /** Returns all names in the triggers that it sets off itself. */
    Set<String> namedInOwnTriggers() {
        return namedInOwnTriggers;
    }

    /** Whether it may write although the update hook reports nothing. */
    public boolean mayEscapeHook() {
        return escapesHook || !unobserved.isEmpty();
    }

    /** Whether its triggers have subqueries, and so depend on rows that nobody locks. */
    public boolean triggersRead() {
        return triggersRead;
    }

    /** Whether a failure may keep the rows written before it. */
    public boolean mayFailPartly() {
        return mayFailPartly;
    }

    /** Whether a trigger would notice that an INSERT was given its rowid, or may change which rowid is next. */
    boolean triggersAffectRowids() {
        return triggersAffectRowids;
    }

    /** Whether what its triggers write to its own table may depend on what they do in another, such as a generated key. */
    public boolean othersAffectOwnTable() {
        return othersAffectOwnTable;
    }

    private enum Cause {
        STATEMENT,
        /** A foreign key action that the statement has set off itself. */
        CASCADE,
        TRIGGER
    }

    /** @param resolution what follows OR; a statement passes it on to its triggers */
    private record Change(String table, Verb verb, Set<String> assigned, String resolution, Cause cause) {}

    private final class Search {
        private final StatementPlanner schema;
        private final String target;
        private final Set<Change> seen = new HashSet<>();

        Search(StatementPlanner schema, String target) {
            this.schema = schema;
            this.target = target;
        }

        void add(WriteText write, String inherited, Cause cause) throws SQLException {
            String resolution = inherited.isEmpty() ? write.resolution : inherited;
            Set<String> columns = write.assigned();
            add(new Change(write.table, write.verb, columns, resolution, cause));
            if (!columns.isEmpty()) {
                add(new Change(write.table, Verb.UPDATE, columns, resolution, cause));
            }
            if (write.upsert() < write.returning) {
                withKeptRows.add(write.table);
            }
            if (!inherited.isEmpty()) {
                withInheritedResolution.add(write.table);
            }
            TableShape ofTrigger =
                    cause == Cause.TRIGGER ? schema.table(write.table).orElse(null) : null;
            if (ofTrigger != null && ofTrigger.isVirtual()) {
                if (write.mayGenerateRowids(ofTrigger) || write.mayUseOldValues(ofTrigger)) {
                    unstableVirtual.add(write.table);
                }
            } else if (ofTrigger != null && write.mayGenerateRowids(ofTrigger)) {
                numberedByTriggers.add(write.table);
            }
            noteRowids(write, resolution, ofTrigger);
            boolean truncates = write.verb == Verb.DELETE && write.where() == write.returning;
            if (truncates
                    && cause == Cause.TRIGGER
                    && schema.table(write.table).filter(TableShape::isVirtual).isEmpty()) {
                unobserved.add(write.table);
                emptied.add(write.table);
            }
            if (ofTrigger != null && write.mayLeaveMetRow()) {
                unobserved.add(write.table); // that row must be locked all the same
            }
        }

        /** @param ofTrigger the table that it writes, if a trigger does so and it is no view */
        private void noteRowids(WriteText write, String resolution, @Nullable TableShape ofTrigger)
                throws SQLException {
            noteRowidsReadBy(write.queries(), write.queries());
            if (ofTrigger == null
                    || write.hidesTriggerRow()
                    || (write.verb == Verb.INSERT && !write.generatesAllRowids(ofTrigger))) {
                withNoticedRowids.add(write.table);
                if (write.verb != Verb.INSERT) { // of a view, it reads the rows
                    withNoticedRowids.addAll(schema.tablesNamedIn(Token.quoted(write.table)));
                }
                return;
            }
            noteRowidsReadBy(
                    Token.quoted(write.table),
                    write.source
                            .cut(write.verb == Verb.INSERT ? write.upsert() : write.afterTarget, write.tokens.size())
                            .sql());
            boolean maySkipRows =
                    resolution.equals("ignore") || write.upsert() < write.returning || ofTrigger.hidesConflicts();
            if (maySkipRows && !ofTrigger.definition().uniqueIndexes().isEmpty()) {
                withMetRows.add(write.table);
            }
        }

        /** Notes those of the tables that are named in one text, whose rowids another text may read. */
        private void noteRowidsReadBy(String namingTables, String reader) throws SQLException {
            Set<String> tables = schema.tablesNamedIn(namingTables);
            if (tables.isEmpty()) {
                return;
            }
            boolean usesView = schema.objectsNamedIn(namingTables).stream()
                    .anyMatch(object -> object.type() == SchemaObject.Type.VIEW);
            Optional<Set<String>> columns =
                    usesView ? Optional.empty() : new SourceText(reader).columnsBesidesTriggerRow();
            for (String name : tables) {
                TableShape table = schema.table(name).orElse(null);
                if (table == null
                        || name.equals(SEQUENCES)
                        || columns.map(table::mayShowRowid).orElse(true)) {
                    withNoticedRowids.add(name);
                }
            }
        }

        private void add(Change change) throws SQLException {
            SchemaObject object = schema.catalog().find(change.table);
            if (object == null || !seen.add(change)) {
                return;
            }
            if (change.cause == Cause.TRIGGER) {
                writtenByTriggers.add(change.table);
                triggersAffectRowids |= change.verb == Verb.INSERT && change.table.equals(target);
            }
            if (change.verb == Verb.UPDATE && change.cause == Cause.TRIGGER) {
                withMetRows.add(change.table);
            } else if (change.verb != Verb.INSERT) {
                withNoticedRowids.add(change.table);
            }
            passesOn |= object.runsCode();
            mayRollBack |= change.resolution.equals("rollback") || object.resolvesConflictsBy("ROLLBACK");
            mayFailPartly |= change.resolution.equals("fail") || object.resolvesConflictsBy("FAIL");
            Optional<TableShape> table = schema.table(change.table);
            if (table.isPresent()) {
                written.add(change.table);
                assigned.computeIfAbsent(change.table, first -> new HashSet<>()).addAll(change.assigned);
                escapesHook |= !table.get().reportsRows();
                addToTable(change, object, table.get());
            }

            for (SchemaObject trigger : schema.catalog().objects(SchemaObject.Type.TRIGGER)) {
                if (AsciiCase.lower(trigger.table()).equals(change.table)) {
                    addTrigger(change, new TriggerText(trigger.sql()));
                }
            }
        }

        private void addToTable(Change change, SchemaObject object, TableShape table) throws SQLException {
            boolean replaces = change.verb != Verb.DELETE
                    && (change.resolution.equals("replace") || object.resolvesConflictsBy("REPLACE"));
            if (change.verb != Verb.DELETE && !change.resolution.equals("replace")) {
                withKeptRows.add(change.table);
            }
            if (replaces) {
                withReplacedRows.add(change.table);
                add(new Change(change.table, Verb.DELETE, Set.of(), "", change.cause));
            }
            boolean maySkipRows = change.resolution.equals("ignore") || table.hidesConflicts();
            if (maySkipRows || !table.reportsRows() || !table.rowidNames().contains("rowid")) {
                withUnnamedRows.add(change.table);
            }
            boolean movesRows = table.isKeyAmong(change.assigned);
            if (movesRows) {
                withMovedRows.add(change.table);
                withNoticedRowids.add(change.table);
            }
            // A virtual table that triggers keep up to date follows rows that are locked.
            if (change.cause != Cause.STATEMENT && !table.isVirtual() && (movesRows || !table.reportsRows())) {
                boolean followsParents = change.cause == Cause.CASCADE
                        && change.verb == Verb.DELETE
                        && table.hasRowLocks()
                        && !change.table.equals(target);
                (followsParents ? deletedWithParents : unobserved).add(change.table);
            }
            boolean changesKey = change.verb == Verb.UPDATE && table.mayChangeUniqueKey(change.assigned);
            if (changesKey
                    || change.verb == Verb.INSERT
                    || !Collections.disjoint(change.assigned, table.referringColumns())) {
                withChangedKeys.add(change.table);
            }
            if (changesKey || change.verb == Verb.DELETE) {
                for (SchemaObject child : schema.catalog().childrenOf(change.table)) {
                    addActions(change, child);
                }
            }
        }

        private void addActions(Change parent, SchemaObject child) throws SQLException {
            String name = AsciiCase.lower(child.name());
            Tokens tokens = new Tokens(child.sql());
            Cause cause = parent.cause == Cause.STATEMENT ? Cause.CASCADE : parent.cause;
            String referenced = "";
            for (int at = 0; at < tokens.size(); at++) {
                if (tokens.areAt(at, "REFERENCES")) {
                    referenced = tokens.name(at + 1);
                } else if (referenced.equals(parent.table)
                        && tokens.areAt(at, "ON", parent.verb.name())
                        && tokens.isAnyAt(at + 2, "CASCADE", "SET")) {
                    passesOn = true;
                    cascadedTo.add(name);
                    othersAffectOwnTable |= name.equals(target);
                    Set<String> columns =
                            schema.table(name).map(TableShape::referringColumns).orElse(Set.of());
                    add(
                            tokens.areAt(at + 1, "DELETE", "CASCADE")
                                    ? new Change(name, Verb.DELETE, Set.of(), "", cause)
                                    : new Change(name, Verb.UPDATE, columns, "", cause));
                }
            }
        }

        /** Whether a trigger on a table may read the rowid of NEW or OLD. */
        private boolean mayReadOwnRowid(TriggerText trigger, String owner) throws SQLException {
            Tokens tokens = trigger.tokens;
            Set<String> columns = IntStream.range(trigger.on, tokens.size())
                    .filter(at -> trigger.source.isTriggerRow(at)
                            && tokens.get(at + 1).isOther('.'))
                    .mapToObj(at -> tokens.name(at + 2))
                    .collect(Collectors.toSet());
            return schema.table(owner).map(table -> table.mayShowRowid(columns)).orElse(true);
        }

        private void addTrigger(Change change, TriggerText text) throws SQLException {
            SourceText trigger = text.source;
            Tokens tokens = text.tokens;
            int end = tokens.size();
            int event = text.event;
            int on = text.on;
            boolean isForOtherColumns =
                    tokens.areAt(event + 1, "OF") && Collections.disjoint(tokens.names(event + 2, on), change.assigned);
            if (!tokens.areAt(event, change.verb.name()) || isForOtherColumns) {
                return;
            }
            passesOn = true;
            if (change.table.equals(target) || mayReadOwnRowid(text, change.table)) {
                withNoticedRowids.add(change.table);
            }
            withTriggers.add(change.table);
            if (tokens.hasSubquery(on, end) || tokens.find(on, end, "FROM") < end) {
                triggersRead = true;
                readByTriggers.addAll(
                        schema.tablesNamedIn(trigger.cut(on + 2, end).sql()));
            }
            Set<String> names = tokens.names(on, end);
            mayRollBack |= names.contains("rollback");
            triggersReadLastRowid |= names.contains("last_insert_rowid");
            mayFailPartly |= raises(tokens, "FAIL");
            triggersSkipRows |= raises(tokens, "IGNORE");
            if (change.cause == Cause.STATEMENT) {
                namedInOwnTriggers.addAll(names);
            }
            othersAffectOwnTable |= !Collections.disjoint(names, WritePlanner.COUNT_FUNCTIONS);
            hasEarlyTriggers |= !text.isAfter();
            boolean precedesRowid = !text.isAfter() && change.verb == Verb.INSERT && change.table.equals(target);
            triggersAffectRowids |= precedesRowid && mayReadOwnRowid(text, target); // it would read -1
            noteQuery(trigger, on + 2, text.body);
            triggersAreSteered |= mayVary(trigger, on + 2, text.body);
            for (TriggerText.Step step : text.steps()) {
                WriteText write = text.write(step).orElse(null);
                if (write != null) {
                    add(write, change.resolution, Cause.TRIGGER);
                    noteSearch(write, change.table);
                    if (!change.table.equals(target)) {
                        writtenIndirectly.add(write.table);
                    }
                    othersAffectOwnTable |= write.table.equals(target) && !change.table.equals(target);
                    triggersAffectRowids |= precedesRowid && writtenByTriggers.contains(target);
                } else {
                    noteQuery(trigger, step.start(), step.end());
                }
            }
        }

        private static boolean raises(Tokens trigger, String action) {
            return IntStream.range(0, trigger.size())
                    .anyMatch(at -> trigger.areAt(at, "RAISE") && trigger.areAt(at + 2, action));
        }

        /** @param owner the table that the write's trigger is on */
        private void noteSearch(WriteText write, String owner) throws SQLException {
            queriedByTriggers.addAll(schema.tablesNamedIn(write.queries()));
            if (write.verb == Verb.INSERT) {
                insertedByTriggers.add(write.table);
                return;
            }
            TableShape table = schema.table(write.table).orElse(null);
            triggersAreSteered |= table == null // of a view, it reads the rows
                    || !write.queries().isEmpty()
                    || mayVary(write.source, write.afterTarget, write.tokens.size());
            if (table == null) {
                queriedByTriggers.addAll(schema.tablesNamedIn(Token.quoted(write.table)));
            } else if (!write.table.equals(owner) || !write.findsRowOfTrigger(table)) {
                searchedByTriggers.add(write.table);
            }
        }

        private boolean mayVary(SourceText text, int from, int to) {
            return text.tokens.hasSubquery(from, to)
                    || !Collections.disjoint(text.tokens.names(from, to), WritePlanner.COUNT_FUNCTIONS)
                    || StatementPlanner.mayDrawRandomNumbers(text.cut(from, to).sql());
        }

        private void noteQuery(SourceText trigger, int from, int to) throws SQLException {
            if (trigger.tokens.hasSubquery(from, to)) {
                String query = trigger.cut(from, to).sql();
                noteRowidsReadBy(query, query);
                queriedByTriggers.addAll(schema.tablesNamedIn(query));
            }
        }
    }
}
