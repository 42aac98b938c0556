package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.SchemaListing;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableClause;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.TriggerText;
import io.lightraft.sql.transaction.rewrite.WriteText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The definitions by which SQLite calls the functions of {@link Capture}. */
final class HookSchema {

    static final String TOUCH = "_lightraft_touch";
    static final String PLANT = "_lightraft_plant";
    static final String LIFT = "_lightraft_lift";
    static final String COMMAND = "_lightraft_command";
    static final String SEQUENCES = "_lightraft_sequences";
    static final String REFUSE = "_lightraft_refuse";

    /** The driver allows a function 100 arguments, of which the first names the table. */
    private static final int MAX_VALUES = 99;

    private final Map<String, StoredTable> hooked = new HashMap<>();
    private final SchemaCatalog catalog;
    private final int sparePage;
    private final List<SchemaObject> added = new ArrayList<>();
    private final List<SchemaObject> redefined = new ArrayList<>();

    /** See {@link PrivateSchema.Hooks#on}. */
    HookSchema(Map<String, StoredTable> tables, Set<String> others, SchemaCatalog catalog, int sparePage) {
        this.catalog = catalog;
        this.sparePage = sparePage;
        Set<String> refused = new TreeSet<>(others);
        tables.forEach((name, table) -> {
            int values = table.takesCommands() ? table.columns().size() : table.keyLength();
            if (values > MAX_VALUES || !isExact(table.definition().sql())) {
                refused.add(name);
            } else {
                hooked.put(name, table);
                addHooks(table);
            }
        });
        refused.stream()
                .map(catalog::find)
                .filter(table -> table != null && table.isStoredTable())
                .forEach(this::refuseWrites);
        catalog.objects(SchemaObject.Type.TRIGGER).forEach(this::editTrigger);
    }

    /** A definition that is not valid UTF-8 has changed in Java. */
    private static boolean isExact(String sql) {
        return sql.indexOf('\uFFFD') < 0;
    }

    SchemaEditor.Overlay overlay() {
        return new SchemaEditor.Overlay(added, redefined);
    }

    Collection<StoredTable> tables() {
        return hooked.values();
    }

    static String ghostsOf(StoredTable table) {
        return nameOf(table.id(), "ghosts");
    }

    private static String nameOf(int id, String role) {
        return WriteConnection.ALIAS_PREFIX + id + "_" + role;
    }

    private void addHooks(StoredTable table) {
        if (table.takesCommands()) {
            addCommandView(table);
            return;
        }
        TableDefinition source = table.definition();
        String columns = source.columns().stream()
                .filter(column -> column.kind() != TableColumn.Kind.VIRTUAL)
                .map(column -> Token.quoted(column.name()))
                .collect(Collectors.joining(", "));
        // SQLite evaluates this condition before it adds, changes or removes any row. It is never true.
        String index = nameOf(table.id(), "hook");
        added.add(new SchemaObject(
                SchemaObject.Type.INDEX,
                index,
                source.name(),
                sparePage,
                "CREATE INDEX " + index + " ON " + Token.quoted(source.name()) + "(" + columns + ") WHERE "
                        + touch(table)));
        // Without a trigger, a DELETE of all rows would not visit them.
        addTrigger(nameOf(table.id(), "each"), "AFTER DELETE", source.name(), "WHEN 0 BEGIN SELECT 0; END");
        if (source.hasRowid()) {
            addGhosts(table);
        }
    }

    private static String touch(StoredTable table) {
        return TOUCH + "(" + table.id() + ", " + String.join(", ", table.keyTerms()) + ")";
    }

    /** SQLite chooses a rowid between the last BEFORE trigger and the first CHECK. Only NOT NULL can skip that CHECK. */
    private void addGhosts(StoredTable table) {
        TableDefinition source = table.definition();
        String ghosts = ghostsOf(table);
        added.add(new SchemaObject(
                SchemaObject.Type.TABLE, ghosts, ghosts, table.id(), "CREATE TABLE " + ghosts + "(x)"));
        String hasValues = source.columns().stream()
                .filter(column -> column.notNull() && !column.equals(source.rowidColumn()))
                .map(column -> "new." + Token.quoted(column.name()) + " NOTNULL")
                .collect(Collectors.joining(", ", "0 NOT IN (", ")"));
        addTrigger(
                nameOf(table.id(), "plant"),
                "BEFORE INSERT",
                source.name(),
                "WHEN new." + table.keyTerms().get(0) + " = -1 AND " + hasValues + " BEGIN SELECT " + PLANT + "("
                        + table.id() + "); END");
        redefine(Objects.requireNonNull(catalog.find(source.name())), withFirstCheck(source.sql(), LIFT + "()"));
    }

    private static String withFirstCheck(String table, String condition) {
        String check = " CHECK(" + condition + ") ";
        for (TableClause clause : TableClause.allIn(table)) {
            if (clause.kind() == TableClause.Kind.CHECK) {
                return new StringBuilder(table).insert(clause.start(), check).toString();
            }
        }
        Tokens tokens = new Tokens(table);
        int open = tokens.find(0, tokens.size(), at -> tokens.get(at).isOther('('));
        return new StringBuilder(table)
                .insert(tokens.get(tokens.after(open) - 1).start(), "," + check)
                .toString();
    }

