package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One version of the schema of a database. Names are compared as SQLite does. Thread-safe. */
public final class SchemaCatalog {

    public static final SchemaCatalog EMPTY = new SchemaCatalog(List.of());

    private final List<SchemaObject> objects;
    private final Map<String, SchemaObject> byName = new HashMap<>();
    private final Map<Integer, SchemaObject> byRootPage = new HashMap<>();

    /** The definition, indexes and triggers of each table or view, by its name in lower case. */
    private final Map<String, List<SchemaObject>> byTable = new HashMap<>();

    /** By the names of their parents, in lower case; null until it is needed. */
    private volatile @Nullable Map<String, List<SchemaObject>> children;

    /** In lower case; null until it is needed. */
    private volatile @Nullable Set<String> words;

    /** Null until it is needed. */
    private volatile @Nullable SqlDialect dialect;

    private SchemaCatalog(List<SchemaObject> objects) {
        this.objects = List.copyOf(objects);
        for (SchemaObject object : objects) {
            if (object.type() != SchemaObject.Type.TRIGGER) { // triggers have a namespace of their own
                byName.put(AsciiCase.lower(object.name()), object);
            }
            byTable.computeIfAbsent(AsciiCase.lower(object.table()), table -> new ArrayList<>())
                    .add(object);
            if (object.rootPage() > 0) {
                byRootPage.put(object.rootPage(), object);
            }
        }
    }

    /** Reads the schema as the connection sees it now. */
    public static SchemaCatalog read(Connection connection) throws SQLException {
        return read(SchemaReader.of(connection));
    }

    public static SchemaCatalog read(SchemaReader reader) throws SQLException {
        return new SchemaCatalog(reader.objects());
    }

    /** Returns a catalog that also has objects of another database. Their root pages mean nothing in it. */
    public SchemaCatalog with(List<SchemaObject> others) {
        return others.isEmpty()
                ? this
                : new SchemaCatalog(
                        Stream.concat(others.stream(), objects.stream()).toList());
    }

    /** Whether a definition has this word, as it does if a table or a column has that name. */
    public boolean mentions(String name) {
        Set<String> known = words;
        if (known == null) {
            known = objects.stream()
                    .flatMap(object -> SqlLexer.tokens(object.sql()).stream())
                    .filter(Token::isName)
                    .map(token -> AsciiCase.lower(token.text()))
                    .collect(Collectors.toSet());
            words = known;
        }
        return known.contains(AsciiCase.lower(name));
    }

    /** Returns the dialect of the users' tables, or empty if there are none. */
    public Optional<SqlDialect> dialect() {
        SqlDialect known = dialect;
        if (known == null) {
            known = SqlDialect.ofTables(objects.stream()
                            .filter(object -> object.type() == SchemaObject.Type.TABLE && !object.isInternal())
                            .map(SchemaObject::sql)
                            .toList())
                    .orElse(null);
            dialect = known;
        }
        return Optional.ofNullable(known);
    }

    /** Returns all objects in the order of their creation, including SQLite's and Lightraft's own. */
    public List<SchemaObject> objects() {
        return objects;
    }

    public List<SchemaObject> objects(SchemaObject.Type type) {
        return objects.stream().filter(object -> object.type() == type).toList();
    }

    /** Returns the table, view or index with that name, or null if there is none. */
    public @Nullable SchemaObject find(String name) {
        return byName.get(AsciiCase.lower(name));
    }

    /** Returns a table or view together with its indexes and triggers. */
    public List<SchemaObject> objectsOf(String table) {
        return Collections.unmodifiableList(byTable.getOrDefault(AsciiCase.lower(table), List.of()));
    }

    /** Returns the tables that have a foreign key to a table. That may include the table itself. */
    public List<SchemaObject> childrenOf(String table) {
        Map<String, List<SchemaObject>> known = children;
        if (known == null) {
            known = new HashMap<>();
            for (SchemaObject child : objects) {
                for (String parent : child.parents()) {
                    known.computeIfAbsent(parent, name -> new ArrayList<>()).add(child);
                }
            }
            children = known;
        }
        return Collections.unmodifiableList(known.getOrDefault(AsciiCase.lower(table), List.of()));
    }

    /**
     * Whether a write to a table may change others: it is virtual, or has triggers, or a foreign key with an action
     * refers to it. The table need not exist yet.
     */
    public boolean mayPassOnWrites(String table) {
        boolean runsCode = objectsOf(table).stream()
                .anyMatch(object -> object.type() == SchemaObject.Type.TRIGGER || object.isVirtualTable());
        return runsCode || childrenOf(table).stream().anyMatch(SchemaCatalog::mayHaveKeyActions);
    }

    /**
     * Returns all tables and views that a write to one of them may change: itself, those that its triggers name, its children
     * with actions, and so on. The names are in lower case.
     */
    public Set<String> reachOf(String table) {
        Set<String> reached = new LinkedHashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(table));
        while (!pending.isEmpty()) {
            String name = AsciiCase.lower(pending.remove());
            if (reached.add(name)) {
                objectsOf(name).stream()
                        .filter(object -> object.type() == SchemaObject.Type.TRIGGER)
                        .flatMap(trigger -> objectsNamedIn(trigger.sql()).stream())
                        .forEach(named -> pending.add(named.table()));
                childrenOf(name).stream()
                        .filter(SchemaCatalog::mayHaveKeyActions)
                        .forEach(child -> pending.add(child.name()));
            }
        }
        return reached;
    }

    private static boolean mayHaveKeyActions(SchemaObject table) {
        return SqlLexer.tokens(table.sql()).stream().anyMatch(token -> token.isWord("CASCADE") || token.isWord("SET"));
    }

    /** Returns the tables, views and indexes whose names occur in a statement or in its views. */
    public Set<SchemaObject> objectsNamedIn(String sql) {
        Set<SchemaObject> named = new LinkedHashSet<>();
        Deque<String> texts = new ArrayDeque<>(List.of(sql));
        while (!texts.isEmpty()) {
            SqlLexer lexer = new SqlLexer(texts.remove());
            for (Token token = lexer.next(); token != null; token = lexer.next()) {
                SchemaObject object = find(token.text());
                if (object != null && named.add(object) && object.type() == SchemaObject.Type.VIEW) {
                    texts.add(object.sql());
                }
            }
        }
        return named;
    }

    /** Returns the table or index whose b-tree begins at a page. Null for {@code sqlite_schema} itself. */
    public @Nullable SchemaObject atRootPage(int page) {
        return byRootPage.get(page);
    }
}
