package io.lightraft.sql.guard;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QueryCost;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.springframework.util.ConcurrentLruCache;

/** The {@link QueryCost} of queries on one connection. Used by the thread that uses the connection. */
public final class QueryCosts {

    private static final String DEFINITIONS = "SELECT name, sql, type = 'view' FROM main.sqlite_schema"
            + " WHERE type = 'view' OR type = 'table' AND instr(lower(sql), '_patch') > 0";

    private static final int CACHED_QUERIES = 128;
    private static final int MAX_CACHED_CHARS = 4_000;

    /** The views whose cost is not known yet. */
    private final Map<String, String> views = new HashMap<>();

    private final Map<String, QueryCost> relations = new HashMap<>();
    private final ConcurrentLruCache<String, QueryCost> queries =
            new ConcurrentLruCache<>(CACHED_QUERIES, this::estimate);

    private final Connection connection;
    private boolean known;
    private int generation;

    public QueryCosts(Connection connection) {
        this.connection = connection;
    }

    /** Takes a number that changes whenever the schema may have changed */
    public void useSchema(int newGeneration) {
        known &= generation == newGeneration;
        generation = newGeneration;
    }

    private void readSchema() throws SQLException {
        views.clear();
        relations.clear();
        queries.clear();
        Queries.forEach(connection, DEFINITIONS, row -> {
            String name = AsciiCase.lower(row.getString(1));
            if (row.getBoolean(3)) {
                views.put(name, row.getString(2));
            } else { // a generated column may make the call
                relations.put(name, new QueryCost(0, true));
            }
        });
    }

    public QueryCost of(String sql) throws SQLException {
        if (!known) {
            readSchema();
            known = true;
        }
        return sql.length() <= MAX_CACHED_CHARS ? queries.get(sql) : estimate(sql);
    }

    private QueryCost estimate(String sql) {
        return QueryCost.of(sql, this::ofRelation);
    }

    private QueryCost ofRelation(String name) {
        String definition = views.remove(name); // first, because a definition names its own view
        if (definition != null) {
            relations.put(name, estimate(definition));
        }
        return relations.getOrDefault(name, QueryCost.NONE);
    }
}
