package io.lightraft.bench;

import org.jspecify.annotations.Nullable;

/** The workloads of {@link TransactionBenchmark}. */
enum AppWorkload {
    SAVE("one INSERT with a generated key", Shop::save, "SELECT count(*) FROM visit"),
    EDIT("read a row, update it", Shop::edit, "SELECT sum(version) FROM customer"),
    ORDER("11 statements", (db, random) -> Shop.order(db, random, 3), "SELECT count(*) FROM invoice"),
    LONG("47 statements", (db, random) -> Shop.order(db, random, 15), "SELECT count(*) FROM invoice"),
    TPCB("all add to ten rows", Shop::deposit, "SELECT count(*) FROM deposit"),
    HOT("all read and update one row", (db, random) -> Shop.issueTicket(db), "SELECT issued FROM ticket"),
    SLOW("1 % wait 200 ms after a write", Shop::checkOut, "SELECT sum(version) FROM customer"),
    FIND("one read", Shop::find, null),
    TPCC("a mix like TPC-C; 8 terminals, no pause", Warehouses::mix, null);

    final String description;
    final AppSession.Body body;

    /** A query whose result each commit raises by one, if there is such a query. */
    final @Nullable String commitCount;

    AppWorkload(String description, AppSession.Body body, @Nullable String commitCount) {
        this.description = description;
        this.body = body;
        this.commitCount = commitCount;
    }
}
