package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.transaction.Model.Exchange;
import io.lightraft.sql.transaction.Reference.RowId;
import io.lightraft.sql.transaction.Script.End;
import io.lightraft.sql.transaction.Script.Event;
import io.lightraft.sql.transaction.Script.Mode;
import io.lightraft.sql.transaction.Script.Send;
import io.lightraft.sql.transaction.Script.Start;
import io.lightraft.sql.transaction.Script.Turn;
import io.lightraft.sql.transaction.Subject.Definition;
import io.lightraft.sql.transaction.Subject.Sql;
import io.lightraft.sql.transaction.report.TransactionReport;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Plays a {@link Script} under a {@link Scheduler}, and checks each answer against the {@link Model} as it comes. */
final class ScriptPlayer implements AutoCloseable {

    static final String WAITS = " => waits";

    private record Request(Sql sql, CompletableFuture<String> answer) {}

    /** An auto-commit statement that has run on that state, and waits for its commit. */
    private record Run(UUID transaction, Model state) {}

    private final Script script;
    private final ScriptedLeader leader;
    private final Scheduler scheduler;
    private final Reference reference;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Integer, Request> unanswered = new LinkedHashMap<>();
    private final Map<Integer, Run> uncommitted = new HashMap<>();

    private final List<String> history = new ArrayList<>();
    private Model model;
    private long passes;

    /** The state at the last comparison of all tables. */
    private int comparedEntries;

    private Map<RowId, String> comparedRows = Map.of();

    ScriptPlayer(Script script, Path file) throws SQLException {
        this.script = script;
        reference =
                new Reference(script.schema().stream().map(Definition::plain).toList());
        model = Model.of(script, reference);
        leader = new ScriptedLeader(file);
        script.schema().forEach(definition -> history.add("setup: " + definition.sent()));
        leader.client("BEGIN IMMEDIATE")
                .run(script.schema().stream().map(Definition::sent).toArray(String[]::new))
                .run("COMMIT");
        for (Mode mode : script.sessions()) {
            Client client = new Client(clients.size() % 2 == 0 ? leader.database : leader.follower);
            String name = nameOf(clients.size());
            client.session.usedBy(() -> name);
            if (mode == Mode.READ_COMMITTED) {
                client.run("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED");
            }
            clients.add(client.waitAtMost(Duration.ofMinutes(10)));
        }
        history.add("# the sessions' modes, also for auto-commit: " + script.sessions());
        scheduler = new Scheduler(leader, script.seed());
    }

    private static String nameOf(int session) {
        return Integer.toString(session);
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
        assertThat(leader.client().askBriefly("PRAGMA integrity_check")).isEqualTo("['ok']");
        assertThat(leader.client().askBriefly("PRAGMA foreign_key_check")).isEqualTo("[]");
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
            model = model.allowingConflicts();
            leader.log.beginNextTerm();
            scheduler.endOverdue();
            settle();
        } else if (turn == Event.GROUP_COMMIT && isQuiet()) {
            commitTogether();
        } else if (turn == Event.EMPTY_ENTRY && isQuiet()) {
            history.add("# an empty entry is applied");
            leader.log.propose(CommandCodec.encode(Command.Write.EMPTY), Duration.ZERO);
            settle();
        } else if (turn == Event.EMPTY_ENTRY && script.isFreeOfConflicts()) {
            history.add("leader: .advance 0.1s"); // soft locks of idle transactions then give way
            leader.time.advance(Duration.ofMillis(100));
            scheduler.endOverdue();
            settle();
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
        model = model.begin(session, start);
        return true;
    }

    /** Runs a statement that the model doesn't know, and that waits for nobody. */
    private void prepare(int session, String sql) {
        history.add(session + ": " + sql);
        CompletableFuture<Client> done =
                scheduler.start(nameOf(session), () -> clients.get(session).run(sql));
        while (!done.isDone()) {
            assertThat(scheduler.step()).as("%s waits for nobody", sql).isTrue();
        }
        done.join();
    }

    private void send(int session, Sql sql) {
        start(session, sql);
        settle();
    }

    private void start(int session, Sql sql) {
        history.add(session + ": " + sql + WAITS);
        unanswered.put(
                session,
                new Request(
                        sql,
                        scheduler.start(
                                nameOf(session), () -> clients.get(session).askBriefly(sql.sent()))));
    }

    private void commitTogether() {
        history.add("# these commit together: " + idleTransactions());
        idleTransactions().forEach(session -> start(session, Sql.of("COMMIT")));
        settle();
    }

    /** Lets the requests run until each is answered, or waits for a client that is doing nothing. */
    private void settle() {
        int requests = unanswered.size();
        int victims = 0;
        do {
            notePasses();
            for (Optional<Exchange> next = nextAnswer(); next.isPresent(); next = nextAnswer()) {
                victims += next.get().isDeadlock() ? 1 : 0;
                accept(next.get());
            }
            List.copyOf(unanswered.keySet()).forEach(this::noteRun);
        } while (scheduler.step());
        compareContent();
        if (script.isFreeOfConflicts() && victims > 0) {
            assertThat(victims)
                    .as("victims of a deadlock, which needs a waiter that survives")
                    .isLessThan(requests);
        }
    }

    private void notePasses() {
        long passesNow = leader.server.rowLocks().passes();
        if (passesNow > passes) {
            passes = passesNow;
            history.add("# a soft lock has given way");
            model = model.allowingConflicts();
        }
    }

    private Optional<Exchange> nextAnswer() {
        return unanswered.entrySet().stream()
                .filter(request -> request.getValue().answer.isDone())
                .findFirst()
                .map(request -> new Exchange(
                        request.getKey(),
                        request.getValue().sql,
                        request.getValue().answer.join()));
    }

    /** Others may commit between an auto-commit statement and its own commit. A retry is another transaction. */
    private void noteRun(int session) {
        if (!model.isAutoCommitWithRowLocks(session)) {
            return;
        }
        Optional<TransactionReport.Transaction> open = scheduler.transactionOf(nameOf(session));
        Run known = uncommitted.get(session);
        if (known != null
                && open.filter(one -> !one.id().equals(known.transaction)).isPresent()) {
            uncommitted.remove(session);
        }
        open.filter(one -> one.state() == TransactionReport.State.COMMITTING)
                .ifPresent(one -> uncommitted.putIfAbsent(session, new Run(one.id(), model)));
    }

    private void accept(Exchange exchange) {
        int session = exchange.session();
        unanswered.remove(session);
        noteAnswer(exchange);
        Run run = uncommitted.remove(session);
        model = run == null ? model.after(exchange) : model.afterRunOn(run.state, exchange);
        if (!scheduler.isAnswerDue()) {
            compareContent();
        }
        if (clients.get(session).isInTransaction() && exchange.endsTransaction()) {
            prepare(session, "ROLLBACK");
        }
    }

    private void noteAnswer(Exchange exchange) {
        int last = history.size() - 1;
        String request = exchange.session() + ": " + exchange.sql();
        if (history.get(last).equals(request + WAITS)) {
            history.set(last, request + " => " + exchange.answer());
        } else {
            history.add(exchange.session() + ": => " + exchange.answer());
        }
    }

    private void compareContent() {
        if (comparedEntries != leader.log.appliedCount() || !comparedRows.equals(model.committed())) {
            model = model.showing(reference.content(leader.client()::askBriefly));
            comparedEntries = leader.log.appliedCount();
            comparedRows = model.committed();
        }
    }

    @Override
    public void close() throws SQLException {
        scheduler.close();
        leader.close();
        reference.close();
    }
}
