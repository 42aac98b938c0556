package io.lightraft.linearizability;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A model of accounts with transfers between them and reads of all balances at once. No account goes below zero: a
 * transfer without enough money is refused and changes nothing.
 *
 * @param opening the initial balance of each account
 */
public record BankModel(Map<String, Long> opening)
        implements Model<BankModel.Balances, BankModel.Input, BankModel.Output> {

    public sealed interface Input {}

    /** Reads all accounts. The answer is {@link Balances}. */
    public record Read() implements Input {}

    /** Moves money between two accounts. The answer is a {@link TransferResult}. */
    public record Transfer(String from, String to, long amount) implements Input {}

    /**
     * Reads all accounts, then transfers the amount if there is enough money. The answer is the {@link Balances} before
     * the transfer.
     */
    public record LookAndTransfer(String from, String to, long amount) implements Input {}

    public sealed interface Output {}

    /** The balances of all accounts at one moment. This is also the model's state. */
    public record Balances(Map<String, Long> byAccount) implements Output {

        public Balances {
            byAccount = Collections.unmodifiableMap(new TreeMap<>(byAccount));
        }

        /** Hashes the balances in order. A map's own hash adds up its entries, so a transfer would hardly change it. */
        @Override
        public int hashCode() {
            int hash = 0;
            for (long balance : byAccount.values()) {
                hash = hash * 0x9E3779B1 + Long.hashCode(balance);
            }
            return hash;
        }

        @Override
        public String toString() {
            return byAccount.toString();
        }
    }

    /**
     * The answer to a transfer.
     *
     * @param done false if the transfer was refused for lack of money
     */
    public record TransferResult(boolean done) implements Output {}

    @Override
    public Balances initial() {
        return new Balances(opening);
    }

    @Override
    public Optional<Balances> step(Balances state, Input input, @Nullable Output output) {
        if (input instanceof Transfer transfer) {
            return after(output, new TransferResult(enough(state, transfer)), () -> moved(state, transfer));
        }
        if (input instanceof LookAndTransfer look) {
            return after(output, state, () -> moved(state, new Transfer(look.from(), look.to(), look.amount())));
        }
        return after(output, state, () -> state);
    }

    @Override
    public boolean readOnly(Input input, @Nullable Output output) {
        return input instanceof Read || new TransferResult(false).equals(output);
    }

    private static boolean enough(Balances state, Transfer transfer) {
        return state.byAccount().getOrDefault(transfer.from(), 0L) >= transfer.amount();
    }

    private static Balances moved(Balances state, Transfer transfer) {
        if (!enough(state, transfer)) {
            return state;
        }
        Map<String, Long> balances = new TreeMap<>(state.byAccount());
        balances.merge(transfer.from(), -transfer.amount(), Long::sum);
        balances.merge(transfer.to(), transfer.amount(), Long::sum);
        return new Balances(balances);
    }

    private static Optional<Balances> after(@Nullable Output seen, Output right, Supplier<Balances> next) {
        return seen == null || seen.equals(right) ? Optional.of(next.get()) : Optional.empty();
    }
}
