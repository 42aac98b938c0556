package io.lightraft.sql;

import io.lightraft.sql.analysis.AnalyzedSchema;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.analysis.StatementSizes;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.QuerySize.Relation;
import io.lightraft.sql.text.RelationSizes;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TextCache;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a statement against the current schema before it goes to the log. SQLite needs gigabytes to prepare some
 * statements and can't be interrupted meanwhile, and every node would have to do it. Also, a write must not read a view
 * whose rows differ from node to node, nor change a virtual table's shadow tables. A text is judged once per schema.
 * Thread-safe.
 */
final class SchemaChecks {

    /**
     * @param refusal why the statement can't be run; null if it can
     * @param mayWriteShadow whether its table is named like a shadow table, or it defines something
     */
    private record Verdict(@Nullable String refusal, boolean heavy, boolean mayWriteShadow) {}

    /** What the checks have found out about one schema. */
    private static final class Known {
        final AnalyzedSchema schema;
        final NodeDependentViews views;
        final TextCache<Verdict> verdicts = new TextCache<>();

        /** The tables found not to be shadow tables so far. */
        final Set<String> ordinary = ConcurrentHashMap.newKeySet();

        Known(AnalyzedSchema schema) {
            this.schema = schema;
            views = new NodeDependentViews(schema.catalog());
        }
    }

    private final ReaderPool readers;
    private final StatementAnalyzer analyzer;
    private volatile @Nullable Known latest;

    SchemaChecks(ReaderPool readers) {
        this.readers = readers;
        analyzer = readers.analyzer();
    }

    /** Checks a statement against this node's schema. Returns it unchanged, or a refused copy with the reason. */
    ParsedStatement checked(RequestContext call, ParsedStatement statement) throws IOException {
        if (statement.kind() == SqlText.Kind.REFUSED) {
            return statement;
        }
        Known known = known();
        Verdict verdict = verdict(known, call.session(), statement.text());
        boolean inTransaction = call.session().isInTransaction();
        if (inTransaction && FeedPragma.changesWatches(statement.text().head())) {
            return statement.refused(FeedPragma.IN_TRANSACTION);
        }
        String refusal = verdict.refusal();
        // Within a transaction, the leader checks for writes to shadow tables.
        if (refusal == null && verdict.mayWriteShadow() && !inTransaction) {
            refusal = shadowRefusal(call, statement, known.ordinary);
        }
        return refusal == null ? statement : statement.refused(refusal);
    }

    /** Whether a write is so large that it should be tried on one node before all nodes have to run it. */
    boolean isHeavy(Session session, ParsedStatement statement) throws IOException {
        return verdict(known(), session, statement.text()).heavy();
    }

    private Known known() {
        AnalyzedSchema schema = analyzer.schema();
        Known known = latest;
        if (known == null || known.schema != schema) {
            known = new Known(schema);
            latest = known;
        }
        return known;
    }

    private static Verdict verdict(Known known, Session session, SqlText text) {
        boolean involvesSession =
                session.createdRelations() != null || text.head().verb().equals("CREATE");
        if (involvesSession) {
            return judge(known, session, text);
        }
        Verdict verdict = known.verdicts.get(text.sql());
        return verdict != null ? verdict : known.verdicts.put(text.sql(), judge(known, session, text));
    }

    private static Verdict judge(Known known, Session session, SqlText text) {
        double size = size(known.schema.sizes(), session, text);
        String refusal = size < QuerySize.MAX_SIZE ? known.views.refusal(text) : QuerySize.TOO_LARGE;
        return new Verdict(refusal, size >= StatementSizes.MIN_HEAVY_SIZE, ShadowTables.isSuspect(text.head()));
    }

    /** The session remembers the views and tables that a statement creates, for the rest of its transaction. */
    private static double size(StatementSizes sizes, Session session, SqlText text) {
        RelationSizes own = session.createdRelations();
        RelationSizes visible = own == null ? sizes.relations() : own;
        SqlHead head = text.head();
        String name = head.table();
        double columns = 0;
        boolean createsRelation = creates(head, "VIEW") || creates(head, "TABLE");
        if (name != null && createsRelation) {
            Relation relation = remember(session, sizes, name, text);
            columns = relation == null ? 0 : relation.largest(); // copying or comparing the data reads all columns
        }
        boolean isOnlyParsed = creates(head, "VIEW") || creates(head, "TRIGGER");
        return isOnlyParsed ? 0 : columns + sizes.of(text, visible);
    }

    private static boolean creates(SqlHead head, String objectType) {
        return head.verb().equals("CREATE") && head.word().equals(objectType);
    }

    /** Adds the view or table that a statement creates to those of the session, and returns it. */
    private static @Nullable Relation remember(Session session, StatementSizes sizes, String name, SqlText text) {
        RelationSizes own = session.createdRelations();
        if (own == null) {
            own = new RelationSizes(sizes.relations(), Map.of());
        }
        own.add(name, text.sql());
        session.setCreatedRelations(own);
        return own.apply(name.toLowerCase(Locale.ROOT));
    }

    private @Nullable String shadowRefusal(RequestContext call, ParsedStatement statement, Set<String> ordinary)
            throws IOException {
        SqlHead head = statement.text().head();
        if (!ShadowTables.needsCheck(head, ordinary)) {
            return null;
        }
        String sql = statement.statement().sql();
        return readers.read(
                        call,
                        reader -> Optional.ofNullable(ShadowTables.violation(reader.connection, sql, head, ordinary)))
                .orElse(null);
    }
}
