package io.lightraft.bench;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The workloads of {@link PostgresComparison}. */
enum AppWorkload {
    SAVE("one INSERT with a generated key", Shop::save, "SELECT count(*) FROM visit"),
    EDIT("read a row, update it", Shop::edit, "SELECT sum(version) FROM customer"),
    ORDER("11 statements", (db, random) -> Shop.order(db, random, 3), "SELECT count(*) FROM invoice"),
    LONG("47 statements", (db, random) -> Shop.order(db, random, 15), "SELECT count(*) FROM invoice"),
    TPCB("all add to ten rows", Shop::deposit, "SELECT count(*) FROM deposit"),
    HOT("all read and update one row", (db, random) -> Shop.issueTicket(db), "SELECT issued FROM ticket"),
    SLOW("1 % wait 200 ms after a write", Shop::checkOut, "SELECT sum(version) FROM customer"),
    FIND("one read", Shop::find, null),
    LOCK("`FOR UPDATE` on a row that nobody else wants", Forum::lockCustomer, "SELECT sum(version) FROM customer"),
    UPSERT("an upsert and an UPDATE", Forum::countSearch, "SELECT sum(times) FROM search"),
    ROWS("a parent, and three children in one INSERT", Forum::mentionInOneInsert, "SELECT count(*) FROM message"),
    BATCH("the same by `executeBatch`", Forum::mentionInBatch, "SELECT count(*) FROM message"),
    MIXED(
            "INSERTs, half of them in auto-commit mode",
            Forum::postWithOrWithoutTransaction,
            "SELECT count(*) FROM message"),
    POPULAR("read one of 100 rows, add to it", Forum::like, "SELECT sum(likes) FROM topic"),
    POST("insert a row, list the newest", Forum::postAndList, "SELECT count(*) FROM message"),
    TRANSFER("lock and update two of 100 rows", Forum::transferCoin, null),
    QUEUE("jobs of 20 ms with `SKIP LOCKED`", Forum::sendMail, null),
    EDIT_LOCK("edits beside a slow `FOR UPDATE`", Forum::lockCustomer),
    EDIT_UPSERT("edits beside a slow upsert", Forum::countSearch),
    EDIT_ROWS("edits beside a slow INSERT of three rows", Forum::mentionInOneInsert),
    EDIT_REPORT("edits beside a slow report that writes", Forum::postStatistics),
    TPCC("TPC-C's mix, with `FOR UPDATE`", Warehouses::mix, null);

    private static final Duration NEIGHBOUR_PAUSE = Duration.ofMillis(100);

    final String description;
    private final AppSession.Body body;

    /** A query whose result each commit raises by one, if there is such a query. */
    final @Nullable String commitCount;

    /** What one of the threads runs instead, with a pause before each COMMIT. */
    private final AppSession.@Nullable Body slowNeighbour;

    AppWorkload(String description, AppSession.Body slowNeighbour) {
        this.description = description;
        this.body = Shop::edit;
        this.commitCount = null;
        this.slowNeighbour = slowNeighbour;
    }

    AppWorkload(String description, AppSession.Body body, @Nullable String commitCount) {
        this.description = description;
        this.body = body;
        this.commitCount = commitCount;
        this.slowNeighbour = null;
    }

    AppSession.Body bodyOf(int thread) {
        if (slowNeighbour == null || thread > 0) {
            return body;
        }
        return (db, random) -> {
            slowNeighbour.run(db, random);
            LockSupport.parkNanos(NEIGHBOUR_PAUSE.toNanos());
        };
    }
}
