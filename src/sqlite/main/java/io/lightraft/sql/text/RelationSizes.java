package io.lightraft.sql.text;

import io.lightraft.sql.text.QuerySize.Relation;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The sizes of views and generated columns, for {@link QuerySize}. Thread-safe once all have been added. */
public final class RelationSizes implements Function<String, @Nullable Relation> {

    private final @Nullable RelationSizes others;
    private final Map<String, String> definitions = new HashMap<>();
    private final Map<String, @Nullable Relation> known = new HashMap<>();
    private double largest;

    /**
     * Measures the given views and tables.
     *
     * @param others sizes to fall back on for other names; may be null
     * @param definitions the CREATE statements, by name
     */
    public RelationSizes(@Nullable RelationSizes others, Map<String, String> definitions) {
        this.others = others;
        largest = others == null ? 1 : others.largest;
        definitions.forEach((name, definition) -> this.definitions.put(name.toLowerCase(Locale.ROOT), definition));
        this.definitions.keySet().forEach(this::measure);
    }

    public void add(String name, String definition) {
        String key = name.toLowerCase(Locale.ROOT);
        definitions.put(key, definition);
        known.remove(key);
        measure(key);
    }

    private void measure(String name) {
        Relation relation = apply(name);
        largest = relation == null ? largest : Math.max(largest, relation.largest());
    }

    /** Returns the largest size of any of the relations or their columns. */
    public double largest() {
        return largest;
    }

    @Override
    public @Nullable Relation apply(String name) {
        String definition = definitions.get(name);
        if (definition == null) {
            return others == null ? null : others.apply(name);
        }
        if (!known.containsKey(name)) {
            known.put(name, null); // ends the recursion if the definition refers to itself
            known.put(name, QuerySize.ofCreated(definition, this));
        }
        return known.get(name);
    }
}
