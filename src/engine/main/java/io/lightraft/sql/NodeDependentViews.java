package io.lightraft.sql;

import io.lightraft.sql.schema.Dependencies;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.QuerySize.Relation;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The views whose rows differ from node to node, so that no write may read them. They come with loaded files. */
final class NodeDependentViews {

    private static final Set<String> MAKE_WRITES = Set.of("TABLE", "TRIGGER");

    /** Why writes can't use each of them, by lower-case name. */
    private final Map<String, String> refusals = new HashMap<>();

    NodeDependentViews(SchemaCatalog catalog) {
        List<SchemaObject> views = catalog.objects(SchemaObject.Type.VIEW);
        Map<String, String> direct = new LinkedHashMap<>();
        for (SchemaObject view : views) {
            SqlText text = SqlText.parse(view.sql());
            if (text.kind() == SqlText.Kind.REFUSED) {
                direct.put(
                        key(view),
                        "the view " + Token.quoted(view.name()) + " can't be used in a write: " + text.refusal());
            }
        }
        if (!direct.isEmpty()) { // a view that reads such a view also differs from node to node
            dependencies(views).usersOf(direct.keySet()).forEach((view, used) -> refusals.put(view, direct.get(used)));
        }
    }

    /** Goes by the tables that the views read, as a column with the same name must not get a write refused. */
    private static Dependencies dependencies(List<SchemaObject> views) {
        Dependencies dependencies = new Dependencies();
        for (SchemaObject view : views) {
            QuerySize.ofCreated(view.sql(), reporting(name -> dependencies.add(key(view), name)));
        }
        return dependencies;
    }

    /**
     * Folds case like {@link QuerySize}, which finds the names. Unlike SQLite, it takes É and é for one name, so an
     * ordinary view may be refused along with such a namesake.
     */
    private static String key(SchemaObject view) {
        return view.name().toLowerCase(Locale.ROOT);
    }

    /** Returns why a statement is refused if it writes and reads one of the views; otherwise null. */
    @Nullable
    String refusal(SqlText text) {
        SqlHead head = text.head();
        boolean writes = head.countsRows() || (head.verb().equals("CREATE") && MAKE_WRITES.contains(head.word()));
        if (refusals.isEmpty() || !writes) {
            return null;
        }
        List<String> read = new ArrayList<>();
        QuerySize.of(text.sql(), reporting(read::add));
        return read.stream()
                .map(refusals::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns a schema lookup that reports each name that it is asked for, and knows none. */
    private static Function<String, @Nullable Relation> reporting(Consumer<String> names) {
        return name -> {
            names.accept(name);
            return null;
        };
    }
}
