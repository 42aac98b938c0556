package io.lightraft.sql.analysis;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.RelationSizes;
import io.lightraft.sql.text.SqlText;
import java.util.HashMap;
import java.util.Map;

/** The {@link QuerySize} of statements, with what one schema's views, columns and triggers add to it. Thread-safe. */
public final class StatementSizes {

    /** The size from which a statement is heavy. SQLite needs a few hundred milliseconds to prepare it. */
    public static final double MIN_HEAVY_SIZE = 1 << 18;

    private final RelationSizes relations;

    /** The size that triggers add to a write, by lower-case table name. */
    private final Map<String, Double> triggers = new HashMap<>();

    public StatementSizes(SchemaCatalog catalog) {
        Map<String, String> definitions = new HashMap<>();
        Map<String, String> triggerTexts = new HashMap<>();
        for (SchemaObject object : catalog.objects()) {
            if (object.type() == SchemaObject.Type.TRIGGER) {
                triggerTexts.merge(AsciiCase.lower(object.table()), object.sql(), (one, next) -> one + ";" + next);
            } else if (mayExpand(object)) {
                definitions.put(object.name(), object.sql());
            }
        }
        relations = new RelationSizes(null, definitions);
        triggerTexts.forEach((table, sql) -> triggers.put(table, QuerySize.of(sql, relations)));
    }

    /** Whether an object is a view, or a table that may have generated columns. Both need the keyword AS. */
    private static boolean mayExpand(SchemaObject object) {
        // This only saves parsing the others: RelationSizes finds the columns by their tokens.
        return object.isTableOrView() && AsciiCase.contains(object.sql(), "as");
    }

    public RelationSizes relations() {
        return relations;
    }

    /** Returns a statement's size. A result below {@link #MIN_HEAVY_SIZE} may be too low. */
    public double of(SqlText text) {
        return of(text, relations);
    }

    /** Like {@link #of(SqlText)}, where there are more views and tables than the schema has. */
    public double of(SqlText text, RelationSizes visible) {
        String table = text.head().table();
        double ofTriggers =
                table == null || triggers.isEmpty() ? 0 : triggers.getOrDefault(AsciiCase.lower(table), 0.0);
        boolean small = visible.largest() < QuerySize.MAX_SMALL_SIZE && text.sizeBound() < MIN_HEAVY_SIZE;
        return ofTriggers + (small ? 0 : QuerySize.of(text.sql(), visible));
    }
}
