package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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

    /** In lower case; null until it is needed. */
    private volatile @Nullable Set<String> words;

    private SchemaCatalog(List<SchemaObject> objects) {
        this.objects = List.copyOf(objects);
        for (SchemaObject object : objects) {
            if (object.type() != SchemaObject.Type.TRIGGER) { // triggers have a namespace of their own
                byName.put(AsciiCase.lower(object.name()), object);
            }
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

    /** Returns the tables that have a foreign key to a table. That may include the table itself. */
    public List<SchemaObject> childrenOf(String table) {
        String name = AsciiCase.lower(table);
        return objects.stream()
                .filter(object -> object.parents().contains(name))
                .toList();
    }

    /**
     * Whether a write to a table may change others: it is virtual, or has triggers, or a foreign key with an action
     * refers to it. The table need not exist yet.
     */
    public boolean mayPassOnWrites(String table) {
        String name = AsciiCase.lower(table);
        boolean runsCode = objects.stream()
                .filter(object -> object.type() == SchemaObject.Type.TRIGGER || object.isVirtualTable())
                .anyMatch(object -> AsciiCase.lower(object.table()).equals(name));
        return runsCode || childrenOf(table).stream().anyMatch(SchemaCatalog::mayHaveKeyActions);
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
