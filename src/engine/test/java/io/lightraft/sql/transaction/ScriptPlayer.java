package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.transaction.Model.Exchange;
import io.lightraft.sql.transaction.Script.End;
import io.lightraft.sql.transaction.Script.Event;
import io.lightraft.sql.transaction.Script.Mode;
import io.lightraft.sql.transaction.Script.Send;
import io.lightraft.sql.transaction.Script.Start;
import io.lightraft.sql.transaction.Script.Turn;
import io.lightraft.sql.transaction.Subject.Definition;
import io.lightraft.sql.transaction.Subject.Sql;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Plays a {@link Script} on a leader whose clock stands still, and checks every answer against the {@link Model}. Requests
 * that wake up together race, so their answers must fit the model in some order. It keeps all states that fit so far.
 */
final class ScriptPlayer implements AutoCloseable {

    static final String WAITS = " => waits";

    private record Request(Sql sql, CompletableFuture<String> answer) {}

    private final Script script;
    private final ScriptedLeader leader;
    private final Reference reference;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Integer, Request> unanswered = new LinkedHashMap<>();
    private final Map<Integer, List<Model>> statesWhileWaiting = new HashMap<>();

    private final List<String> history = new ArrayList<>();
    private List<Model> models;
    private long passes;

    ScriptPlayer(Script script, Path file) throws SQLException {
        this.script = script;
        reference =
                new Reference(script.schema().stream().map(Definition::plain).toList());
        models = List.of(Model.of(script, reference));
        leader = new ScriptedLeader(file);
        leader.time.stop();
        script.schema().forEach(definition -> history.add("setup: " + definition.sent()));
        leader.client("BEGIN IMMEDIATE")
                .run(script.schema().stream().map(Definition::sent).toArray(String[]::new))
                .run("COMMIT");
        for (Mode mode : script.sessions()) {
            Client client = new Client(clients.size() % 2 == 0 ? leader.database : leader.follower);
            if (mode == Mode.READ_COMMITTED) {
                client.run("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED");
            }
            clients.add(client.waitAtMost(Duration.ofMinutes(10)));
        }
        history.add("# the sessions' modes, also for auto-commit: " + script.sessions());
    }

    /** What was sent and answered, in the notation of a {@link Schedule}. */
    List<String> history() {
        return history;
    }

    void play() {
        script.turns().forEach(this::take);
        while (!idleTransactions().isEmpty()) {
            send(idleTransactions().get(0), Sql.of("COMMIT"));
        }
        assertThat(unanswered.keySet()).as("sessions that wait for ever").isEmpty();
    }

    private List<Integer> idleTransactions() {
        return IntStream.range(0, clients.size())
                .filter(session ->
                        !unanswered.containsKey(session) && clients.get(session).isInTransaction())
                .boxed()
                .toList();
    }

    private void take(Turn turn) {
        if (turn instanceof Send send && !unanswered.containsKey(send.session())) {
            if (clients.get(send.session()).isInTransaction() || begin(send.session(), send.start())) {
                send(send.session(), send.sql());
            }
        } else if (turn instanceof End end && idleTransactions().contains(end.session())) {
            send(end.session(), Sql.of(end.sql()));
        } else if (turn == Event.NEW_TERM) {
            history.add("leader: .reelect");
            update(Model::allowingConflicts);
            leader.log.beginNextTerm();
            leader.server.endOverdue(Runnable::run);
            leader.settle();
            collect();
        } else if (turn == Event.GROUP_COMMIT && isQuiet()) {
            commitTogether();
        } else if (turn == Event.EMPTY_ENTRY && isQuiet()) {
            history.add("# an empty entry is applied");
            leader.park();
        } else if (turn == Event.EMPTY_ENTRY && script.isFreeOfConflicts()) {
            history.add("leader: .advance 0.1s"); // idle transactions then give up their guards
            leader.advance(Duration.ofMillis(100));
            collect();
        }
    }

    private boolean isQuiet() {
        return unanswered.isEmpty() && !leader.log.isLocked();
    }

    /** Returns false if the BEGIN would have to wait. */
    private boolean begin(int session, Start start) {
        Mode mode = script.sessions().get(session);
        if (start != Start.AUTO_COMMIT && mode == Mode.IMMEDIATE && !isQuiet()) {
            return false;
        }
        if (start == Start.BEGIN_AND_DEFER_FOREIGN_KEYS) {
            prepare(session, "PRAGMA defer_foreign_keys = ON"); // before BEGIN, it is no step of the transaction
        }
        if (start != Start.AUTO_COMMIT) {
            prepare(session, mode.begin);
        }
        update(model -> model.begin(session, start));
        return true;
    }

    private void prepare(int session, String sql) {
        history.add(session + ": " + sql);
        clients.get(session).run(sql);
    }

    private void send(int session, Sql sql) {
        Request request =
                new Request(sql, leader.start(() -> clients.get(session).askBriefly(sql.sent())));
        history.add(session + ": " + sql + (request.answer.isDone() ? " => " + request.answer.join() : WAITS));
        List<Integer> earlier = List.copyOf(unanswered.keySet());
        unanswered.put(session, request);
        collect(earlier);
        if (idleTransactions().contains(session)) {
            sql.next().ifPresent(check -> send(session, check));
        }
    }

