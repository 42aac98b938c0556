package io.lightraft.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.nemesis.Sql.Fate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that transfer money, and book each transfer in a ledger under a generated key. In the end the ledger must
 * hold what the clients were told, and explain every balance. So a transfer that is lost, doubled or half done shows,
 * as does a key that was handed out twice.
 */
public final class Ledger {

    /** Few enough for some conflicts. With many more conflicts the driver would take the write lock instead. */
    private static final int ACCOUNTS = 400;

    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    /** Every account starts at 0 and may be overdrawn, so no statement of a transfer can fail by itself. */
    public static final List<String> SCHEMA = List.of(
            "CREATE TABLE account(id INTEGER PRIMARY KEY, balance INTEGER NOT NULL)",
            "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < " + (ACCOUNTS - 1)
                    + ") INSERT INTO account SELECT i, 0 FROM n",
            "CREATE TABLE ledger(id INTEGER PRIMARY KEY, transfer INTEGER, source INTEGER, target INTEGER,"
                    + " amount INTEGER)",
            "CREATE TABLE posting(transfer INTEGER PRIMARY KEY, entry INTEGER REFERENCES ledger) WITHOUT ROWID",
            "CREATE TRIGGER posted AFTER INSERT ON ledger BEGIN INSERT INTO posting VALUES(new.transfer, new.id); END");

    /** A query for {@link #assertExact}. An entry that the trigger has not posted exactly once shows as a wrong one. */
    public static final String ENTRIES =
            "SELECT coalesce(entry, -1) || ' ' || ledger.transfer FROM ledger LEFT JOIN posting USING(transfer)"
                    + " UNION ALL SELECT '-1 ' || transfer FROM posting WHERE entry NOT IN (SELECT id FROM ledger)";

    /** A query for {@link #assertExact}. */
    public static final String BALANCES = "SELECT balance FROM account ORDER BY id";

    record Transfer(long number, int source, int target, int amount) {

        static final String BALANCE_OF = "SELECT balance FROM account WHERE id = ";

        /** Writes a value that the client computed, so that a stale read loses money. */
        String debit(String balance) {
            return "UPDATE account SET balance = " + balance + " - " + amount + " WHERE id = " + source;
        }

        String book() {
            return "INSERT INTO ledger(transfer, source, target, amount) VALUES(%d, %d, %d, %d)"
                    .formatted(number, source, target, amount);
        }

        String credit() {
            return "UPDATE account SET balance = balance + " + amount + " WHERE id = " + target;
        }
    }

    /**
     * What a client was told about a transfer.
     *
     * @param key the generated key of its ledger entry, or 0 if the client did not learn it
     * @param answer the last answer, for messages
     */
    record Receipt(Fate fate, long key, String answer) {
        static Receipt refused(String answer) {
            return new Receipt(Fate.REFUSED, 0, answer);
        }
    }

    /** One way to make a transfer. It throws if it gets an answer that no fault explains. */
    public interface Teller {
        Receipt make(Transfer transfer) throws Exception;
    }

    private record Attempt(String teller, Transfer transfer, Receipt receipt) {}

    private final long pauseNanos;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> committed = new ConcurrentHashMap<>();
    private final Map<String, Receipt> latest = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Throwable> surprises = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    /** @param pause how long each client waits between transfers */
    public Ledger(Duration pause) {
        this.pauseNanos = pause.toNanos();
    }

    /** Starts a client. Clients with the same name are counted together. */
    public void start(String name, Teller teller, long seed) {
        committed.putIfAbsent(name, new AtomicLong());
        Thread thread = new Thread(() -> work(name, teller, new Random(seed)), "teller-" + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void work(String name, Teller teller, Random random) {
        try {
            while (!stopping) {
                int source = random.nextInt(ACCOUNTS);
                int target = (source + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
                Transfer transfer = new Transfer(numbers.incrementAndGet(), source, target, random.nextInt(1, 1_000));
                Receipt receipt = teller.make(transfer);
                attempts.put(transfer.number(), new Attempt(name, transfer, receipt));
                latest.put(name, receipt);
                boolean done = receipt.fate() == Fate.DONE;
                committed.get(name).addAndGet(done ? 1 : 0);
                LockSupport.parkNanos(done ? pauseNanos : PAUSE_AFTER_FAILURE_NANOS);
            }
        } catch (Throwable surprise) {
            surprises.add(new AssertionError(name + " got an unexpected answer", surprise));
        }
    }

    long committed() {
        return committed.values().stream().mapToLong(AtomicLong::get).sum();
    }

    List<Throwable> surprises() {
        return surprises;
    }

    /** Returns the answers to the transfers that were not reported as done. */
    public List<String> failures() {
        return attempts.values().stream()
                .filter(attempt -> attempt.receipt().fate() != Fate.DONE)
                .map(attempt -> attempt.teller() + ": " + attempt.receipt().answer())
                .toList();
    }

    /** Waits until each kind of client has committed this many more transfers. */
    public void awaitMore(int transfers) {
        Map<String, Long> goals = new HashMap<>();
        committed.forEach((name, count) -> goals.put(name, count.get() + transfers));
        goals.forEach((name, goal) -> await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .failFast(() -> assertThat(surprises).isEmpty())
                .untilAsserted(() -> assertThat(committed.get(name))
                        .as("commits of %s, whose latest is %s", name, latest.get(name))
                        .hasValueGreaterThanOrEqualTo(goal)));
    }

    /** Stops the clients, and waits until each has its last answer. */
    public void finish() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(TIMEOUT.toMillis());
            assertThat(thread.isAlive()).as("%s waits for an answer", thread).isFalse();
        }
    }

    /**
     * Compares the database with what the clients were told. Call it after {@link #finish}.
     *
     * @param entries the rows of {@link #ENTRIES}
     * @param balances the rows of {@link #BALANCES}
     * @return a summary for the log
     */
    public String assertExact(List<String> entries, List<String> balances) {
        assertThat(surprises).isEmpty();
        Map<Long, Long> keys = new HashMap<>();
        for (String entry : entries) {
            String[] cells = entry.split(" ");
            assertThat(keys.put(Long.valueOf(cells[1]), Long.valueOf(cells[0])))
                    .as("another entry for transfer %s", cells[1])
                    .isNull();
        }
        long[] expected = new long[ACCOUNTS];
        Map<String, Map<Fate, Integer>> fates = new TreeMap<>();
        for (Attempt attempt : attempts.values()) {
            Transfer transfer = attempt.transfer();
            Receipt receipt = attempt.receipt();
            Long key = keys.get(transfer.number());
            if (receipt.fate() == Fate.REFUSED) {
                assertThat(key).as("key of %s", attempt).isNull();
            } else if (receipt.fate() == Fate.DONE || (key != null && receipt.key() != 0)) {
                assertThat(key).as("key of %s", attempt).isEqualTo(receipt.key());
            }
            if (key != null) {
                expected[transfer.source()] -= transfer.amount();
                expected[transfer.target()] += transfer.amount();
            }
            fates.computeIfAbsent(attempt.teller(), name -> new TreeMap<>()).merge(receipt.fate(), 1, Integer::sum);
        }
        assertThat(balances.stream().mapToLong(Long::parseLong).toArray())
                .as("balances")
                .isEqualTo(expected);
        return "ledger: " + entries.size() + " entries, " + fates;
    }
}
