package io.lightraft.nemesis;

import io.lightraft.nemesis.Ledger.Receipt;
import io.lightraft.nemesis.Ledger.Teller;
import io.lightraft.nemesis.Ledger.Transfer;
import io.lightraft.nemesis.Sql.Fate;
import io.lightraft.nemesis.Sql.Reply;
import java.net.http.HttpClient;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import javax.sql.DataSource;

/** The ways in which clients of the {@link Ledger} make a transfer. */
public final class Tellers {

    private static final String LAST_KEY = "SELECT last_insert_rowid()";
    private static final String SLOW_BALANCE =
            "balance + (WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT 20000) SELECT min(i) FROM n)";
    private static final Duration KEYED_TIMEOUT = Duration.ofSeconds(10);

    private Tellers() {}

    /**
     * Transfers through a pool, whose URL decides how transactions begin.
     *
     * @param lockClause what follows the read of the balance, such as {@code FOR UPDATE}
     */
    public static Teller jdbc(DataSource pool, String lockClause) {
        return transfer -> {
            Connection connection;
            try {
                connection = pool.getConnection();
            } catch (SQLException noNode) {
                return Receipt.refused(noNode.toString());
            }
            try {
                return transfer(connection, transfer, lockClause);
            } finally {
                release(connection);
            }
        };
    }

    private static Receipt transfer(Connection connection, Transfer transfer, String lockClause) throws SQLException {
        long key = 0;
        // The driver recognizes a kind of transaction by its first statement, so that one has a parameter.
        try (PreparedStatement read = connection.prepareStatement(Transfer.BALANCE_OF + "? " + lockClause);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            read.setInt(1, transfer.source());
            long balance = number(read.executeQuery());
            statement.executeUpdate(transfer.debit(String.valueOf(balance)));
            statement.executeUpdate(transfer.book(), Statement.RETURN_GENERATED_KEYS);
            long generated = number(statement.getGeneratedKeys());
            statement.executeUpdate(transfer.credit());
            key = generated;
            connection.commit();
            return new Receipt(Fate.DONE, key, "");
        } catch (SQLException e) {
            Fate fate = JdbcSql.fate(e);
            // Only COMMIT can have an unknown outcome.
            if (fate == Fate.FAILED || (fate == Fate.UNKNOWN && key == 0)) {
                throw e;
            }
            return new Receipt(fate, key, e.toString());
        }
    }

    private static long number(ResultSet rows) throws SQLException {
        try (rows) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void release(Connection connection) {
        try {
            connection.close();
        } catch (SQLException rollbackFailed) {
            // The pool discards the connection.
        }
    }

    /** Types a concurrent transaction into nc, statement by statement. */
    static Teller nc(Sql node) {
        return transfer -> {
            try (Transaction transaction = node.transaction()) {
                Reply read = run(transaction, "BEGIN CONCURRENT", Transfer.BALANCE_OF + transfer.source());
                if (read.fate() != Fate.DONE) {
                    return Receipt.refused(read.text());
                }
                Reply key = run(transaction, transfer.debit(cell(read)), transfer.book(), transfer.credit(), LAST_KEY);
                if (key.fate() != Fate.DONE) {
                    return Receipt.refused(key.text());
                }
                Reply commit = transaction.commit();
                return new Receipt(commit.fate(), Long.parseLong(cell(key)), commit.text());
            }
        };
    }

    /** Runs statements until one is refused, and returns the last reply. */
    private static Reply run(Transaction transaction, String... statements) {
        Reply reply = transaction.run(statements[0]);
        for (int i = 1; i < statements.length && reply.fate() == Fate.DONE; i++) {
            reply = transaction.run(statements[i]);
        }
        return reply;
    }

    /** Sends a concurrent transaction as one HTTP request. */
    static Teller http(HttpClientSql nodes) {
        return transfer -> {
            Reply reply = nodes.script(List.of(
                    "BEGIN CONCURRENT",
                    transfer.debit("balance"),
                    transfer.book(),
                    transfer.credit(),
                    LAST_KEY,
                    "COMMIT"));
            return switch (reply.fate()) {
                case DONE -> new Receipt(Fate.DONE, Long.parseLong(cell(reply)), "");
                case UNKNOWN -> new Receipt(Fate.UNKNOWN, 0, reply.text());
                case FAILED, REFUSED -> Receipt.refused(reply.text());
            };
        };
    }

    /**
     * Sends a transfer as one write with an idempotency key, to any of the nodes until its outcome is known.
     *
     * @param hosts the {@code address:port} of each node
     * @param heavy whether it takes more steps than an entry may, so that it runs on the leader first
     */
    public static Teller keyed(List<String> hosts, boolean heavy) {
        HttpClientSql nodes = new HttpClientSql(HttpClient.newHttpClient(), hosts, new Random(), KEYED_TIMEOUT);
        return transfer -> {
            Reply reply = nodes.writeUntilKnown(
                    () -> {},
                    transfer.debit(heavy ? SLOW_BALANCE : "balance"),
                    transfer.book() + " RETURNING id",
                    transfer.credit());
            if (reply.fate() != Fate.DONE) {
                return Receipt.refused(reply.text());
            }
            return new Receipt(Fate.DONE, Long.parseLong(cell(reply)), "");
        };
    }

    private static String cell(Reply reply) {
        if (reply.rows().size() != 1) {
            throw new IllegalStateException("Expected one row: " + reply.text());
        }
        return reply.rows().get(0).get(0);
    }
}
