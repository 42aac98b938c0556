package io.lightraft.cluster;

/** The outcome of a write, as it was reported to the client. */
enum Outcome {
    DONE,
    NOT_DONE,
    UNKNOWN
}
