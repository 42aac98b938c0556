package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.transaction.Turns;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serializes transactions that draw ids from Spring's {@code SqliteMaxValueIncrementer}, as Spring Batch does. It inserts
 * a row and then reads {@code max(rowid)}, so any two concurrent users would conflict, and Spring Batch doesn't retry.
 */
final class SequenceTables {

    private static final BoundStatement LOCK = BoundStatement.ofDriver("SELECT 1 FOR UPDATE");
    private static final String INCREMENTER = "org.springframework.jdbc.support.incrementer.SqliteMaxValueIncrementer";
    private static final Map<Set<Host>, SequenceTables> CLUSTERS = new ConcurrentHashMap<>();

    /** The write lock alone is not enough: Spring Batch takes a Java lock next, so it is often released early. */
    private final Turns turns = new Turns();

    static SequenceTables of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(Set.copyOf(cluster), hosts -> new SequenceTables());
    }

    /** If the statement draws an id, locks out others that do until the session's transaction ends. */
    void lockFor(String sql, DriverSession session, Call call) throws SQLException {
        boolean draws = sql.endsWith(" values(null)") && sql.startsWith("insert into ") && isCalledByIncrementer();
        // A holder of the write lock must not wait for a turn, whose owner needs that lock to commit.
        if (draws && !session.isAutoCommit() && !session.transaction.holdsLock()) {
            session.transaction.awaitTurn(turns, call.deadline());
            session.execute(LOCK, Rows.ALL, call);
        }
    }

    /** Any program may send the same text, and must not get the lock for it. */
    private static boolean isCalledByIncrementer() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(INCREMENTER)));
    }
}
