package io.lightraft.node.api.state;

import java.util.Optional;

/** Damage that a state machine finds in its own file, without comparing it to another. Thread-safe, and never blocks. */
public interface StateDamage {

    /** For a state machine without a file. */
    StateDamage NONE = new StateDamage() {};

    /** What can be done if the file is damaged. */
    enum Remedy {
        /** Another node can answer the clients, and send a copy. */
        OTHER_NODE,
        /** No node has better data, so this one serves what it still can. */
        NONE
    }

    /** Starts a check of the file in the background. */
    default void check() {}

    /** Describes the damage that the last check of the present file has found. */
    default Optional<String> finding() {
        return Optional.empty();
    }

    /** Whether there was a sign of damage since the last call that only a comparison with other nodes can judge. */
    default boolean takeSuspicion() {
        return false;
    }

    /** Describes the rows that were not as the leader had found them when it wrote them, until they are dismissed. */
    default Optional<String> differingRows() {
        return Optional.empty();
    }

    default void dismissDifferingRows() {}

    default void setRemedy(Remedy remedy) {}
}
