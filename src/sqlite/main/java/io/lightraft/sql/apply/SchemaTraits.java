package io.lightraft.sql.apply;

import io.lightraft.sql.guard.FullTextCalls;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What in a writer's schema makes a write do more than its text shows. */
final class SchemaTraits {

    /** These read the session's counts, or can make a statement start again with a long pattern. */
    private static final List<String> FUNCTIONS = List.of("changes", "last_insert_rowid", "like", "glob");

    /** SQLite's own tables and pragmas. They may run SQL, or hide rows from the update hook. */
    private static final List<String> PREFIXES = List.of("sqlite_", "pragma_");

    private static final Set<String> TABLES_OF_SQLITE = Set.of("sqlite_sequence", "sqlite_stat1", "sqlite_stat4");

    /** @param isPlainToRead whether nothing that any statement may read keeps it from being plain */
    private record Summary(boolean isPlainToRead, boolean mayCallChanges) {}

    /** What holds for all definitions, indexes and triggers that a write to one table can reach. */
    private record Reach(boolean isPlain, boolean hasTriggers) {}

    private final CurrentSchema.Fact<Set<String>> ordinaryTables;
    private final CurrentSchema schema;
    private final CurrentSchema.ObjectFact<Summary> ofObject;
    private final CurrentSchema.Fact<Summary> summary;
    private final CurrentSchema.Fact<Map<String, Reach>> reaches;
    private final CurrentSchema.Fact<Predicate<String>> passesOnWrites;
    private final CurrentSchema.Fact<FullTextCalls> fullTextCalls;

    SchemaTraits(CurrentSchema schema) {
        ordinaryTables = schema.fact(HashSet::new);
        this.schema = schema;
        ofObject = schema.objectFact(
                object -> new Summary(isPlainToRead(object), AsciiCase.contains(object.sql(), "changes")));
        summary = schema.fact(this::summarize);
        reaches = schema.fact(HashMap::new);
        passesOnWrites = schema.fact(() -> {
            SchemaCatalog catalog = schema.main();
            Map<String, Boolean> known = new HashMap<>();
            return table -> known.computeIfAbsent(table, catalog::mayPassOnWrites);
        });
        fullTextCalls = schema.fact(() -> new FullTextCalls(schema.all()));
    }

    /** Returns the tables that are named like shadow tables, but are known not to be. The caller adds to them. */
    Set<String> ordinaryTables() throws SQLException {
        return ordinaryTables.get();
    }

    /**
     * Whether a write whose text {@linkplain #isPlain(String) is plain} can't see the session's counts, no virtual
     * table takes part in it, and the update hook tells which rowid it inserted last.
     */
    boolean keepsPlain(String table, boolean inserts) throws SQLException {
        if (!summary.get().isPlainToRead) {
            return false;
        }
        SchemaCatalog catalog = schema.main();
        // Names that the schema lacks share an entry, so that clients can't fill the map.
        Reach reach =
                reaches.get().computeIfAbsent(catalog.find(table) == null ? "" : table, name -> reachOf(name, catalog));
        return reach.isPlain && !(inserts && reach.hasTriggers);
    }

    private static Reach reachOf(String table, SchemaCatalog catalog) {
        List<SchemaObject> reached = catalog.reachOf(table).stream()
                .flatMap(name -> catalog.objectsOf(name).stream())
                .filter(object -> !isOwn(object))
                .toList();
        return new Reach(
                reached.stream().allMatch(object -> isPlain(object.sql())),
                reached.stream().anyMatch(object -> object.type() == SchemaObject.Type.TRIGGER));
    }

    /** See {@link SchemaCatalog#mayPassOnWrites}. */
    boolean mayPassOnWrites(SchemaObject table) throws SQLException {
        return passesOnWrites.get().test(table.name());
    }

    boolean mayCallChanges() throws SQLException {
        return summary.get().mayCallChanges;
    }

    /** Whether running a statement may call a function of full-text search. */
    boolean mayCallFullText(String sql, SqlHead head) throws SQLException {
        if (head.changesSchema() && !head.countsRows() && !head.word().equals("TABLE")) {
            return false; // views and triggers don't run when they are defined
        }
        return fullTextCalls.get().mayBeIn(sql);
    }

    private Summary summarize() throws SQLException {
        List<Summary> all = schema.all().stream()
                .filter(object -> !isOwn(object))
                .map(ofObject::of)
                .toList();
        return new Summary(
                all.stream().allMatch(Summary::isPlainToRead)
                        && schema.temporary().stream().allMatch(object -> !object.runsCode() && isPlain(object.sql())),
                all.stream().anyMatch(Summary::mayCallChanges));
    }

    /**
     * Reading evaluates only views and generated columns. A virtual table counts for every write, as any savepoint makes it
     * store what it has buffered.
     */
    private static boolean isPlainToRead(SchemaObject object) {
        boolean mayCompute =
                object.isTableOrView() && SqlLexer.tokens(object.sql()).stream().anyMatch(token -> token.isWord("AS"));
        return !object.isVirtualTable() && (!mayCompute || isPlain(object.sql()));
    }

    private static boolean isOwn(SchemaObject object) {
        return object.name().startsWith(SqlText.RESERVED_PREFIX + "_") || TABLES_OF_SQLITE.contains(object.name());
    }

    /** Whether a text names none of {@link #FUNCTIONS}, and nothing that begins with one of {@link #PREFIXES}. */
    static boolean isPlain(String sql) {
        SqlLexer lexer = new SqlLexer(sql);
        for (Token token = lexer.next(); token != null; token = lexer.next()) {
            if ((token.isName() || token.kind() == Token.Kind.STRING) && isSpecial(token)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSpecial(Token name) {
        for (String function : FUNCTIONS) {
            if (name.startsWith(function) && name.text().length() == function.length()) {
                return true;
            }
        }
        for (String prefix : PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
