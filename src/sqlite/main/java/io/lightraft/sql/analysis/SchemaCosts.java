package io.lightraft.sql.analysis;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.TextCache;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The {@link QueryCost} of statements, with what the views and tables of one schema add to it. Thread-safe. */
final class SchemaCosts {

    private final SchemaCatalog catalog;
    private final TextCache<QueryCost> statements = new TextCache<>();

    /** The cost of reading each view or table that was needed so far, by lower-case name. */
    private final Map<String, QueryCost> relations = new ConcurrentHashMap<>();

    SchemaCosts(SchemaCatalog catalog) {
        this.catalog = catalog;
    }

    QueryCost of(String sql) {
        QueryCost known = statements.get(sql);
        return known != null ? known : statements.put(sql, QueryCost.of(sql, this::ofName));
    }

    @Nullable
    QueryCost cached(String sql) {
        return statements.get(sql);
    }

    private QueryCost ofName(String name) {
        return catalog.find(name) == null
                ? QueryCost.NONE
                : relations.computeIfAbsent(name, unused -> measure(name, new HashMap<>()));
    }

    /**
     * @param visited the costs found on the way. They are not cached: where views name each other, be it as a column,
     *     the inner one lacks the cost of the outer one
     */
    private QueryCost measure(String name, Map<String, QueryCost> visited) {
        SchemaObject relation = catalog.find(name);
        if (relation == null || relation.type() == SchemaObject.Type.INDEX) {
            return QueryCost.NONE;
        }
        QueryCost cost = visited.putIfAbsent(name, QueryCost.NONE); // first, because a view's definition names it
        if (cost == null) {
            cost = relation.type() == SchemaObject.Type.VIEW
                    ? QueryCost.of(relation.sql(), used -> measure(used, visited))
                    : ofTable(relation);
            visited.put(name, cost);
        }
        return cost;
    }

    /** A generated column may make a slow call. */
    private static QueryCost ofTable(SchemaObject table) {
        return new QueryCost(0, QueryCost.callsSlowFunction(table.sql()), depthOf(table));
    }

    /** SQLite expands generated columns, which need the keyword AS, into the query. */
    private static int depthOf(SchemaObject table) {
        if (table.isVirtualTable()) {
            return QueryCost.ANY_DEPTH;
        }
        boolean hasGenerated = SqlLexer.tokens(table.sql()).stream().anyMatch(token -> token.isWord("AS"));
        return hasGenerated ? QueryCost.of(table.sql(), name -> QueryCost.NONE).depth() : 0;
    }
}
