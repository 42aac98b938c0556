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

    /** Rewriting a table, or sorting its keys, takes five to ten times as long as reading it. */
    private static final int TIMES_A_SCAN = 10;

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
        long endNanos = System.nanoTime() + work.dividedBy(TIMES_A_SCAN).toNanos();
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

    /** Reads the keys. Sorting them takes as long as the build, so that is done only to find duplicates, or if time is short. */
    private boolean mayBuildIndex() throws SQLException, TransactionLost {
        SchemaText.Index index = SchemaText.index(text.sql());
        Optional<String> table = SchemaText.indexedTable(text.sql());
        // A text may name a column in an index, but not in a query.
        if (table.isEmpty() || index.terms().stream().anyMatch(term -> term.startsWith("'"))) {
            return false;
        }
        boolean isUnique = new Tokens(text.sql()).areAt(1, "UNIQUE");
        if (!isUnique) {
            long startNanos = System.nanoTime();
            if (!fitsDisk("SELECT total(" + entryBytes(index) + ") FROM " + keys(table.get(), index))) {
                return false;
            } else if (System.nanoTime() - startNanos
                    < work.dividedBy(TIMES_A_SCAN).toNanos()) {
                return true;
            }
        }
        reader.useCache(PageCache.LARGE); // with less, the sorter's memory would grow with the table
        return fitsDisk(sortingQuery(table.get(), index, isUnique));
    }

    /** Runs a query that selects how many bytes the statement writes, or NULL if it would fail. */
    private boolean fitsDisk(String query) throws SQLException, TransactionLost {
        return reader.read(reader.now(Statement.of(query))) instanceof StatementResult.Rows answer
                && answer.rows().get(0).get(0) instanceof Double bytes
                && COPIES_ON_DISK * bytes <= spareBytes.getAsLong();
    }

    /** The plus signs keep SQLite from using another index instead of a sort. */
    private static String sortingQuery(String table, SchemaText.Index index, boolean isUnique) {
        List<String> terms = index.terms();
        return """
                SELECT iif(max(duplicate), NULL, total(bytes)) FROM (
                  SELECT count(*) * (%s) AS bytes, %s AS duplicate FROM %s GROUP BY %s)""".formatted(
                        entryBytes(index),
                        isUnique ? "count(*) > 1 AND " + forEach(terms, "# NOTNULL", " AND ") : "0",
                        keys(table, index),
                        forEach(terms, "+#", ", "));
    }

    /** Returns a subquery with a row for each entry of the index. */
    private static String keys(String table, SchemaText.Index index) {
        List<String> terms = index.terms();
        String keys = IntStream.range(0, terms.size())
                .mapToObj(i -> "(" + terms.get(i) + ") AS " + alias(i))
                .collect(Collectors.joining(", "));
        return "(SELECT %s FROM main.%s WHERE (%s))"
                .formatted(keys, Token.quoted(table), Objects.requireNonNullElse(index.condition(), "1") + "\n");
    }

    /** The plus makes SQLite read the values, and not only their lengths, so that long ones take their time. */
    private static String entryBytes(SchemaText.Index index) {
        return ENTRY_BYTES + " + " + forEach(index.terms(), "ifnull(octet_length(+#), 0)", " + ");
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
