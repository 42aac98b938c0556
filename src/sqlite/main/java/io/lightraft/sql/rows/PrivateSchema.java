package io.lightraft.sql.rows;

import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.text.AsciiCase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Definitions that only one connection sees, and that the file never has: a {@link TableAlias} for each table in use, and
 * on the leader the {@link Hooks}. SQLite keeps them through commits and rollbacks, and drops them whenever it reads the
 * schema again. Confined to the connection's user.
 */
public final class PrivateSchema {

    /** Further definitions, for a connection that never commits. */
    public interface Hooks {
        /**
         * Returns the definitions that are loaded beside the aliases.
         *
         * @param tables those in use whose rows can be written, by their names in lower case
         * @param others the other names in use
         * @param sparePage the root of a b-tree for definitions that never read or write it
         */
        SchemaEditor.Overlay on(
                Map<String, StoredTable> tables, Set<String> others, SchemaCatalog catalog, int sparePage);
    }

    /** Runs Lightraft's own statements between those of a session. */
    public interface Interlude {
        void run(Cleanup statements) throws SQLException;
    }

    private static final String CANARY = WriteConnection.ALIAS_PREFIX + "loaded";
    private static final String READ_CANARY = "SELECT 1 FROM main." + CANARY + " LIMIT 0";

    private final WriteConnection writer;
    private final CurrentSchema current;
    private final Interlude interlude;
    private final SchemaEditor editor;
    private final SchemaReader reader;
    private final CurrentSchema.Fact<Map<String, Optional<StoredTable>>> descriptions;
    private final CurrentSchema.Fact<List<String>> allTables;
    private final SchemaListing listing;

    /** In lower case. It outlasts the loaded definitions, which then all come back at once. */
    private final Set<String> inUse = new TreeSet<>();

    /** The tables whose aliases were loaded last; empty after {@link #unload}. */
    private Optional<Map<String, StoredTable>> loaded = Optional.empty();

    private Optional<Hooks> hooks = Optional.empty();

    /** The {@link #transaction} of the last write. */
    private long writtenIn = -1;

    public PrivateSchema(WriteConnection writer, CurrentSchema current, Interlude interlude) {
        this.writer = writer;
        this.current = current;
        this.interlude = interlude;
        editor = new SchemaEditor(writer.connection(), "main");
        reader = SchemaReader.of(writer.connection());
        descriptions = current.fact(HashMap::new);
        allTables = current.fact(() -> {
            TableList.learnViews(writer.connection());
            return reader.tableNames().stream().map(AsciiCase::lower).toList();
        });
        listing = new SchemaListing(current);
    }

    /** Adds hooks to all that it loads from now on. */
    public void use(Hooks added) throws SQLException {
        unload();
        hooks = Optional.of(added);
    }

    Interlude interlude() {
        return interlude;
    }

    public boolean hasHooks() {
        return hooks.isPresent();
    }

    /** Returns the names of the user's tables, in lower case. */
    public List<String> allTables() throws SQLException {
        return allTables.get();
    }

    /** Describes a table for reading its rows. The name is in lower case. */
    public Optional<StoredTable> describe(String name) throws SQLException {
        Optional<StoredTable> known = descriptions.get().get(name);
        if (known == null) {
            try {
                known = StoredTable.describe(name, current.main(), reader);
            } catch (SQLException e) {
                if (!SqlErrors.isDeterministic(e)) {
                    throw e;
                }
                known = Optional.empty(); // a full-text table whose tokenizer is missing, for example
            }
            descriptions.get().put(name, known);
        }
        return known;
    }

    /**
     * Makes sure that tables are loaded. It needs SQLite's write lock.
     *
     * @param tables in lower case
     * @return all tables that can be written now. Empty if SQLite can't read the definitions
     */
    public Optional<Map<String, StoredTable>> load(Collection<String> tables) throws SQLException {
        List<String> names = new ArrayList<>(tables);
        names.remove(WriteAccess.SEQUENCES); // it is written as it is

        if (!inUse.containsAll(names) || !isLoaded()) {
            inUse.addAll(names);
            reloading(this::loadAll);
            // Which other tables are in use differs between nodes, so they must not decide about these.
            if (loaded.isEmpty() && inUse.retainAll(names)) {
                reloading(this::loadAll);
            }
            if (loaded.isEmpty()) {
                inUse.clear();
            }
        }
        return loaded;
    }

