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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    /** What has been loaded since the schema last changed. It outlasts the definitions, which then all come back at once. */
    private static final class Use {
        /** In lower case. */
        final Set<String> tables = new TreeSet<>();

        final Map<String, TableAlias> aliases = new HashMap<>();

        /** The tables whose aliases SQLite has read as it reads the originals. */
        final Set<String> checked = new HashSet<>();

        /** How often tables were added. */
        int additions;
    }

    private static final Logger LOG = LoggerFactory.getLogger(PrivateSchema.class);

    /**
     * Adding a table makes SQLite read the whole schema again. That many reads cost about as much as describing all tables,
     * however many there are, so the last of them loads all. A migration that writes a few tables after each step never does.
     */
    private static final int MAX_ADDITIONS = 12;

    private static final String CANARY = WriteConnection.ALIAS_PREFIX + "loaded";
    private static final String READ_CANARY = "SELECT 1 FROM main." + CANARY + " LIMIT 0";

    private final WriteConnection writer;
    private final CurrentSchema current;
    private final Interlude interlude;
    private final SchemaEditor editor;
    private final SchemaReader reader;
    private final CurrentSchema.Fact<Map<String, Optional<StoredTable>>> descriptions;
    private final CurrentSchema.Fact<Map<String, List<String>>> reaches;

    /** The user's tables, in lower case. */
    private final CurrentSchema.Fact<Set<String>> allTables;

    private final CurrentSchema.Fact<Use> use;
    private final SchemaListing listing;

    /** The tables whose aliases were loaded last; empty after {@link #unload}. */
    private Optional<Map<String, StoredTable>> loaded = Optional.empty();

    private Optional<Hooks> hooks = Optional.empty();
    private Interlude aroundLoads = Cleanup::close;

    /** The {@link #transaction} of the last write. */
    private long writtenIn = -1;

    public PrivateSchema(WriteConnection writer, CurrentSchema current, Interlude interlude) {
        this.writer = writer;
        this.current = current;
        this.interlude = interlude;
        editor = new SchemaEditor(writer.connection(), "main");
        reader = SchemaReader.of(writer.connection());
        descriptions = current.fact(HashMap::new);
        use = current.fact(Use::new);
        reaches = current.fact(HashMap::new);
        allTables = current.fact(() -> {
            TableList.learnViews(writer.connection());
            return reader.tableNames().stream().map(AsciiCase::lower).collect(Collectors.toSet());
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

    /** Sets what runs each load. A load is no part of the work of the statement that happens to need it. */
    public void runLoadsIn(Interlude around) {
        aroundLoads = around;
    }

    public boolean hasHooks() {
        return hooks.isPresent();
    }

    /** Returns the user's tables that a write to a table or view may change, to judge by the definitions. */
    public List<String> reachOf(String table) throws SQLException {
        if (current.main().find(table) == null) {
            return List.of();
        }
        Map<String, List<String>> known = reaches.get();
        if (!known.containsKey(table)) {
            known.put(
                    table,
                    current.main().reachOf(table).stream()
                            .filter(allTables.get()::contains)
                            .toList());
        }
        return known.get(table);
    }

    /** Describes a table for reading its rows. The name is in lower case. */
    public Optional<StoredTable> describe(String name) throws SQLException {
        Optional<StoredTable> known = descriptions.get().get(name);
        if (known == null) {
            try {
                known = StoredTable.describe(name, current.main(), reader.knowing(current.main()));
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
        forgetIfDropped();
        return loadMore(tables);
    }

    /** Like {@link #load}, without asking SQLite whether it still has the definitions. The caller must know or check that. */
    public Optional<Map<String, StoredTable>> loadMore(Collection<String> tables) throws SQLException {
        List<String> names = new ArrayList<>(tables);
        names.remove(WriteAccess.SEQUENCES); // it is written as it is
        if (loaded.isEmpty() || !use.get().tables.containsAll(names)) {
            reloading(() -> loadWith(names));
        }
        return loaded;
    }

    private void loadWith(List<String> names) throws SQLException {
        loaded = Optional.empty();
        if (!reader.objects().equals(current.main().objects())) {
            current.invalidate(); // an outdated root page would be fatal
        }
        Use known = use.get();
        if (known.tables.addAll(names) && ++known.additions == MAX_ADDITIONS) {
            addAllTables(known);
        }
        loadAll(known);
        // Which other tables are in use differs between nodes, so they must not decide about these.
        if (loaded.isEmpty() && known.tables.retainAll(names)) {
            loadAll(known);
        }
        if (loaded.isEmpty()) {
            known.tables.clear();
        }
    }

    /** A table that can't be described must fail only the writes that need it. */
    private void addAllTables(Use known) throws SQLException {
        for (String name : allTables.get()) {
            try {
                aliasOf(name, known);
                known.tables.add(name);
            } catch (RuntimeException e) {
                LOG.warn("Can't describe the table {}", name, e);
            }
        }
    }

    /** Empty for a table whose rows can't be written, or are written through a module. */
    private Optional<TableAlias> aliasOf(String name, Use known) throws SQLException {
        Optional<StoredTable> table =
                describe(name).filter(found -> found.fullText().isEmpty());
        if (table.isPresent() && !known.aliases.containsKey(name)) {
            known.aliases.put(name, new TableAlias(table.get(), current.main(), reader.knowing(current.main())));
        }
        return Optional.ofNullable(known.aliases.get(name));
    }

    /** Whether SQLite still has the definitions. A rollback drops them if its transaction has changed a schema. */
    public boolean isLoaded() throws SQLException {
        forgetIfDropped();
        return loaded.isPresent();
    }

    private void forgetIfDropped() throws SQLException {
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
    }

    private void loadAll(Use known) throws SQLException {
        SchemaCatalog catalog = current.main();
        Map<String, StoredTable> tables = new TreeMap<>();
        Map<String, TableAlias> aliases = new TreeMap<>();
        for (String name : known.tables) {
            describe(name).ifPresent(found -> tables.put(name, found));
            aliasOf(name, known).ifPresent(alias -> aliases.put(name, alias));
        }
        while (editor.overlay(overlayOf(tables, aliases.values(), catalog))) {
            List<String> wrong = new ArrayList<>();
            for (Map.Entry<String, TableAlias> alias : aliases.entrySet()) {
                if (known.checked.contains(alias.getKey()) || alias.getValue().matchesOriginal(reader)) {
                    known.checked.add(alias.getKey());
                } else {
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
            Map<String, StoredTable> tables, Collection<TableAlias> aliases, SchemaCatalog catalog)
            throws SQLException {
        int sparePage = Objects.requireNonNull(catalog.find("_lightraft_state")).rootPage();
        List<SchemaObject> added = new ArrayList<>();
        added.add(
                new SchemaObject(SchemaObject.Type.TABLE, CANARY, CANARY, sparePage, "CREATE TABLE " + CANARY + "(x)"));
        aliases.forEach(alias -> added.addAll(alias.objects()));
        if (hooks.isEmpty()) {
            return new SchemaEditor.Overlay(added, List.of());
        }
        Set<String> others = new TreeSet<>(use.get().tables);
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

    private void reloading(Cleanup reload) throws SQLException {
        aroundLoads.run(() -> reloadUnnoticed(reload));
    }

    /** Whether and when a node reads the schema again must show in no result. */
    private void reloadUnnoticed(Cleanup reload) throws SQLException {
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
