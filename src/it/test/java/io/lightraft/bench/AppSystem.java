package io.lightraft.bench;

import java.util.Map;
import java.util.concurrent.Callable;

/** The systems that {@link TransactionBenchmark} compares. */
enum AppSystem {
    READ_COMMITTED("`isolation=read-committed`", () -> JdbcCluster.lightraft("isolation=read-committed")),
    CONCURRENT("`begin=concurrent`", () -> JdbcCluster.lightraft("begin=concurrent")),
    DEFAULT("default mode", () -> JdbcCluster.lightraft("begin=auto")),
    STARTER("starter, `isolation=read-committed`", () -> new StarterCluster(Map.of("isolation", "read-committed"))),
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
