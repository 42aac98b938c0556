package io.lightraft.bench;

/** The kinds of work that clients give a cluster, with their names in the table. */
enum Work {
    WRITES("writes/s"),
    HUNDRED_ROWS("transactions/s of 100 rows"),
    FIVE_STATEMENTS("transactions/s from BEGIN to COMMIT, with 5 INSERTs"),
    LINEARIZABLE_READS("linearizable reads/s"),
    LOCAL_READS("reads/s with level none"),
    WEAK_READS("reads/s with level weak"),
    STRONG_READS("reads/s with level strong"),
    NC_LINES("writes/s by nc, line by line"),
    NC_PIPED("scripts/s by nc, with 1,000 writes");

    final String title;

    Work(String title) {
        this.title = title;
    }
}
