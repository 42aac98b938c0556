package io.lightraft.bench;

import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The tables and transactions of a small application, as Spring Data and Hibernate would send them. */
final class Shop {

    static final int CUSTOMERS = 100_000;
    static final int ARTICLES = 10_000;
    private static final int TILLS = 100;
    private static final int STORES = 10;
    private static final long REMOTE_CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String LOG_VISIT = "INSERT INTO visit(customer, page) VALUES(?, ?)";

    private Shop() {}

    static void create(AppSession db) throws SQLException {
        db.update("CREATE TABLE customer(id INTEGER PRIMARY KEY, credit BIGINT DEFAULT 0, version BIGINT DEFAULT 0,"
                + " nickname TEXT)");
        db.update("CREATE TABLE article(id INTEGER PRIMARY KEY, cents BIGINT DEFAULT 199, sales BIGINT DEFAULT 0)");
        db.update("CREATE TABLE till(id INTEGER PRIMARY KEY, cash BIGINT DEFAULT 0)");
        db.update("CREATE TABLE store(id INTEGER PRIMARY KEY, cash BIGINT DEFAULT 0)");
        db.update("CREATE TABLE ticket(id INTEGER PRIMARY KEY, issued BIGINT DEFAULT 0)");
        db.update("CREATE TABLE deposit(customer BIGINT, cents BIGINT, made TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
        db.update("CREATE TABLE visit(id BIGSERIAL PRIMARY KEY, customer BIGINT, page TEXT)");
        db.update(
                "CREATE TABLE invoice(id BIGSERIAL PRIMARY KEY, customer BIGINT REFERENCES customer(id), size BIGINT)");
        db.update("CREATE TABLE invoice_line(id BIGSERIAL PRIMARY KEY, invoice BIGINT REFERENCES invoice(id),"
                + " article BIGINT REFERENCES article(id), cents BIGINT)");
        db.fill("customer", CUSTOMERS);
        db.fill("article", ARTICLES);
        db.fill("till", TILLS);
        db.fill("store", STORES);
        db.fill("ticket", 1);
    }

    /** Adds earlier invoices of three lines each, and tables that refer to the shop's. Each of those is written once. */
    static void grow(AppSession db, int tables, int invoices) throws SQLException {
        db.update("WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < " + invoices
                + ") INSERT INTO invoice(customer, size) SELECT i % " + CUSTOMERS + ", 3 FROM n");
        for (int line = 0; line < 3; line++) {
            db.update("INSERT INTO invoice_line(invoice, article, cents) SELECT id, (3 * id + " + line + ") % "
                    + ARTICLES + ", 199 FROM invoice");
        }
        db.update("UPDATE article SET sales = sold.n FROM (SELECT article AS id, count(*) AS n FROM invoice_line"
                + " GROUP BY article) AS sold WHERE sold.id = article.id");
        List<String> parents = List.of("customer", "article", "invoice");
        for (int i = 0; i < tables; i++) {
            db.update(
                    "CREATE TABLE detail_%d(id BIGSERIAL PRIMARY KEY, code TEXT UNIQUE, owner BIGINT REFERENCES %s(id))"
                            .formatted(i, parents.get(i % parents.size())));
        }
        for (int i = 0; i < tables; i++) {
            db.update("INSERT INTO detail_" + i + "(code, owner) VALUES('first', 1)");
        }
    }

    static void check(AppSession db) throws SQLException {
        String deposits = "SELECT sum(cents) FROM deposit";
        db.checkEqual(deposits, "SELECT sum(credit) FROM customer");
        db.checkEqual(deposits, "SELECT sum(cash) FROM till");
        db.checkEqual(deposits, "SELECT sum(cash) FROM store");
        db.checkEqual("SELECT count(*) FROM invoice_line", "SELECT sum(sales) FROM article");
        db.checkEqual(
                "SELECT count(*) FROM invoice",
                "SELECT count(*) FROM (SELECT invoice AS id, count(*) AS size FROM invoice_line GROUP BY invoice)"
                        + " AS counted JOIN invoice USING (id, size)");
    }

    static void save(AppSession db, SplittableRandom random) throws SQLException {
        db.insert(LOG_VISIT, random.nextInt(CUSTOMERS), "/welcome");
    }

    static void edit(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(CUSTOMERS);
        long version = db.select("SELECT version FROM customer WHERE id = ?", customer);
        String sql = "UPDATE customer SET nickname = ?, version = ? WHERE id = ? AND version = ?";
        if (db.update(sql, "user" + random.nextInt(), version + 1, customer, version) == 0) {
            throw new AppSession.StaleVersion();
        }
    }

    static void order(AppSession db, SplittableRandom random, int size) throws SQLException {
        int customer = random.nextInt(CUSTOMERS);
        db.select("SELECT version FROM customer WHERE id = ?", customer);
        long invoice = db.insert("INSERT INTO invoice(customer, size) VALUES(?, ?)", customer, size);
        for (int article : ascending(random, size, ARTICLES)) {
            long cents = db.select("SELECT cents FROM article WHERE id = ?", article);
            db.update("UPDATE article SET sales = sales + 1 WHERE id = ?", article);
            db.update("INSERT INTO invoice_line(invoice, article, cents) VALUES(?, ?, ?)", invoice, article, cents);
        }
    }

    /** Picks different ids. They are sorted, so that PostgreSQL's row locks can't deadlock. */
    static int[] ascending(SplittableRandom random, int count, int bound) {
        return random.ints(0, bound).distinct().limit(count).sorted().toArray();
    }

    static void deposit(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(CUSTOMERS);
        int cents = random.nextInt(-5_000, 5_000);
        db.update("UPDATE customer SET credit = credit + ? WHERE id = ?", cents, customer);
        db.select("SELECT credit FROM customer WHERE id = ?", customer);
        db.update("UPDATE till SET cash = cash + ? WHERE id = ?", cents, random.nextInt(TILLS));
        db.update("UPDATE store SET cash = cash + ? WHERE id = ?", cents, random.nextInt(STORES));
        db.update("INSERT INTO deposit(customer, cents) VALUES(?, ?)", customer, cents);
    }

    static void issueTicket(AppSession db) throws SQLException {
        long issued = db.selectToUpdate("SELECT issued FROM ticket WHERE id = 0");
        db.update("UPDATE ticket SET issued = ? WHERE id = 0", issued + 1);
    }

    static void checkOut(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(CUSTOMERS);
        db.update("UPDATE customer SET version = version + 1 WHERE id = ?", customer);
        if (random.nextInt(100) == 0) {
            LockSupport.parkNanos(REMOTE_CALL_NANOS);
        }
        db.update(LOG_VISIT, customer, "/checkout");
    }

    static void find(AppSession db, SplittableRandom random) throws SQLException {
        db.select("SELECT credit FROM customer WHERE id = ?", random.nextInt(CUSTOMERS));
    }
}
