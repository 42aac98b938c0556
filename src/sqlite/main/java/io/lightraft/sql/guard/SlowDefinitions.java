package io.lightraft.sql.guard;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The tables and views whose use may lead to {@link SlowCalls}, under one version of the schema. This can't use {@link
 * io.lightraft.sql.schema.Dependencies}: it matches parts of names, and which limit it finds decides the results of
 * entries under released rules.
 */
final class SlowDefinitions {

    /** Commands that evaluate the indexes and constraints of tables that they don't name. */
    private static final List<String> CHECKS_ALL = List.of("reindex", "integrity_check", "quick_check");

    /** Matches a name from its first quote on. That part is ignored, as a statement may double the quote. */
    private static final Pattern FROM_A_QUOTE_ON = Pattern.compile("[\"'`].*", Pattern.DOTALL);

    /** What one definition says, whatever else the schema has. */
    record Definition(int limit, boolean mayHaveParents) {

        static Definition of(SchemaObject object, SlowCalls calls) {
            return new Definition(calls.limitOf(object.sql()), AsciiCase.contains(object.sql(), "references"));
        }
    }

    private final SlowCalls calls;
    private final Function<SchemaObject, Definition> definitions;
    /** The length limit of each such table or view, by its name. */
    private final Map<String, Integer> limits = new HashMap<>();

    SlowDefinitions(
            SchemaCatalog schema, SchemaReader reader, SlowCalls calls, Function<SchemaObject, Definition> definitions)
            throws SQLException {
        this.calls = calls;
        this.definitions = definitions;
        Map<String, String> others = new HashMap<>();
        for (SchemaObject object : schema.objects()) {
            if (!object.sql().isEmpty()) {
                String name = object.isTableOrView() ? object.name() : object.table();
                classify(name, object.sql(), definitions.apply(object).limit, others);
            }
        }
        if (!limits.isEmpty()) {
            addCascades(schema, reader, others);
            addIndirectUsers(others);
        }
    }

    /** Notes the limit of a definition that has slow calls. Any other is added to {@code others}, under its name. */
    private void classify(String name, String definition, int limit, Map<String, String> others) {
        String key = FROM_A_QUOTE_ON.matcher(AsciiCase.lower(name)).replaceFirst("");
        if (limit < SlowCalls.NO_LIMIT) {
            limits.merge(key, limit, Math::min);
        } else {
            others.merge(key, definition, String::concat);
        }
    }

    /** Changes of a table may cascade to those that refer to it, so it counts as using them. */
    private void addCascades(SchemaCatalog schema, SchemaReader reader, Map<String, String> others)
            throws SQLException {
        for (SchemaObject table : schema.objects(SchemaObject.Type.TABLE)) {
            if (definitions.apply(table).mayHaveParents) {
                reader.cascadingParents(table.name())
                        .forEach(parent -> classify(parent, table.name(), calls.limitOf(table.name()), others));
            }
        }
    }

    /** A view that uses a slow view needs its limit too. Repeats until no more are found. */
    private void addIndirectUsers(Map<String, String> others) {
        int before;
        do {
            before = limits.size();
            others.forEach((name, definition) -> {
                int limit = limitOf(definition);
                if (limit < SlowCalls.NO_LIMIT) {
                    limits.put(name, limit);
                }
            });
            others.keySet().removeAll(limits.keySet());
        } while (before < limits.size());
    }

    /** Returns the lowest limit of the definitions that a text may use, or {@link SlowCalls#NO_LIMIT}. */
    int limitOf(String sql) {
        if (limits.isEmpty()) {
            return SlowCalls.NO_LIMIT;
        }
        int limit = SlowCalls.NO_LIMIT;
        String text = AsciiCase.lower(sql);
        boolean usesAll = CHECKS_ALL.stream().anyMatch(text::contains);
        for (Map.Entry<String, Integer> definition : limits.entrySet()) {
            if (definition.getValue() < limit && (usesAll || text.contains(definition.getKey()))) {
                limit = definition.getValue();
            }
        }
        return limit;
    }
}
