package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.replay.Execution;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The trial of a heavy CREATE INDEX or DROP COLUMN as a query, which needs no write lock. Such a statement has no result,
 * so its trial only has to show that it ends in time, fits on the disk, and meets no duplicate or error. In any doubt it
 * gets an ordinary trial.
 *
 * <p>The query may miss a failure, such as a duplicate that is committed later. The statement's result in the log then
 * differs from the recorded one, and all nodes report a conflict.
 *
 * @param work how long the statement may run
 * @param spareBytes how much the disk may still be filled
 */
public record Rehearsal(SqlText text, TransactionConnection reader, Duration work, LongSupplier spareBytes) {

    /** What an entry of an index takes besides its values. */
    private static final int ENTRY_BYTES = 16;

    /** All goes to a temporary file, to the write-ahead log, and to the database. */
    private static final int COPIES_ON_DISK = 3;

    /** Rewriting the pages of a table takes about seven times as long as reading them. */
    private static final int REWRITE_TIME_FACTOR = 10;

    /** Whether a statement is of one of the two kinds. */
    public static boolean isPossibleFor(SqlText text) {
        SqlHead head = text.head();
        boolean createsIndex = text.kind() == SqlText.Kind.WRITE
                && head.verb().equals("CREATE")
                && head.word().equals("INDEX");
        return createsIndex || SchemaText.tableThatLosesColumn(text).isPresent();
    }

    /** Returns {@link Finding#REHEARSED} if the statement needs no other trial. */
    public Outcome run() throws SQLException, TransactionLost {
        Optional<String> narrowed = SchemaText.tableThatLosesColumn(text);
        boolean succeeds = isValid() && (narrowed.isPresent() ? mayRewrite(narrowed.get()) : mayBuildIndex());
        return new Outcome.Unfit(succeeds ? Finding.REHEARSED : Finding.NOT_REHEARSED);
    }

    private boolean isValid() throws SQLException {
        try {
            SqliteConnections.execute(reader.sqlite(), "EXPLAIN " + text.sql());
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Reads all pages of the table, in a small part of the statement's time. */
    private boolean mayRewrite(String name) throws SQLException, TransactionLost {
        SchemaObject table = SchemaReader.of(reader.sqlite()).findTable(name);
        if (table == null) {
            return false;
        }
        long endNanos = System.nanoTime() + work.dividedBy(REWRITE_TIME_FACTOR).toNanos();
        WorkLimit limit = reader.measureWork();
        limit.orUntil(() -> System.nanoTime() - endNanos > 0);
        reader.stopWhen(limit);
        try {
            return fitsDisk("SELECT total(pgsize) FROM dbstat('main') WHERE name = " + Token.literal(table.name()));
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                return false;
            }
            throw e;
        }
    }

    /** Sorts the keys, which takes about as long as building the index. */
    private boolean mayBuildIndex() throws SQLException, TransactionLost {
        SchemaText.Index index = SchemaText.index(text.sql());
        Optional<String> table = SchemaText.indexedTable(text.sql());
        // A text may name a column in an index, but not in a query.
        if (table.isEmpty() || index.terms().stream().anyMatch(term -> term.startsWith("'"))) {
            return false;
        }
        reader.useCache(PageCache.LARGE); // with less, the sorter's memory would grow with the table
        return fitsDisk(sizeQuery(table.get(), index, new Tokens(text.sql()).areAt(1, "UNIQUE")));
    }

    /** Runs a query that selects how many bytes the statement writes, or NULL if it would fail. */
    private boolean fitsDisk(String query) throws SQLException, TransactionLost {
        return reader.read(Execution.now(Statement.of(query))) instanceof StatementResult.Rows answer
                && answer.rows().get(0).get(0) instanceof Double bytes
                && COPIES_ON_DISK * bytes <= spareBytes.getAsLong();
    }

    /** The plus signs keep SQLite from using another index instead of a sort. */
    private static String sizeQuery(String table, SchemaText.Index index, boolean isUnique) {
        List<String> terms = index.terms();
        String keys = IntStream.range(0, terms.size())
                .mapToObj(i -> "(" + terms.get(i) + ") AS " + alias(i))
                .collect(Collectors.joining(", "));
        return """
                SELECT iif(max(duplicate), NULL, total(bytes)) FROM (
                  SELECT count(*) * (%s + %s) AS bytes, %s AS duplicate
                  FROM (SELECT %s FROM main.%s WHERE (%s
                  )) GROUP BY %s)""".formatted(
                        ENTRY_BYTES,
                        forEach(terms, "ifnull(octet_length(#), 0)", " + "),
                        isUnique ? "count(*) > 1 AND " + forEach(terms, "# NOTNULL", " AND ") : "0",
                        keys,
                        Token.quoted(table),
                        Objects.requireNonNullElse(index.condition(), "1"),
                        forEach(terms, "+#", ", "));
    }

    private static String forEach(List<String> terms, String pattern, String separator) {
        return IntStream.range(0, terms.size())
                .mapToObj(i -> pattern.replace("#", alias(i)))
                .collect(Collectors.joining(separator));
    }

    private static String alias(int term) {
        return SqlText.RESERVED_PREFIX + "_" + term;
    }
}
