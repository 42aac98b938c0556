package io.lightraft.bench;

import java.util.concurrent.Callable;

/** The systems that {@link TransactionBenchmark} compares. */
enum AppSystem {
    CONCURRENT("`begin=concurrent`", () -> JdbcCluster.lightraft("concurrent")),
    DEFAULT("default mode", () -> JdbcCluster.lightraft("auto")),
    STARTER("starter, `begin=concurrent`", () -> new StarterCluster("concurrent")),
    STARTER_DEFAULT("starter, default mode", () -> new StarterCluster("auto")),
    POSTGRES("PostgreSQL", () -> new PostgresCluster("read committed")),
    POSTGRES_SERIALIZABLE("PostgreSQL, SERIALIZABLE", () -> new PostgresCluster("serializable"));

    final String title;
    final Callable<JdbcCluster> start;

    AppSystem(String title, Callable<JdbcCluster> start) {
        this.title = title;
        this.start = start;
    }

    boolean isPostgres() {
        return this == POSTGRES || this == POSTGRES_SERIALIZABLE;
    }
}
