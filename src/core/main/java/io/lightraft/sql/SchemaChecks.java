package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.QuerySize.Relation;
import io.lightraft.sql.text.RelationSizes;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a statement against the current schema before it goes to the log. SQLite needs gigabytes to prepare some
 * statements and can't be interrupted meanwhile, and every node would have to do it. Also, a write must not read a view
 * whose rows differ from node to node, nor change a virtual table's shadow tables. Thread-safe.
 */
final class SchemaChecks {

    private static final Logger log = LoggerFactory.getLogger(SchemaChecks.class);

    /** The query size from which a write is heavy. SQLite needs a few hundred milliseconds to prepare it. */
    private static final double MIN_HEAVY_SIZE = 1 << 18;

    private static final String DEFINITIONS = "SELECT type, name, sql, tbl_name FROM main.sqlite_schema"
            + " WHERE type IN ('view', 'trigger') OR type = 'table' AND instr(lower(sql), ' as ') > 0";

    /**
     * What the checks need to know of one version of the schema.
     *
     * @param triggers the size that triggers add to a write, by lower-case table name
     * @param nodeDependentViews why writes can't use a view that came with a loaded file, by lower-case view name
     * @param ordinary the tables found not to be shadow tables so far
     */
    private record Schema(
            int version,
            RelationSizes sizes,
            Map<String, Double> triggers,
            Map<String, String> nodeDependentViews,
            Set<String> ordinary) {

        Schema(int version, RelationSizes sizes, Map<String, Double> triggers, Map<String, String> views) {
            this(version, sizes, triggers, views, ConcurrentHashMap.newKeySet());
        }
    }

    private static final Set<String> MAKE_WRITES = Set.of("TABLE", "TRIGGER");

    private final ReaderPool readers;
    private volatile Schema schema = new Schema(-1, new RelationSizes(null, Map.of()), Map.of(), Map.of());

    SchemaChecks(ReaderPool readers) {
        this.readers = readers;
    }

    /** Checks a statement against this node's schema. Returns it unchanged, or a refused copy with the reason. */
    ParsedStatement checked(RequestContext call, ParsedStatement statement) throws IOException {
        String complaint = complaint(call.session(), statement);
        SqlHead head = statement.text().head();
        if (call.session().isInTransaction() && FeedPragma.changesWatches(head)) {
            return statement.refused(FeedPragma.IN_TRANSACTION);
        }
        Set<String> ordinary = schema.ordinary;
        // Within a transaction, the leader checks for writes to shadow tables.
        if (complaint == null && !call.session().isInTransaction() && ShadowTables.needsCheck(head, ordinary)) {
            complaint = readers.read(
                            call,
                            reader -> Optional.ofNullable(ShadowTables.complaint(
                                    reader.connection, statement.statement().sql(), head, ordinary)))
                    .orElse(null);
        }
        return complaint == null ? statement : statement.refused(complaint);
    }

    /**
     * Returns why a statement can't be run, or null if it can. The session remembers the views and tables that the
     * statement creates, for later statements of its transaction.
     */
    private @Nullable String complaint(Session session, ParsedStatement statement) throws IOException {
        return size(session, statement) < QuerySize.MAX_SIZE ? refusalOfView(statement) : QuerySize.TOO_LARGE;
    }

    /** Returns why a write is refused if it reads a view that differs from node to node; otherwise null. */
    private @Nullable String refusalOfView(ParsedStatement statement) {
        Map<String, String> views = schema.nodeDependentViews;
        SqlHead head = statement.text().head();
        if (views.isEmpty()
                || !head.countsRows() && !(head.verb().equals("CREATE") && MAKE_WRITES.contains(head.word()))) {
            return null;
        }
        List<String> read = new ArrayList<>();
        QuerySize.of(statement.text().sql(), noting(views, read));
        return read.isEmpty() ? null : views.get(read.get(0));
    }

    /** Returns a schema lookup that adds a name to {@code read} whenever it is one of the views. */
    private static Function<String, @Nullable Relation> noting(Map<String, String> views, List<String> read) {
        return name -> {
            if (views.containsKey(name)) {
                read.add(name);
            }
            return null;
        };
    }

