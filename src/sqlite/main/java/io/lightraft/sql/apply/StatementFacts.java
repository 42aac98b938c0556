package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.guard.LongTexts;
import io.lightraft.sql.schema.AssumedSchema;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.TableList;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlTexts;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * What the guards of a writer have found out about a statement, each fact when it was first needed. It is attached to
 * the statement's entry in the {@link StatementCache}, which is cleared when the schema changes.
 */
final class StatementFacts {

    /** The usual page cache holds the pages of this many rows, and of a few indexes on them. */
    private static final int FEW_ROWS = 1_000;

    private final CachedStatement statement;
    private final boolean mayListTables;
    private boolean hasFailed;
    private boolean hasChangedFewRows;
    private boolean fitsSchema;
    private @Nullable String table;
    private @Nullable Boolean plainWrite;
    private @Nullable Boolean bulkWrite;
    private @Nullable Boolean plainQuery;
    private @Nullable Boolean slowCalls;
    private @Nullable Boolean patches;

    private StatementFacts(CachedStatement statement) {
        this.statement = statement;
        mayListTables = TableList.mayBeIn(statement.sql());
    }

    static StatementFacts of(CachedStatement statement) {
        if (statement.attachment() instanceof StatementFacts known) {
            return known;
        }
        StatementFacts facts = new StatementFacts(statement);
        statement.attach(facts);
        return facts;
    }

    boolean mayListTables() {
        return mayListTables;
    }

    /** Whether it is a query, a change of rows, a savepoint or a setting. */
    boolean leavesSchemaAlone() {
        SqlHead head = statement.head();
        if (head.verb().equals("PRAGMA")) {
            return !head.isConfiguration() || SqlTexts.one(statement.sql()).setting() != null;
        }
        return head.countsRows()
                ? !head.changesSchema()
                : head.verb().equals("SELECT")
                        || head.verb().equals("VALUES")
                        || CommandExecutor.SAVEPOINT_VERBS.contains(head.verb());
    }

    /** Whether the statement has failed on this connection, and so may well fail again. */
    boolean hasFailed() {
        return hasFailed;
    }

    void markFailed() {
        hasFailed = true;
    }

    /** Whether it is an UPDATE, a DELETE or an INSERT ... SELECT that did not change only a few rows when it last ran. */
    boolean mayChangeManyRows() {
        SqlHead head = statement.head();
        return !hasChangedFewRows
                && head.countsRows()
                && !head.changesSchema()
                && (!head.inserts() || mayBeBulkWrite());
    }

    void changedRows(long count) {
        hasChangedFewRows = count <= FEW_ROWS;
    }

    /** Returns the failure of a statement that was rewritten for another schema. */
    Optional<StatementResult.Failed> staleness(CurrentSchema schema) throws SQLException {
        if (fitsSchema) {
            return Optional.empty();
        }
        Optional<String> refusal = AssumedSchema.refusal(statement.sql(), schema);
        fitsSchema = refusal.isEmpty();
        return refusal.map(message -> new StatementResult.Failed(AssumedSchema.CHANGED, message));
    }

    /** Whether it is a short INSERT, UPDATE or DELETE whose text {@linkplain SchemaTraits#isPlain(String) is plain}. */
    boolean isPlainWrite() {
        if (plainWrite == null) {
            plainWrite = statement.head().countsRows()
                    && StatementCache.accepts(statement.sql())
                    && SchemaTraits.isPlain(statement.sql());
        }
        return plainWrite;
    }

    /** Returns the table of a write, in lower case. The head of older rules may name another. */
    String table() {
        if (table == null) {
            table = AsciiCase.lower(
                    Objects.requireNonNullElse(SqlHead.of(statement.sql()).table(), ""));
        }
        return table;
    }

    boolean mayBeBulkWrite() {
        if (bulkWrite == null) {
            // The test for a SELECT comes first, as it is the quicker one.
            bulkWrite = StatementCache.accepts(statement.sql())
                    && BulkWrite.mayBe(statement.sql(), statement.head())
                    && isPlainWrite();
        }
        return bulkWrite;
    }

    /**
     * Whether it is a query that can't write, and doesn't ask for the session's counts. It then needs no {@code PRAGMA
     * query_only}, which expires all prepared statements. A SELECT can write only through a virtual table, as {@code
     * optimize()} of a full-text index does.
     */
    boolean isPlainQuery(SQLiteConnection connection) throws SQLException {
        if (plainQuery != null) {
            return plainQuery;
        }
        if (!StatementCache.accepts(statement.sql()) || !statement.head().verb().equals("SELECT")) {
            return false;
        }
        try {
            plainQuery = SqliteConnections.program(connection, statement.sql()).stream()
                    .noneMatch(step -> step.opcode().equals("VOpen")
                            || step.p4().startsWith("last_insert_rowid(")
                            || step.p4().startsWith("changes("));
            return plainQuery;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false; // running the query reports the error
            }
            throw e;
        }
    }

    /** @param guard the one from {@link LongTexts#of} */
    boolean hasSlowCalls(LongTexts guard) throws SQLException {
        if (slowCalls == null) {
            slowCalls = guard.hasSlowCalls(statement.sql());
        }
        return slowCalls;
    }

    /** @param guard the one from {@link LongTexts#ofPatches}, whose slow calls are JSON patches */
    boolean hasPatches(LongTexts guard) throws SQLException {
        if (patches == null) {
            patches = guard.hasSlowCalls(statement.sql());
        }
        return patches;
    }
}
