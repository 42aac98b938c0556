package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Sends one random interleaving to PostgreSQL and to Lightraft, and compares every session after each statement. */
final class Lockstep {

    static final int SESSIONS = 5;
    static final String DEADLOCK = "40P01";
    static final String NOT_AVAILABLE = "55P03";

    private static final int AUTO_COMMIT = 0;

    private final LockingSessions postgres;
    private final LockingSessions lightraft;
    private final LockingWorkload workload;
    private final Random random;
    private final Set<Integer> inTransaction = new TreeSet<>();
    private final Set<Integer> withSavepoint = new TreeSet<>();

    /** In the order in which their statements were sent. */
    private final List<Integer> unanswered = new ArrayList<>();

    private final List<String> history = new ArrayList<>();
    private int lastNumber = 10;

    Lockstep(LockingSessions postgres, LockingSessions lightraft, LockingWorkload workload, Random random) {
        this.postgres = postgres;
        this.lightraft = lightraft;
        this.workload = workload;
        this.random = random;
    }

    /** What was sent and answered, a line each. */
    List<String> history() {
        return history;
    }

    void play(int turns) throws SQLException {
        for (String sql : workload.schema(random)) {
            send(AUTO_COMMIT, sql);
        }
        for (int turn = 0; turn < turns; turn++) {
            List<Integer> idle = IntStream.range(0, SESSIONS)
                    .boxed()
                    .filter(session -> !unanswered.contains(session))
                    .toList();
            takeTurn(idle.get(random.nextInt(idle.size())));
        }
        while (!inTransaction.isEmpty()) {
            end(
                    inTransaction.stream()
                            .filter(session -> !unanswered.contains(session))
                            .findFirst()
                            .orElseThrow(),
                    "COMMIT");
        }
        for (String table : workload.tables()) {
            send(AUTO_COMMIT, "SELECT * FROM " + table + " ORDER BY 1");
        }
        for (String table : List.of("u", "t")) {
            send(AUTO_COMMIT, "DROP TABLE IF EXISTS " + table);
        }
    }

    private void takeTurn(int session) throws SQLException {
        int roll = random.nextInt(100);
        // In PostgreSQL a shared lock passes those who wait. In Lightraft it queues behind them.
        boolean mayLock = unanswered.isEmpty() || workload.sharing == LockingWorkload.Sharing.NONE;
        if (inTransaction.contains(session) && (roll < 20 || !mayLock)) {
            end(session, roll % 4 == 0 ? "ROLLBACK" : "COMMIT");
        } else if (inTransaction.contains(session) && roll < 32) {
            send(session, withSavepoint.add(session) ? "SAVEPOINT s" : "ROLLBACK TO s");
        } else if (mayLock) {
            if (session != AUTO_COMMIT && inTransaction.add(session)) {
                send(session, "BEGIN");
            }
            send(session, workload.statement(random, () -> ++lastNumber));
        }
    }

    private void end(int session, String sql) throws SQLException {
        forget(session);
        send(session, sql);
    }

    private void forget(Integer session) {
        inTransaction.remove(session);
        withSavepoint.remove(session);
        unanswered.remove(session);
    }

    void send(int session, String sql) throws SQLException {
        history.add(session + ": " + sql);
        postgres.send(session, sql);
        lightraft.send(session, sql);
        List<Integer> earlierWaiters = List.copyOf(unanswered);
        unanswered.add(session);
        // PostgreSQL ignores NOWAIT while it follows the later versions of a row that is being updated.
        if (sql.endsWith("KEY SHARE NOWAIT") && postgres.answer(session).equals(LockingSessions.WAITS)) {
            assertThat(lightraft.answer(session))
                    .as("the answer to session %d", session)
                    .isEqualTo(NOT_AVAILABLE);
            rollBack(session);
        }
        for (Optional<Integer> victim = nextVictim(earlierWaiters);
                victim.isPresent();
                victim = nextVictim(earlierWaiters)) {
            rollBack(victim.get());
        }
        for (Integer other : List.copyOf(unanswered)) {
            compare(other);
        }
    }

    private void rollBack(int session) throws SQLException {
        history.add(session + ": is rolled back after " + lightraft.answer(session));
        postgres.abort(session);
        lightraft.abort(session);
        forget(session);
    }

    private void compare(Integer session) throws SQLException {
        String answer = lightraft.answer(session);
        history.add(session + ": => " + answer);
        assertThat(answer).as("the answer to session %d", session).isEqualTo(postgres.answer(session));
        if (answer.equals(LockingSessions.WAITS)) { // PostgreSQL waits for one holder of a shared lock at a time
            assertThat(lightraft.blockers(session))
                    .as("the blockers of session %d", session)
                    .containsAll(postgres.blockers(session));
        } else {
            unanswered.remove(session);
        }
    }

    /** Returns a session that must be rolled back on both, so that they can be compared any further. */
    private Optional<Integer> nextVictim(List<Integer> earlierWaiters) throws SQLException {
        for (int session : unanswered) {
            if (lightraft.answer(session).equals(DEADLOCK)) {
                assertThat(transitiveBlockers(session))
                        .as("whom session %d waits for in PostgreSQL", session)
                        .contains(session);
                return Optional.of(session);
            }
        }
        Set<Integer> blockers = new HashSet<>();
        for (int session : unanswered) {
            // PostgreSQL keeps the lock on a row that no longer matched after the wait.
            if (earlierWaiters.contains(session) && lightraft.answer(session).equals("changed 0")) {
                compare(session);
                return Optional.of(session);
            }
            // Two who wake up together would race.
            for (int blocker : lightraft.blockers(session)) {
                if (!blockers.add(blocker)) {
                    assertThat(postgres.answer(session))
                            .as("session %d in PostgreSQL", session)
                            .isEqualTo(LockingSessions.WAITS);
                    return Optional.of(session);
                }
            }
        }
        return Optional.empty();
    }

    private Set<Integer> transitiveBlockers(int session) throws SQLException {
        Set<Integer> found = new HashSet<>();
        for (Deque<Integer> next = new ArrayDeque<>(List.of(session)); !next.isEmpty(); ) {
            postgres.blockers(next.remove()).stream().filter(found::add).forEach(next::add);
        }
        return found;
    }
}
