package io.lightraft.sql.transaction;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Plays several clients on a leader in a random order, and keeps what each was answered. */
final class Interleaving {

    private static final int MAX_OPEN = 6;
    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final List<String> BEGINS = List.of(
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            CONCURRENT,
            "BEGIN",
            "BEGIN",
            "BEGIN IMMEDIATE",
            "BEGIN READONLY");

    /** A statement that ran, and its answer. */
    record Exchange(Statement statement, String answer) {

        boolean isRead() {
            return statement.sql().startsWith("SELECT");
        }
    }

    /** A transaction, or a single write outside of one. */
    static final class Observed {
        final Client client;
        final String begin;
        final List<Exchange> exchanges = new ArrayList<>();

        /** How many entries were applied when it began, and how many were appended when it ended. */
        final int from;

        int to;

        /** The answer to its COMMIT; empty if it sent none. */
        CompletableFuture<String> commit = CompletableFuture.completedFuture("");

        Observed(Client client, String begin, int from) {
            this.client = client;
            this.begin = begin;
            this.from = from;
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(begin + " after " + from + " entries");
            exchanges.forEach(one ->
                    text.append("\n  " + one.statement.sql() + " " + one.statement.positional() + " -- " + one.answer));
            return text + "\n  COMMIT -- " + commit.join();
        }
    }

    private final ScriptedLeader leader;
    private final Workload workload;
    private final Random random;
    private final List<Observed> all = new ArrayList<>();
    private final List<Observed> open = new CopyOnWriteArrayList<>();
    private int waits;

    Interleaving(ScriptedLeader leader, Workload workload, Random random) {
        this.leader = leader;
        this.workload = workload;
        this.random = random;
    }

    List<Observed> play(int turns) {
        for (int turn = 0; turn < turns; turn++) {
            int roll = random.nextInt(100);
            if (open.isEmpty() || roll < 40 && open.size() < MAX_OPEN) {
                begin();
            } else if (roll < 88) {
                continueUntilUnlocked(open.get(random.nextInt(open.size())));
            } else if (roll < 92) {
                writeAlone();
            } else if (roll < 95) {
                finishCommits();
            } else {
                commitSome(1 + random.nextInt(open.size()));
            }
        }
        commitSome(open.size());
        finishCommits();
        return all;
    }

    private void begin() {
        String begin = BEGINS.get(random.nextInt(BEGINS.size()));
        Observed begun = new Observed(leader.client(), begin, leader.log.appliedCount());
        begun.client.run(begin);
        all.add(begun);
        open.add(begun);
        continueUntilUnlocked(begun);
    }

    /** Runs a statement. If it takes the lock, others run into that, and one of them may hold it next. */
    private void continueUntilUnlocked(Observed transaction) {
        step(transaction);
        for (Optional<Observed> holder = holder(); holder.isPresent(); holder = holder()) {
            playHolder(holder.get());
        }
    }

    private Optional<Observed> holder() {
        return open.stream().filter(one -> one.client.holdsLock()).findAny();
    }

    /** Only one request waits at a time, as several would race when the lock is released, and no seed could repeat that. */
    private void playHolder(Observed holder) {
        CompletableFuture<String> waiter = CompletableFuture.completedFuture("");
        while (holder.client.holdsLock()) {
            if (waiter.isDone() && random.nextInt(4) == 0) {
                waiter.join();
                waiter = sendAgainst(holder);
                waits += waiter.isDone() ? 0 : 1;
            }
            switch (random.nextInt(6)) {
                case 0, 1 -> holder.client.ask("SET TRANSACTION CONCURRENT");
                case 2 -> commit(holder);
                default -> step(holder);
            }
        }
        waiter.join();
    }

    /** Sends another transaction's statement or COMMIT, or a single write. */
    private CompletableFuture<String> sendAgainst(Observed holder) {
        finishCommits();
        Observed other = open.get(random.nextInt(open.size()));
        return leader.start(() -> {
            if (other == holder) {
                writeAlone();
            } else if (random.nextInt(5) == 0) {
                commit(other);
            } else {
                step(other);
            }
            return "";
        });
    }

    private void commit(Observed transaction) {
        transaction.commit = CompletableFuture.completedFuture(transaction.client.commit());
        ended(transaction);
    }

    /** How many requests had to wait for the lock's holder. */
    int waits() {
        return waits;
    }

    private void step(Observed transaction) {
        int roll = random.nextInt(100);
        if (roll < 30 || transaction.begin.endsWith("READONLY")) {
            ask(transaction, workload.read(), "");
        } else if (roll < 33) {
            ask(transaction, workload.read(), " FOR UPDATE");
        } else if (roll < 41) {
            ask(transaction, workload.savepoint(), "");
        } else if (roll < 43) {
            transaction.client.run("ROLLBACK");
            ended(transaction);
        } else {
            ask(transaction, workload.write(), "");
        }
    }

    private void ask(Observed transaction, Statement statement, String suffix) {
        String answer = transaction.client.ask(
                new Statement(statement.sql() + suffix, statement.positional(), statement.named()));
        if (answer.contains("transaction was rolled back")) {
            transaction.client.ask("ROLLBACK");
            ended(transaction);
        } else if (answer.startsWith(Answer.FAILED + SqlErrors.NOT_DONE)) {
            throw new AssertionError(statement + " was not run: " + answer);
        } else if (!answer.startsWith(Answer.CONFLICT)) { // with a stale snapshot it goes on, and only reads
            transaction.exchanges.add(new Exchange(statement, answer));
        }
    }

    private void ended(Observed transaction) {
        transaction.to = leader.log.entries().size();
        open.remove(transaction);
    }

    private void writeAlone() {
        Client client = leader.client();
        Statement write = workload.write();
        String answer = client.ask(write);
        Observed alone = new Observed(client, "", leader.log.entries().size() - 1);
        alone.exchanges.add(new Exchange(write, answer));
        alone.to = alone.from + 1;
        all.add(alone);
    }

    /** Their entries stay unapplied for some turns, in which others still see the state before them. */
    private void commitSome(int count) {
        finishCommits();
        Collections.shuffle(open, random);
        List<Observed> members = List.copyOf(open.subList(0, count));
        List<CompletableFuture<String>> answers = leader.startCommits(
                members.stream().map(member -> member.client).toList());
        for (int i = 0; i < count; i++) {
            members.get(i).commit = answers.get(i);
            ended(members.get(i));
        }
    }

    private void finishCommits() {
        leader.log.pauseApplying(false);
        all.forEach(transaction -> transaction.commit.join());
    }
}
