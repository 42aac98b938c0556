package io.lightraft.linearizability;

/** The checker's verdict on a history. */
public enum Verdict {
    /** There is an order of the operations that explains every answer. */
    OK,
    /** No order explains every answer: each was tried, or is worse than one that was. */
    NOT_LINEARIZABLE,
    /** The checker reached its bound before it found an order. */
    GAVE_UP
}
