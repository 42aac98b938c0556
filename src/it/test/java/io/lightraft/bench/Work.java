package io.lightraft.bench;

/** The kinds of work that clients give a cluster, with their names in the table. */
enum Work {
    WRITES("writes/s"),
    HTTP_WRITES("writes/s" + Work.BY_HTTP),
    HUNDRED_ROWS("transactions/s of 100 rows"),
    LINEARIZABLE_READS("linearizable reads/s"),
    HTTP_READS("linearizable reads/s" + Work.BY_HTTP),
    LOCAL_READS("reads/s with level none"),
    NC_LINES("writes/s by nc");

    static final String BY_HTTP = " by HTTP";

    final String title;

    Work(String title) {
        this.title = title;
    }
}
