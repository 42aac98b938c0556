package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.report.TransactionReport.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Sessions on a scripted leader whose clock stands still. Every other one is on a follower. */
final class LightraftSessions implements LockingSessions {

    private static final Map<String, String> SQL_STATES = Map.of(
            "LOCK_NOT_AVAILABLE",
            "55P03",
            "DEADLOCK",
            "40P01",
            "SQLITE_CONSTRAINT_UNIQUE",
            "23505",
            "SQLITE_CONSTRAINT_PRIMARYKEY",
            "23505",
            "SQLITE_CONSTRAINT_FOREIGNKEY",
            "23503");

    private final ScriptedLeader leader;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Integer, CompletableFuture<String>> answers = new HashMap<>();

    LightraftSessions(Path file, int sessions) {
        leader = new ScriptedLeader(file);
        leader.time.stop();
        for (int i = 0; i < sessions; i++) {
            Client client =
                    new Client(i % 2 == 0 ? leader.database : leader.follower).waitAtMost(Duration.ofMinutes(10));
            String name = Integer.toString(i);
            client.session.usedBy(() -> name);
            clients.add(client.run("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED"));
        }
    }

    @Override
    public void send(int session, String sql) {
        answers.put(session, leader.start(() -> clients.get(session).askBriefly(sql)));
    }

    @Override
    public String answer(int session) {
        String answer = answers.get(session).getNow(WAITS);
        if (answer.startsWith(Answer.FAILED)) {
            return SQL_STATES.getOrDefault(answer.split(" ")[1], answer);
        }
        return answer.equals(Answer.OK) ? "changed 0" : answer;
    }

    /** Takes them from the operators' report. */
    @Override
    public Set<Integer> blockers(int session) {
        List<Transaction> open = leader.server.report().open();
        List<UUID> ids = open.stream()
                .filter(one -> Integer.parseInt(one.client()) == session && one.waitsFor() != null)
                .flatMap(one -> one.waitsFor().blockers().stream())
                .toList();
        return open.stream()
                .filter(one -> ids.contains(one.id()))
                .map(one -> Integer.parseInt(one.client()))
                .collect(Collectors.toSet());
    }

    @Override
    public void abort(int session) {
        clients.get(session).session.cancel();
        leader.settle();
        send(session, "ROLLBACK");
    }

    int locksHeld() {
        return leader.server.rowLocks().size();
    }

    @Override
    public void close() {
        leader.close();
    }
}
