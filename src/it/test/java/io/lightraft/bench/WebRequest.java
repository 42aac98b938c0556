package io.lightraft.bench;

import java.sql.SQLException;
import java.util.SplittableRandom;

/** The workloads of {@link ZonesComparison}: what a web application does for one request, on the tables of {@link Shop}. */
enum WebRequest {
    LOOKUP("one lookup, in auto-commit mode"),
    PAGE("ten lookups in a transaction"),
    VIEW("the same, marked read-only"),
    SHOP("nine pages for each purchase"),
    BUY("a page, then two writes"),
    SAVE("one INSERT");

    private static final int ARTICLES_ON_PAGE = 8;

    final String description;

    WebRequest(String description) {
        this.description = description;
    }

    static void createTables(AppSession db) throws SQLException {
        Shop.create(db);
        db.update("CREATE INDEX invoice_customer ON invoice(customer, id)");
        db.update("INSERT INTO invoice(customer, size) SELECT id, 0 FROM customer WHERE id % 10 = 0");
        db.update("ANALYZE");
    }

    void run(AppSession db, long seed) throws SQLException {
        switch (this) {
            case LOOKUP -> db.transact(WebRequest::lookUp, seed);
            case PAGE -> db.transact(WebRequest::showPage, seed);
            case VIEW -> db.transactReadOnly(WebRequest::showPage, seed);
            case SHOP -> db.transact(seed % 10 == 0 ? WebRequest::buy : WebRequest::showPage, seed);
            case BUY -> db.transact(WebRequest::buy, seed);
            case SAVE -> db.transact(Shop::save, seed);
        }
    }

    private static void lookUp(AppSession db, SplittableRandom random) throws SQLException {
        db.useAutoCommit();
        showArticle(db, random);
    }

    private static void showArticle(AppSession db, SplittableRandom random) throws SQLException {
        db.select("SELECT cents FROM article WHERE id = ?", random.nextInt(Shop.ARTICLES));
    }

    /** Returns the customer whose page it was. */
    private static int showPage(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(Shop.CUSTOMERS);
        db.select("SELECT credit FROM customer WHERE id = ?", customer);
        db.select("SELECT id FROM invoice WHERE customer = ? ORDER BY id DESC LIMIT 1", customer);
        for (int i = 0; i < ARTICLES_ON_PAGE; i++) {
            showArticle(db, random);
        }
        return customer;
    }

    /** Writes two of the three tables that a page reads. */
    private static void buy(AppSession db, SplittableRandom random) throws SQLException {
        int customer = showPage(db, random);
        db.update("INSERT INTO invoice(customer, size) VALUES(?, 1)", customer);
        db.update("UPDATE customer SET credit = credit - 199 WHERE id = ?", customer);
    }
}
