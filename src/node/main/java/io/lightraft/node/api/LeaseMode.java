package io.lightraft.node.api;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Which nodes may hold a read lease. It is one setting for the whole cluster. */
public enum LeaseMode {
    /** Every linearizable read asks a majority, so none depends on a clock. */
    NONE(0),
    LEADER(1),
    /** The leader, and the followers and read replicas whose clients read. */
    ALL(2);

    /** The name of the setting. */
    public static final String SETTING = "readLeases";

    private final long number;

    LeaseMode(long number) {
        this.number = number;
    }

    /** The number that stands for this constant in the log and in the database. */
    public long number() {
        return number;
    }

    /** The word that operators use. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant with this number, which the log or the database must have got from {@link #number}. */
    public static LeaseMode of(long number) {
        return Arrays.stream(values())
                .filter(mode -> mode.number == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown value of " + SETTING + ": " + number));
    }

    /**
     * Returns the constant that an operator has named.
     *
     * @throws ReplicaException.Rejected if there is none, with a message for the user
     */
    public static LeaseMode ofLabel(String label) {
        Optional<LeaseMode> named = Arrays.stream(values())
                .filter(mode -> mode.label().equalsIgnoreCase(label))
                .findFirst();
        return named.orElseThrow(() -> new ReplicaException.Rejected(
                SETTING + " must be none, leader or all, but is " + label + ". Nothing was changed."));
    }
}
