package io.lightraft.sql;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.QuerySize.Relation;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The views whose rows differ from node to node, so that no write may read them. They come with loaded files. */
final class NodeDependentViews {

    private static final Set<String> MAKE_WRITES = Set.of("TABLE", "TRIGGER");

    /** Why writes can't use each of them, by lower-case name. */
    private final Map<String, String> refusals = new HashMap<>();

    NodeDependentViews(SchemaCatalog catalog) {
        List<SchemaObject> views = catalog.objects(SchemaObject.Type.VIEW);
        for (SchemaObject view : views) {
            SqlText text = SqlText.parse(view.sql());
            if (text.kind() == SqlText.Kind.REFUSED) {
                refusals.put(
                        key(view),
                        "the view " + Token.quoted(view.name()) + " can't be used in a write: " + text.refusal());
            }
        }
        // A view that reads such a view also differs from node to node.
        for (int before = 0; before < refusals.size(); ) {
            before = refusals.size();
            for (SchemaObject view : views) {
                List<String> found = new ArrayList<>();
                QuerySize.ofCreated(view.sql(), collecting(found));
                found.forEach(refusal -> refusals.putIfAbsent(key(view), refusal));
            }
        }
    }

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
        List<String> found = new ArrayList<>();
        QuerySize.of(text.sql(), collecting(found));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns a schema lookup that adds the refusal of each of the views that it is asked for. */
    private Function<String, @Nullable Relation> collecting(List<String> found) {
        return name -> {
            String refusal = refusals.get(name);
            if (refusal != null) {
                found.add(refusal);
            }
            return null;
        };
    }
}
