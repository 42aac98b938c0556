package io.lightraft.sql.rows;

import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.TableNames;
import java.sql.SQLException;
import java.util.function.Predicate;

/** Finds the statements that could see a {@link PrivateSchema}, which they do through a {@code pragma_} function. */
public final class SchemaListing {

    private static final String PREFIX = "pragma_";

    private final CurrentSchema current;
    private final CurrentSchema.Fact<Boolean> hasListingViews;
    private final CurrentSchema.Fact<Boolean> hasListingTriggers;

    SchemaListing(CurrentSchema current) {
        this.current = current;
        hasListingViews = current.fact(
                () -> current.main().objects(SchemaObject.Type.VIEW).stream().anyMatch(view -> hasPrefix(view.sql())));
        hasListingTriggers = current.fact(() -> {
            SchemaCatalog catalog = current.main();
            return catalog.objects(SchemaObject.Type.TRIGGER).stream()
                    .anyMatch(trigger -> isOrUsesView(trigger.sql(), catalog, SchemaListing::hasPrefix));
        });
    }

    /** Whether a statement or one of its views has the letters anywhere. Where a mistake only costs a reload, that is enough. */
    public boolean mayBeIn(String sql) throws SQLException {
        return hasListingViews.get() ? isOrUsesView(sql, current.main(), SchemaListing::hasPrefix) : hasPrefix(sql);
    }

    /** Like {@link #mayBeIn}, for any trigger. */
    public boolean mayBeInTriggers() throws SQLException {
        return hasListingTriggers.get();
    }

    /** Whether a statement or one of its views names such a function. A text that is a value doesn't. */
    public boolean isIn(String sql) throws SQLException {
        return mayBeIn(sql) && isIn(sql, current.main());
    }

    /** See {@link #isIn(String)}. */
    public static boolean isIn(String sql, SchemaCatalog catalog) {
        return isOrUsesView(
                sql,
                catalog,
                text -> hasPrefix(text) && TableNames.find(text, name -> name.startsWith(PREFIX)) != null);
    }

    private static boolean isOrUsesView(String sql, SchemaCatalog catalog, Predicate<String> lists) {
        return lists.test(sql)
                || catalog.objectsNamedIn(sql).stream()
                        .anyMatch(object -> object.type() == SchemaObject.Type.VIEW && lists.test(object.sql()));
    }

    private static boolean hasPrefix(String sql) {
        return AsciiCase.contains(sql, PREFIX);
    }
}