    private void commitTogether() {
        history.add("# these commit together: " + idleTransactions());
        leader.log.pauseLocks(true);
        for (int session : idleTransactions()) {
            history.add(session + ": COMMIT");
            unanswered.put(
                    session,
                    new Request(
                            Sql.of("COMMIT"),
                            leader.enqueue(() -> clients.get(session).askBriefly("COMMIT"))));
        }
        leader.log.pauseLocks(false);
        leader.awaitUntil(() -> unanswered.values().stream().allMatch(request -> request.answer.isDone()));
        collect();
    }

    private void collect() {
        collect(List.copyOf(unanswered.keySet()));
    }

    /** @param unreported the sessions whose answers are not in the history yet */
    private void collect(List<Integer> unreported) {
        List<Exchange> answered = new ArrayList<>();
        unanswered.forEach((session, request) -> {
            if (request.answer.isDone()) {
                answered.add(new Exchange(session, request.sql, request.answer.join()));
            }
        });
        answered.stream()
                .filter(exchange -> unreported.contains(exchange.session()))
                .forEach(exchange -> history.add(exchange.session() + ": => " + exchange.answer()));
        if (script.isFreeOfConflicts() && !answered.isEmpty()) {
            assertThat(answered.stream().filter(Exchange::isDeadlock).count())
                    .as("victims of a deadlock, which needs a waiter that survives")
                    .isLessThan(unanswered.size());
        }
        answered.forEach(exchange -> unanswered.remove(exchange.session()));
        boolean isUndisturbed =
                answered.size() == 1 && !unreported.contains(answered.get(0).session());
        answered.replaceAll(exchange -> isUndisturbed ? exchange : unlessOvertaken(exchange));
        check(answered);
        statesWhileWaiting.keySet().retainAll(unanswered.keySet());
        for (int session : unanswered.keySet()) {
            statesWhileWaiting
                    .computeIfAbsent(session, first -> new ArrayList<>())
                    .addAll(models);
        }

        for (Exchange exchange : answered) {
            Client client = clients.get(exchange.session());
            if (exchange.endsTransaction() && client.isInTransaction()) {
                history.add(exchange.session() + ": ROLLBACK");
                leader.start(() -> client.ask("ROLLBACK")).join();
                collect();
            }
        }
    }

    /** A COMMIT between a write and its check changes what its triggers do. The model doesn't follow that. */
    private Exchange unlessOvertaken(Exchange exchange) {
        return exchange.sql().check().isPresent()
                        && !exchange.endsTransaction()
                        && clients.get(exchange.session()).isInTransaction()
                ? new Exchange(exchange.session(), Sql.of("ROLLBACK"), Answer.OK)
                : exchange;
    }

    private void check(List<Exchange> answered) {
        long passesNow = leader.server.rowLocks().passes();
        if (passesNow > passes) {
            passes = passesNow;
            history.add("# a guard or a lock on unknown rows has given way");
            update(Model::allowingConflicts);
        }
        String content = reference.content(leader.client()::askBriefly);
        List<Model> fitting = new ArrayList<>();
        List<AssertionError> mismatches = new ArrayList<>();
        models.forEach(model -> tryEveryOrder(model, answered, content, fitting, mismatches));
        if (fitting.isEmpty()) {
            List<Exchange> late =
                    answered.stream().map(this::unlessAnsweredEarlier).toList();
            models.forEach(model -> tryEveryOrder(model, late, content, fitting, mismatches));
        }
        if (fitting.isEmpty()) {
            mismatches.stream().skip(1).limit(5).forEach(mismatches.get(0)::addSuppressed);
            throw mismatches.get(0);
        }
        models = fitting;
    }

    /** An auto-commit write without effect may have run at any time while it waited, and then waited for the write lock. */
    private Exchange unlessAnsweredEarlier(Exchange exchange) {
        boolean fitsEarlier = statesWhileWaiting.getOrDefault(exchange.session(), List.of()).stream()
                .anyMatch(model -> model.endsWithoutEffect(exchange));
        return fitsEarlier ? new Exchange(exchange.session(), Sql.of("ROLLBACK"), Answer.OK) : exchange;
    }

    private static void tryEveryOrder(
            Model model, List<Exchange> left, String content, List<Model> fitting, List<AssertionError> mismatches) {
        if (left.isEmpty()) {
            try {
                Model last = model.showing(content);
                if (!fitting.contains(last)) {
                    fitting.add(last);
                }
            } catch (AssertionError mismatch) {
                mismatches.add(mismatch);
            }
        }
        for (Exchange next : left) {
            List<Exchange> rest =
                    left.stream().filter(other -> !other.equals(next)).toList();
            try {
                tryEveryOrder(model.after(next), rest, content, fitting, mismatches);
            } catch (AssertionError mismatch) {
                mismatches.add(mismatch);
            }
            try {
                if (!rest
                        .isEmpty()) { // it may have read before their commits, and waited for the write lock after that
                    List<Exchange> withCommit = new ArrayList<>(rest);
                    withCommit.add(new Exchange(next.session(), Sql.of("COMMIT"), Answer.OK));
                    model.beforeCommitOf(next)
                            .ifPresent(ran -> tryEveryOrder(ran, withCommit, content, fitting, mismatches));
                }
            } catch (AssertionError mismatch) {
                mismatches.add(mismatch);
            }
        }
    }

    private void update(UnaryOperator<Model> change) {
        models = models.stream().map(change).toList();
    }

    @Override
    public void close() throws SQLException {
        leader.close();
        reference.close();
    }
}
