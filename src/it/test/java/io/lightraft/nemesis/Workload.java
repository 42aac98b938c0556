package io.lightraft.nemesis;

import io.lightraft.linearizability.Checker;
import io.lightraft.linearizability.History;
import io.lightraft.linearizability.Model;
import io.lightraft.linearizability.Operation;
import io.lightraft.linearizability.PerKeyModel.KeyedInput;
import io.lightraft.linearizability.Result;
import io.lightraft.linearizability.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Objects in tables that clients write and read, and the history of what the clients saw. Time is divided into epochs
 * of a few seconds, each with its own objects. This keeps each object's history short, however long the run is.
 */
abstract class Workload<S, I, O> {

    private final String name;
    private final Model<S, KeyedInput<I>, O> model;
    private final History<KeyedInput<I>, O> history = new History<>();
    private final Map<Sql.Fate, Integer> fates = new ConcurrentHashMap<>();
    private final Map<String, Integer> failedReads = new ConcurrentHashMap<>();

    Workload(String name, Model<S, I, O> each) {
        this.name = name;
        this.model = each.perKey();
    }

    /** Returns the statements to run before the clients start. */
    abstract List<String> schema(int epochs);

    /** Runs one operation of one client, and returns whether it was answered. */
    abstract boolean step(int client, Sql sql, int epoch, Random random);

    /** Reads all objects of an epoch, in one statement. */
    abstract boolean readAll(int client, Sql sql, int epoch);

    /**
     * @param answer converts a DONE or FAILED reply to the model's output
     */
    final boolean record(int client, String key, I input, Supplier<Sql.Reply> call, Function<Sql.Reply, O> answer) {
        long id = history.called(client, new KeyedInput<>(key, input));
        Sql.Reply reply = call.get();
        fates.merge(reply.fate(), 1, Integer::sum);
        switch (reply.fate()) {
            case DONE, FAILED -> history.returned(id, answer.apply(reply));
            case REFUSED -> history.neverHappened(id);
            case UNKNOWN -> {
                // The operation stays open, so it may take effect at any time, or never.
            }
        }
        return reply.fate() == Sql.Fate.DONE || reply.fate() == Sql.Fate.FAILED;
    }

    /** Records one read that sees several objects at the same moment. */
    final boolean recordAll(
            int client,
            List<KeyedInput<I>> inputs,
            Supplier<Sql.Reply> call,
            Function<Sql.Reply, Map<String, O>> answers) {
        List<Long> ids =
                inputs.stream().map(input -> history.called(client, input)).toList();
        Sql.Reply reply = call.get();
        boolean done = reply.fate() == Sql.Fate.DONE;
        Map<String, O> byKey = done ? answers.apply(reply) : Map.of();
        for (int i = 0; i < ids.size(); i++) {
            if (done) {
                history.returned(ids.get(i), byKey.get(inputs.get(i).key()));
            } else {
                history.neverHappened(ids.get(i));
            }
        }
        return done;
    }

    /** Runs a read. A failed read has observed nothing, whatever the reason. */
    final Sql.Reply read(Sql sql, String query) {
        Sql.Reply reply = sql.read(query);
        if (reply.fate() != Sql.Fate.FAILED) {
            return reply;
        }
        failedReads.merge(reply.text(), 1, Integer::sum);
        return Sql.Reply.without(Sql.Fate.REFUSED, reply.text());
    }

    /** Returns the error messages of failed reads, and how often each occurred. */
    final Map<String, Integer> failedReads() {
        return failedReads;
    }

    /** Checks the reply to a write whose SQL can't fail, and returns it. */
    static Sql.Reply sound(Sql.Reply reply) {
        if (reply.fate() == Sql.Fate.FAILED) {
            throw new IllegalStateException("a statement that can't fail failed: " + reply.text());
        }
        return reply;
    }

    static String key(int epoch, int object) {
        return epoch + "/" + object;
    }

    final String name() {
        return name;
    }

    /** How many operations had which fate. */
    final Map<Sql.Fate, Integer> fates() {
        return new TreeMap<>(fates);
    }

    final List<Operation<KeyedInput<I>, O>> operations() {
        return history.operations();
    }

    final Result<?, ?, ?> check() {
        return new Checker().check(model, operations());
    }

    /** The operations on the object that decided the verdict, one per line. */
    final String historyOf(Object partition) {
        return operations().stream()
                .filter(operation -> model.partition(operation.input()).equals(partition))
                .map(Operation::toString)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns why the history is wrong, or an empty string if it is right or too hard to check. */
    final String violation(Result<?, ?, ?> result) {
        return result.verdict() == Verdict.NOT_LINEARIZABLE ? name + ": " + result.describe() : "";
    }
}
