package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Database;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.UUID;

/** A session that gets its answers as {@link Answer} writes them. */
final class Client {

    /** The key of its COMMIT, by which its entry can be found. So it can commit only once with {@link #commit}. */
    final String key = UUID.randomUUID().toString();

    private final Database database;
    final Session session;
    private Duration timeout = Duration.ofSeconds(20);

    Client(Database database) {
        this(database, new Session());
    }

    Client(Database database, Session session) {
        this.session = session;
        this.database = database;
    }

    /** Sets how long its statements may take, a COMMIT that is under way included. */
    Client waitAtMost(Duration newTimeout) {
        timeout = newTimeout;
        return this;
    }

    String ask(String sql) {
        return ask(Statement.of(sql));
    }

    String ask(Statement statement) {
        return answerTo(statement).toString();
    }

    /** Returns {@link Answer#brief}, also for a request that was refused as a whole. */
    String askBriefly(String sql) {
        return askBriefly(Statement.of(sql));
    }

    String askBriefly(Statement statement) {
        try {
            return answerTo(statement).brief();
        } catch (ReplicaException e) {
            return Answer.FAILED + ErrorCode.nameOf(ErrorCode.of(e)) + " " + e.getMessage();
        }
    }

    private Answer answerTo(Statement statement) {
        Answer answer = new Answer();
        try {
            database.run(session, statement, new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout), answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return answer;
    }

    /** Runs statements that must succeed. */
    Client run(String... statements) {
        for (String sql : statements) {
            assertThat(ask(sql)).as(sql).doesNotStartWith(Answer.FAILED);
        }
        return this;
    }

    /** Returns the rows of a query, without the column names. */
    String rows(String query) {
        String answer = ask(query);
        assertThat(answer).as(query).contains(Answer.BEFORE_ROWS).doesNotStartWith(Answer.FAILED);
        return answer.substring(answer.indexOf(Answer.BEFORE_ROWS) + Answer.BEFORE_ROWS.length());
    }

    String commit() {
        return commit(key);
    }

    /** Commits with a key. Outside a transaction, this asks for the outcome of the COMMIT with that key. */
    String commit(String withKey) {
        session.useKey(withKey);
        try {
            return ask("COMMIT");
        } finally {
            session.useKey(null);
        }
    }

    boolean isInTransaction() {
        return session.isInTransaction();
    }

    boolean holdsLock() {
        return session.transactionStatus() == TransactionStatus.LOCKED;
    }
}
