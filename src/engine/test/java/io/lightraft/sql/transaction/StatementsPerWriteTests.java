package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Statement;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How many statements SQLite runs on the leader for a READ COMMITTED transaction, its applier included. They run one after
 * the other, so they bound the rate of a cluster on any machine.
 */
class StatementsPerWriteTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    /** Under load other transactions run between any two statements, and have new rows in the same tables. */
    private static final int CLIENTS = 4;

    /** Stands for the key that a client's INSERT has returned. */
    private static final long OWN_INVOICE = -1;

    private ScriptedLeader leader;

    /** Returns the tables of the benchmark's {@code order}, with the objects that the driver creates for a {@code bigserial}. */
    private static String[] shop() {
        List<String> schema = new ArrayList<>(List.of(
                "CREATE TABLE customer(id INTEGER PRIMARY KEY, version BIGINT DEFAULT 0)",
                "CREATE TABLE article(id INTEGER PRIMARY KEY, cents BIGINT DEFAULT 199, sales BIGINT DEFAULT 0)",
                "CREATE TABLE invoice(id INTEGER PRIMARY KEY AUTOINCREMENT, customer BIGINT REFERENCES customer, size BIGINT)",
                "CREATE TABLE line(id INTEGER PRIMARY KEY AUTOINCREMENT, invoice BIGINT REFERENCES invoice,"
                        + " article BIGINT REFERENCES article, cents BIGINT)",
                "WITH RECURSIVE s(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM s LIMIT 500) INSERT INTO article(id) SELECT i FROM s",
                "INSERT INTO customer(id) SELECT id FROM article"));
        for (String table : List.of("invoice", "line")) {
            schema.add("CREATE TABLE %s_seq(next_val BIGINT)".formatted(table));
            schema.add(("CREATE TRIGGER %1$s_leads AFTER UPDATE ON %1$s_seq BEGIN"
                            + " UPDATE sqlite_sequence SET seq = new.next_val - 1 WHERE name = '%1$s'; END")
                    .formatted(table));
        }
        return schema.toArray(String[]::new);
    }

    private static List<Statement> order(long client) {
        List<Statement> order = new ArrayList<>(List.of(
                bound("SELECT version FROM customer WHERE id = ?", client),
                bound("INSERT INTO invoice(customer, size) VALUES(?, 3) RETURNING id", client)));
        for (long article = 3 * client; article < 3 * client + 3; article++) {
            order.add(bound("SELECT cents FROM article WHERE id = ?", article));
            order.add(bound("UPDATE article SET sales = sales + 1 WHERE id = ?", article));
            order.add(bound("INSERT INTO line(invoice, article, cents) VALUES(?, ?, 199)", OWN_INVOICE, article));
        }
        return order;
    }

    private static Statement bound(String sql, Object... values) {
        return new Statement(sql, List.of(values), Map.of());
    }

    /** Runs one transaction for each client, a statement at a time in turn. */
    private static void interleave(ScriptedLeader leader, int count, LongFunction<List<Statement>> transaction) {
        List<Client> clients =
                Stream.generate(() -> leader.client(BEGIN)).limit(count).toList();
        long[] invoices = new long[count];
        for (int position = 0; position < transaction.apply(0).size(); position++) {
            for (int i = 0; i < count; i++) {
                Statement next = transaction.apply(i).get(position);
                long invoice = invoices[i];
                Object[] values = next.positional().stream()
                        .map(value -> value.equals(OWN_INVOICE) ? invoice : value)
                        .toArray();
                String answer = clients.get(i).ask(bound(next.sql(), values));
                assertThat(answer.startsWith(Answer.FAILED)).as(answer).isFalse();
                if (next.sql().endsWith("RETURNING id")) {
                    invoices[i] = Long.parseLong(
                            answer.substring(answer.indexOf(Answer.BEFORE_ROWS) + Answer.BEFORE_ROWS.length()));
                }
            }
        }
        clients.forEach(client -> client.run("COMMIT"));
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("db"));
        leader.create(shop());
        leader.time.stop();
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private List<String> statementsOf(int clients) {
        LongFunction<List<Statement>> transaction = StatementsPerWriteTests::order;
        interleave(leader, clients, transaction); // prepares the statements
        interleave(leader, clients, transaction);
        CountedWork work = CountedWork.on(leader);
        interleave(leader, clients, transaction);
        return work.statements();
    }

    @Test
    void anOrderOfElevenStatementsTakesAtMostAHundredBesideOthers() {
        assertThat(statementsOf(CLIENTS)).hasSizeLessThanOrEqualTo(CLIENTS * 100);
    }

    @Test
    void anOrderTakesAboutSixtyAlone() {
        assertThat(statementsOf(1)).hasSizeLessThanOrEqualTo(62);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"UPDATE article SET sales = sales + 1 WHERE id = ?", "INSERT INTO article(id) VALUES(? + 1000)"})
    void writesByKeyInALongTransactionPutNoEarlierRowBack(String write) {

        CountedWork work = new CountedWork(leader.server.meter());
        interleave(
                leader,
                CLIENTS,
                client -> LongStream.range(0, 20)
                        .mapToObj(row -> bound(write, 20 * client + row))
                        .toList());

        assertThat(work.statements())
                .noneMatch(sql -> sql.matches("(?s)(INSERT INTO|UPDATE) main\\._lightraft_alias_.*"));
    }

    @Test
    void anUpdateByKeyAddsAHandOverAndTwoReadsOfItsRow() {
        String update = "UPDATE article SET sales = sales + 1 WHERE id = ?";
        interleave(leader, CLIENTS, client -> List.of(bound(update, client)));
        Client client = leader.client(BEGIN);
        leader.client(BEGIN).ask(bound(update, 1L));
        CountedWork work = new CountedWork(leader.server.meter());
        client.ask(bound(update, 2L));

        assertThat(work.statements()).hasSizeLessThanOrEqualTo(3 + 2 + 1);
    }
}