    /** Whether SQLite still has the definitions. A rollback drops them if its transaction has changed a schema. */
    public boolean isLoaded() throws SQLException {
        try {
            if (loaded.isPresent()) {
                writer.execute(READ_CANARY);
            }
        } catch (SQLException e) {
            if (SqlErrors.code(e) != SqlErrors.ERROR) {
                throw e;
            }
            loaded = Optional.empty();
        }
        return loaded.isPresent();
    }

    private void loadAll() throws SQLException {
        loaded = Optional.empty();
        if (!reader.objects().equals(current.main().objects())) {
            current.invalidate(); // an outdated root page would be fatal
        }
        SchemaCatalog catalog = current.main();
        Map<String, StoredTable> tables = new TreeMap<>();
        Map<String, TableAlias> aliases = new TreeMap<>();
        for (String name : inUse) {
            Optional<StoredTable> table = describe(name);
            table.ifPresent(found -> tables.put(name, found));
            if (table.isPresent() && table.get().fullText().isEmpty()) {
                aliases.put(name, new TableAlias(table.get(), catalog, reader));
            }
        }
        while (editor.overlay(overlayOf(tables, aliases.values(), catalog))) {
            List<String> wrong = new ArrayList<>();
            for (Map.Entry<String, TableAlias> alias : aliases.entrySet()) {
                if (!alias.getValue().matchesOriginal(reader)) {
                    wrong.add(alias.getKey());
                }
            }
            if (wrong.isEmpty()) {
                loaded = Optional.of(tables);
                return;
            }
            wrong.forEach(tables::remove);
            wrong.forEach(aliases::remove);
        }
    }

    private SchemaEditor.Overlay overlayOf(
            Map<String, StoredTable> tables, Collection<TableAlias> aliases, SchemaCatalog catalog) {
        int sparePage = Objects.requireNonNull(catalog.find("_lightraft_state")).rootPage();
        List<SchemaObject> added = new ArrayList<>();
        added.add(
                new SchemaObject(SchemaObject.Type.TABLE, CANARY, CANARY, sparePage, "CREATE TABLE " + CANARY + "(x)"));
        aliases.forEach(alias -> added.addAll(alias.objects()));
        if (hooks.isEmpty()) {
            return new SchemaEditor.Overlay(added, List.of());
        }
        Set<String> others = new TreeSet<>(inUse);
        others.removeAll(tables.keySet());
        SchemaEditor.Overlay own = hooks.get().on(tables, others, catalog, sparePage);
        added.addAll(own.added());
        return new SchemaEditor.Overlay(added, own.redefined());
    }

    /** Whether it may have loaded anything. Unlike {@link #isLoaded}, this doesn't ask SQLite. */
    public boolean mayBeLoaded() {
        return loaded.isPresent();
    }

    /** Goes back to the file's schema. That must precede whatever changes or lists the schema. */
    public void unload() throws SQLException {
        if (loaded.isPresent()) {
            loaded = Optional.empty();
            reloading(editor::reload);
        }
    }

    public SchemaListing listing() {
        return listing;
    }

    /** Call it before each write, which may be one to a virtual table. */
    public void noteWrite() {
        writtenIn = transaction();
    }

    private long transaction() {
        return writer.transactions() + writer.rollbacks();
    }

    /** Whether and when a node reads the schema again must show in no result. */
    private void reloading(Cleanup reload) throws SQLException {
        boolean affectsVirtualTables = writtenIn == transaction() && reader.hasVirtualTables();
        boolean isReversed = Queries.list(
                        writer.connection(), "PRAGMA reverse_unordered_selects", row -> row.getBoolean(1))
                .get(0);
        interlude.run(() -> {
            if (affectsVirtualTables) {
                editor.flushVirtualTables();
            }
            setReversed(isReversed, /* on= */ false); // it would reverse the statistics too
            try {
                if (affectsVirtualTables) {
                    editor.reopenVirtualTablesOnRollback();
                }
                reload.close();
                SqliteConnections.loadSchema(writer.connection());
            } catch (SQLException | RuntimeException e) {
                writer.markForReopen();
                throw e;
            } finally {
                setReversed(isReversed, /* on= */ true);
            }
        });
    }

    private void setReversed(boolean isInUse, boolean on) throws SQLException {
        if (isInUse) {
            SqliteConnections.execute(writer.connection(), "PRAGMA reverse_unordered_selects = " + on);
        }
    }
}