    /** Triggers insert into this view instead, which reports the command and passes it on. */
    private void addCommandView(StoredTable index) {
        String view = nameOf(index.id(), "commands");
        String columns = String.join(", ", index.columns());
        String values = "new." + String.join(", new.", index.columns());
        String nulls = String.join(", ", Collections.nCopies(index.columns().size(), "NULL"));
        added.add(new SchemaObject(
                SchemaObject.Type.VIEW, view, view, 0, "CREATE VIEW " + view + "(" + columns + ") AS SELECT " + nulls));
        addTrigger(
                nameOf(index.id(), "pass"),
                "INSTEAD OF INSERT",
                view,
                "BEGIN SELECT %s(%d, %s); INSERT INTO %s(%s) VALUES(%3$s); END"
                        .formatted(COMMAND, index.id(), values, Token.quoted(index.name()), columns));
    }

    private void refuseWrites(SchemaObject table) {
        for (String verb : List.of("INSERT", "UPDATE", "DELETE")) {
            addTrigger(
                    nameOf(table.rootPage(), verb),
                    "BEFORE " + verb,
                    table.name(),
                    "BEGIN" + refusal(whyUnhooked(table)) + " END");
        }
    }

    private static String refusal(FallbackCause cause) {
        return " SELECT " + REFUSE + "(" + Token.literal(cause.name()) + ");";
    }

    private void addTrigger(String name, String event, String table, String rest) {
        String sql = "CREATE TRIGGER " + name + " " + event + " ON " + Token.quoted(table) + " " + rest;
        added.add(new SchemaObject(SchemaObject.Type.TRIGGER, name, table, 0, sql));
    }

    private void redefine(SchemaObject object, String sql) {
        redefined.add(new SchemaObject(object.type(), object.name(), object.table(), object.rootPage(), sql));
    }

    private void editTrigger(SchemaObject trigger) {
        TriggerText text = new TriggerText(trigger.sql());
        StringBuilder sql = new StringBuilder(trigger.sql());
        Optional<FallbackCause> refused = SchemaListing.isIn(trigger.sql(), catalog)
                ? Optional.of(FallbackCause.PRAGMA_FUNCTION)
                : Optional.empty();
        boolean writesSequences = false;
        List<TriggerText.Write> writes = text.writes();
        for (int i = writes.size() - 1; i >= 0; i--) { // backwards, so that earlier offsets stay valid
            WriteText write = writes.get(i).text();
            int offset = writes.get(i).offset();
            StoredTable table = hooked.get(write.table());
            writesSequences |= write.table().equals(WriteAccess.SEQUENCES);
            if (table != null && table.takesCommands() && listsOwnColumns(write, table)) {
                sql.replace(offset + write.name().start(), offset + write.name().end(), nameOf(table.id(), "commands"));
            } else {
                refused = refused.or(() -> whyUnnoticed(write));
                lockMetRows(write, sql, offset);
            }
        }
        if (writesSequences) {
            sql.insert(text.bodyOffset(), " SELECT " + SEQUENCES + "();");
        }
        boolean isEdited = !trigger.sql().contentEquals(sql);
        if (refused.isEmpty() && isEdited && !isExact(trigger.sql())) {
            refused = Optional.of(FallbackCause.UNSUPPORTED_TABLE);
        }
        if (refused.isPresent()) {
            redefine(
                    trigger,
                    sql.insert(text.bodyOffset(), refusal(refused.get())).toString());
        } else if (isEdited) {
            redefine(trigger, sql.toString());
        }
    }

    private static boolean listsOwnColumns(WriteText write, StoredTable index) {
        List<String> own = index.columns().stream()
                .map(column -> new Tokens(column).name(0))
                .toList();
        return !write.listedColumns().isEmpty() && own.containsAll(write.listedColumns());
    }

    /** Returns why no hook would report the rows of a write's own table. A write to a table that is missing just fails. */
    Optional<FallbackCause> whyUnnoticed(WriteText write) {
        SchemaObject target = catalog.find(write.table());
        StoredTable table = hooked.get(write.table());
        if (table != null) {
            boolean isCommand = table.takesCommands()
                    || (table.fullText().isPresent() && write.listedColumns().contains(write.table()));
            return isCommand ? Optional.of(FallbackCause.FULL_TEXT_COMMAND) : Optional.empty();
        } else if (write.table().equals(WriteAccess.SEQUENCES)) {
            return Optional.empty();
        } else if (target == null) {
            return write.table().startsWith("sqlite_") ? Optional.of(FallbackCause.SYSTEM_TABLE) : Optional.empty();
        }
        return target.type() == SchemaObject.Type.VIEW ? Optional.empty() : Optional.of(whyUnhooked(target));
    }

    /** Returns the tables whose counters of AUTOINCREMENT a sequence's triggers follow. None for any other table. */
    List<String> followedBy(String sequence) {
        StoredTable table = hooked.get(sequence);
        if (table == null || !table.isSequence()) {
            return List.of();
        }
        return catalog.objectsOf(sequence).stream()
                .filter(object -> object.type() == SchemaObject.Type.TRIGGER)
                .flatMap(trigger -> catalog.objectsNamedIn(trigger.sql()).stream())
                .filter(SchemaObject::hasAutoincrement)
                .map(SchemaObject::name)
                .distinct()
                .toList();
    }

    private static FallbackCause whyUnhooked(SchemaObject table) {
        if (table.isVirtualTable()) {
            return FallbackCause.VIRTUAL_TABLE;
        }
        return table.isInternal() ? FallbackCause.SYSTEM_TABLE : FallbackCause.UNSUPPORTED_TABLE;
    }

    /** Makes an upsert report the row that it meets, even if its WHERE is false. */
    void lockMetRows(WriteText write, StringBuilder sql, int offset) {
        StoredTable table = hooked.get(write.table());
        List<Integer> conditions = write.upsertConditions();
        for (int i = conditions.size() - 1; table != null && i >= 0; i--) {
            sql.insert(offset + conditions.get(i), " " + touch(table) + " OR ");
        }
    }
}
