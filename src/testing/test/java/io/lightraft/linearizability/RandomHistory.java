package io.lightraft.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Generates a history of an atomic object. One client at a time takes a step, in an order that a seed decides. */
final class RandomHistory<I, O> {

    /** A client's operation in progress. Once it has an answer it has taken effect, but the client doesn't know yet. */
    private record Running<I, O>(
            long call, I input, @Nullable O answer) {}

    private final History<I, O> history = new History<>();
    private final Random random;
    private final Supplier<I> inputs;
    private final Function<I, O> object;

    /**
     * Creates a generator for one object.
     *
     * @param inputs supplies the clients' requests
     * @param object performs one operation atomically
     */
    RandomHistory(Random random, Supplier<I> inputs, Function<I, O> object) {
        this.random = random;
        this.inputs = inputs;
        this.object = object;
    }

    /**
     * Runs the clients and returns their history.
     *
     * @param lost the probability that a client gives up at a step, whether its operation took effect or not
     */
    List<Operation<I, O>> of(int clients, int operations, double lost) {
        List<@Nullable Running<I, O>> running = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            running.add(null);
        }
        for (int called = 0; called < operations; ) {
            int client = random.nextInt(clients);
            Running<I, O> now = running.get(client);
            if (now == null) {
                I input = inputs.get();
                running.set(client, new Running<>(history.called(client, input), input, null));
                called++;
            } else if (random.nextDouble() < lost) {
                running.set(client, null);
            } else if (now.answer() == null) {
                running.set(client, new Running<>(now.call(), now.input(), object.apply(now.input())));
            } else {
                history.returned(now.call(), now.answer());
                running.set(client, null);
            }
        }
        return history.operations();
    }
}
