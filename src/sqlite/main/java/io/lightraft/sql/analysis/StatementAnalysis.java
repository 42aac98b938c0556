package io.lightraft.sql.analysis;

import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;

/**
 * What a statement may do to one version of the schema. A write can change a query's answer only if its {@code writes}
 * intersect the query's {@code reads}.
 *
 * @param reads the tables that its result depends on; for a write, that includes those that it writes
 * @param writes the tables that it may change, besides Lightraft's own. A query of those reads {@link TableSet#ALL}
 */
public record StatementAnalysis(TableSet reads, TableSet writes, QueryCost cost, WriteAccess access) {

    private StatementAnalysis(TableSet reads, TableSet writes, QueryCost cost) {
        this(reads, writes, cost, WriteAccess.UNKNOWN);
    }

    private static final TableSet SCHEMA_TABLE = TableSet.of("sqlite_schema");
    private static final TableSet CONSUMERS = TableSet.of(SqlText.RESERVED_PREFIX + "_consumers");

    /** Returns what holds for a statement in any schema. */
    static StatementAnalysis withoutProgram(SqlText text, QueryCost cost) {
        return switch (text.kind()) {
            case NOTHING, SETTING, CONTROL -> new StatementAnalysis(TableSet.NONE, TableSet.NONE, cost);
            case READ, LOCAL_READ, CHANGES -> new StatementAnalysis(TableSet.ALL, TableSet.NONE, cost);
            case WRITE -> new StatementAnalysis(TableSet.ALL, writesOf(text.head()), cost);
            case TEMPORARY, INDEX_BUILD, REFUSED -> new StatementAnalysis(TableSet.ALL, TableSet.ALL, cost);
        };
    }

    /** Indexes and statistics change the order of rows only where SQL leaves it open, so they change no answer. */
    private static TableSet writesOf(SqlHead head) {
        boolean buildsIndex = head.verb().equals("CREATE") && head.word().equals("INDEX");
        if (buildsIndex || head.verb().equals("REINDEX") || head.verb().equals("ANALYZE")) {
            return SCHEMA_TABLE;
        }
        return FeedPragma.of(head) == FeedPragma.CONSUMED ? CONSUMERS : TableSet.ALL;
    }
}
