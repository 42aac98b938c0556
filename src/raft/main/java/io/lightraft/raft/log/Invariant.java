package io.lightraft.raft.log;

/** Checks invariants, also in production: a core that violates the algorithm must stop. */
public final class Invariant {

    private Invariant() {}

    /**
     * Checks that a condition holds.
     *
     * @throws InvariantViolation if it does not; the parts of {@code message} are joined
     */
    public static void check(boolean holds, Object... message) {
        if (!holds) {
            throw new InvariantViolation(message);
        }
    }
}
