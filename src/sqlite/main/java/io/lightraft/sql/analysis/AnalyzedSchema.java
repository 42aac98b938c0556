package io.lightraft.sql.analysis;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.QueryCost;
import org.jspecify.annotations.Nullable;

/** One version of the schema, with what it adds to the cost and the size of statements. Thread-safe. */
public final class AnalyzedSchema {

    private final SchemaCatalog catalog;
    private final SchemaCosts costs;
    private final StatementSizes sizes;
    private final boolean slowTriggers;

    AnalyzedSchema(SchemaCatalog catalog) {
        this.catalog = catalog;
        costs = new SchemaCosts(catalog);
        sizes = new StatementSizes(catalog);
        slowTriggers = catalog.objects(SchemaObject.Type.TRIGGER).stream()
                .anyMatch(trigger -> costs.of(trigger.sql()).slowCall());
    }

    public SchemaCatalog catalog() {
        return catalog;
    }

    /** Returns a statement's cost. That needs no EXPLAIN, so it is cheap even for a text that is sent only once. */
    public QueryCost cost(String sql) {
        return costs.of(sql);
    }

    /** Returns a statement's {@link #cost} if that was asked for before, and otherwise null. */
    public @Nullable QueryCost cachedCost(String sql) {
        return costs.cached(sql);
    }

    /** Whether a write may make a slow call through a trigger, which its {@link #cost} doesn't include. */
    public boolean hasSlowTriggers() {
        return slowTriggers;
    }

    public StatementSizes sizes() {
        return sizes;
    }
}