    /** Whether a write is so large that it should be tried on one node before all nodes have to run it. */
    boolean isHeavy(Session session, ParsedStatement statement) throws IOException {
        return size(session, statement) >= MIN_HEAVY_SIZE;
    }

    private double size(Session session, ParsedStatement statement) throws IOException {
        String sql = statement.text().sql();
        Schema known = schema();
        RelationSizes sizes = session.createdRelations == null ? known.sizes : session.createdRelations;
        SqlHead head = statement.text().head();
        String made = head.verb().equals("CREATE") ? head.word() : "";
        String table = head.table();
        double columns = 0;
        if (table != null && (made.equals("VIEW") || made.equals("TABLE"))) {
            RelationSizes all = session.createdRelations == null
                    ? new RelationSizes(known.sizes, Map.of())
                    : session.createdRelations;
            all.add(table, sql);
            session.createdRelations = all;
            Relation relation = made.equals("TABLE") ? all.apply(table.toLowerCase(Locale.ROOT)) : null;
            columns = relation == null ? 0 : relation.largest(); // copying or comparing the data reads all columns
        }
        if (made.equals("VIEW") || made.equals("TRIGGER")) {
            return 0; // SQLite only parses the definition
        }
        boolean small =
                sizes.largest() < QuerySize.MAX_SMALL_SIZE && statement.text().sizeBound() < MIN_HEAVY_SIZE;
        double triggers = table == null || known.triggers.isEmpty()
                ? 0
                : known.triggers.getOrDefault(table.toLowerCase(Locale.ROOT), 0.0);
        return columns + triggers + (small ? 0 : QuerySize.of(sql, sizes));
    }

    /** Returns the current schema, or the last known one if no reader is free: a write doesn't wait for a reader. */
    private Schema schema() throws IOException {
        int version = readers.generation();
        Schema known = schema;
        if (known.version != version) {
            try {
                RequestContext soon = RequestContext.ofNode(Duration.ofMillis(20), Duration.ofSeconds(10));
                known = readers.read(soon, reader -> read(reader, version));
                schema = known;
            } catch (ReplicaException e) {
                log.debug("The schema can't be read now: {}", e.getMessage());
            }
        }
        return known;
    }

    private static Schema read(ReadConnection reader, int version) throws SQLException {
        Map<String, String> definitions = new HashMap<>();
        Map<String, String> triggers = new HashMap<>();
        Queries.forEach(reader.connection, DEFINITIONS, row -> {
            if (row.getString(1).equals("trigger")) {
                triggers.merge(
                        row.getString(4).toLowerCase(Locale.ROOT), row.getString(3), (one, next) -> one + ";" + next);
            } else {
                definitions.put(row.getString(2), row.getString(3));
            }
        });
        RelationSizes sizes = new RelationSizes(null, definitions);
        Map<String, Double> written = new HashMap<>();
        triggers.forEach((table, sql) -> written.put(table, QuerySize.of(sql, sizes)));
        return new Schema(version, sizes, written, nodeDependentViews(definitions));
    }

    private static Map<String, String> nodeDependentViews(Map<String, String> definitions) {
        Map<String, String> views = new HashMap<>();
        definitions.forEach((name, sql) -> {
            SqlText text = SqlText.parse(sql);
            if (text.kind() == Kind.REFUSED) {
                views.put(
                        name.toLowerCase(Locale.ROOT),
                        "the view " + Token.quoted(name) + " can't be used in a write: " + text.refusal());
            }
        });
        // A view that reads such a view also differs from node to node.
        for (int before = -1; before < views.size() && !views.isEmpty(); ) {
            before = views.size();
            definitions.forEach((name, sql) -> {
                List<String> read = new ArrayList<>();
                QuerySize.ofCreated(sql, noting(views, read));
                if (!read.isEmpty()) {
                    views.putIfAbsent(name.toLowerCase(Locale.ROOT), String.valueOf(views.get(read.get(0))));
                }
            });
        }
        return views;
    }
}
