package io.lightraft.bench;

import java.sql.SQLException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Transactions that depend on row locks, or on READ COMMITTED, to run side by side. They use the shop's customers. */
final class Forum {

    private static final int TOPICS = 100;
    private static final int WALLETS = 100;
    private static final int WAITING_MAILS = 1_000;
    private static final Duration TIME_TO_SEND = Duration.ofMillis(20);

    private static final String ADD_MESSAGE = "INSERT INTO message(author, body) VALUES(?, 'Hello')";

    private Forum() {}

    static void create(AppSession db) throws SQLException {
        db.update("CREATE TABLE topic(id INTEGER PRIMARY KEY, likes BIGINT DEFAULT 0)");
        db.update("CREATE TABLE wallet(id INTEGER PRIMARY KEY, coins BIGINT DEFAULT 0)");
        db.update("CREATE TABLE search(phrase TEXT PRIMARY KEY, times BIGINT)");
        db.update("CREATE TABLE message(id BIGSERIAL PRIMARY KEY, author BIGINT, body TEXT)");
        db.update("CREATE TABLE mention(id BIGSERIAL PRIMARY KEY, message BIGINT, customer BIGINT)");
        db.update("CREATE TABLE mail(id BIGSERIAL PRIMARY KEY, customer BIGINT)");
        db.fill("topic", TOPICS);
        db.fill("wallet", WALLETS);
        db.update("INSERT INTO mail(customer) SELECT id FROM customer WHERE id < ?", WAITING_MAILS);
    }

    static void check(AppSession db) throws SQLException {
        db.checkEqual("SELECT sum(coins) FROM wallet", "SELECT 0");
        db.checkEqual("SELECT count(*) FROM mail", "SELECT " + WAITING_MAILS);
        db.checkEqual("SELECT count(*) FROM mention", "SELECT 3 * count(DISTINCT message) FROM mention");
    }

    static void lockCustomer(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(Shop.CUSTOMERS);
        long version = db.select("SELECT version FROM customer WHERE id = ? FOR UPDATE", customer);
        db.update("UPDATE customer SET version = ? WHERE id = ?", version + 1, customer);
    }

    static void countSearch(AppSession db, SplittableRandom random) throws SQLException {
        int customer = random.nextInt(Shop.CUSTOMERS);
        db.update(
                "INSERT INTO search VALUES(?, 1) ON CONFLICT(phrase) DO UPDATE SET times = search.times + 1",
                "gift " + customer);
        db.update("UPDATE customer SET nickname = 'seeker' WHERE id = ?", customer);
    }

    static void mentionInOneInsert(AppSession db, SplittableRandom random) throws SQLException {
        long message = addMessage(db, random);
        db.update("INSERT INTO mention(message, customer) VALUES(?, 1), (?, 2), (?, 3)", message, message, message);
    }

    static void mentionInBatch(AppSession db, SplittableRandom random) throws SQLException {
        long message = addMessage(db, random);
        db.batch(
                "INSERT INTO mention(message, customer) VALUES(?, ?)",
                Stream.of(1, 2, 3)
                        .map(customer -> new Object[] {message, customer})
                        .toList());
    }

    static void postWithOrWithoutTransaction(AppSession db, SplittableRandom random) throws SQLException {
        if (random.nextBoolean()) {
            db.useAutoCommit();
        }
        addMessage(db, random);
    }

    static void postAndList(AppSession db, SplittableRandom random) throws SQLException {
        addMessage(db, random);
        db.select("SELECT id, body FROM message ORDER BY id DESC LIMIT 10");
    }

    static void like(AppSession db, SplittableRandom random) throws SQLException {
        int topic = random.nextInt(TOPICS);
        db.select("SELECT likes FROM topic WHERE id = ?", topic);
        db.update("UPDATE topic SET likes = likes + 1 WHERE id = ?", topic);
    }

    static void transferCoin(AppSession db, SplittableRandom random) throws SQLException {
        String lock = "SELECT coins FROM wallet WHERE id = ? FOR UPDATE";
        String store = "UPDATE wallet SET coins = ? WHERE id = ?";
        int[] wallets = Shop.ascending(random, 2, WALLETS);
        long payer = db.select(lock, wallets[0]);
        long payee = db.select(lock, wallets[1]);
        db.update(store, payer - 1, wallets[0]);
        db.update(store, payee + 1, wallets[1]);
    }

    /** Queues another mail for the one that it sends, so that the queue keeps its length. */
    static void sendMail(AppSession db, SplittableRandom random) throws SQLException {
        long mail = db.select("SELECT id FROM mail ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED");
        LockSupport.parkNanos(TIME_TO_SEND.toNanos());
        db.update("DELETE FROM mail WHERE id = ?", mail);
        db.update("INSERT INTO mail(customer) VALUES(?)", random.nextInt(Shop.CUSTOMERS));
    }

    static void postStatistics(AppSession db, SplittableRandom random) throws SQLException {
        db.select("SELECT sum(version) FROM customer");
        db.select("SELECT max(version) FROM customer");
        db.select("SELECT count(nickname) FROM customer");
        addMessage(db, random);
    }

    private static long addMessage(AppSession db, SplittableRandom random) throws SQLException {
        return db.insert(ADD_MESSAGE, random.nextInt(Shop.CUSTOMERS));
    }
}
