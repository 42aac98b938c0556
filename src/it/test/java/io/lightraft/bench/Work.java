package io.lightraft.bench;

/** The kinds of request that clients send to a cluster. */
enum Work {
    WRITES,
    HTTP_WRITES,
    READS,
    HTTP_READS
}
