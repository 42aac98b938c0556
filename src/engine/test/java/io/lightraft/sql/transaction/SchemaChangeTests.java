package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every kind of DDL, sent in every way, meets an open READ COMMITTED transaction for every way of using a table. It must
 * wait for exactly those that use its tables, all must commit, and the result must be that of running them in that order.
 */
class SchemaChangeTests {

    private static final String READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";

    private static final String[] SCHEMA = {
        "CREATE TABLE item(id INTEGER PRIMARY KEY, stock INT, spare)",
        "CREATE INDEX by_stock ON item(stock)",
        "CREATE TABLE tag(id INTEGER PRIMARY KEY, item INT REFERENCES item ON DELETE CASCADE, other TEXT)",
        "CREATE TABLE sale(id INTEGER PRIMARY KEY, amount)",
        "CREATE TABLE audit(amount)",
        "CREATE TRIGGER log_sale AFTER INSERT ON sale WHEN new.amount > 9 BEGIN INSERT INTO audit VALUES(new.amount); END",
        "CREATE TABLE price(id INTEGER PRIMARY KEY, cents)",
        "CREATE VIEW cheap AS SELECT id FROM price WHERE cents < 100",
        "CREATE TABLE offer(id INTEGER PRIMARY KEY, price)",
        "CREATE TABLE other(a)",
        "CREATE TABLE history(version)",
        "INSERT INTO item(id, stock) VALUES(1, 1), (2, 2), (3, 3), (4, 4)",
        "INSERT INTO tag VALUES(1, 4, 'red')",
        "INSERT INTO price VALUES(1, 50)"
    };

    /** The statement of an open transaction, and the tables that it writes or locks. What it has only read may change. */
    private record Use(String sql, Set<String> tables) {
        Use(String sql, String... tables) {
            this(sql, Set.of(tables));
        }
    }

    /** It keeps the rows that it has read, even if the view is dropped before its COMMIT. */
    private static final Use THROUGH_VIEW = new Use("INSERT INTO offer(price) SELECT id FROM cheap", "offer");

    private static final List<Use> USES = List.of(
            new Use("UPDATE item SET stock = 10 WHERE id = 1", "item"),
            new Use("INSERT INTO item(stock) VALUES(20)", "item"),
            new Use("SELECT stock FROM item WHERE id = 2 FOR UPDATE", "item"),
            new Use("INSERT INTO tag(item) VALUES(3)", "tag", "item"),
            new Use("UPDATE tag SET other = 'blue' WHERE id = 1", "tag"),
            new Use("INSERT INTO sale(amount) VALUES(1)", "sale", "audit"),
            THROUGH_VIEW,
            new Use("SELECT count(*) FROM other"));

    /** Statements, and the tables and views that they have to wait for. */
    private record Change(List<String> statements, Set<String> tables) {
        Change(String script, String... tables) {
            this(List.of(script.split("\n")), Set.of(tables));
        }
    }

    private static final List<Change> CHANGES = List.of(
            new Change("CREATE TABLE fresh(item REFERENCES item)"),
            new Change("CREATE TABLE IF NOT EXISTS item(a)"),
            new Change("CREATE VIEW fresh AS SELECT * FROM item"),
            new Change("CREATE INDEX IF NOT EXISTS by_stock ON item(stock)"),
            new Change("DROP TABLE IF EXISTS absent"),
            new Change("ANALYZE"),
            new Change("ALTER TABLE other RENAME TO another"),
            new Change("DROP TABLE other"),
            new Change("CREATE UNIQUE INDEX fresh ON item(stock)", "item"),
            new Change("DROP INDEX by_stock", "item"),
            new Change("ALTER TABLE \"Item\" ADD COLUMN size DEFAULT 1", "item"),
            new Change("ALTER TABLE main.item DROP COLUMN spare", "item"),
            new Change("ALTER TABLE item RENAME TO article", "item", "tag"),
            new Change("DROP TABLE item", "item", "tag"),
            new Change("DROP TABLE tag", "tag"),
            new Change("ALTER TABLE audit RENAME COLUMN amount TO total", "audit", "sale"),
            new Change("ALTER TABLE price ADD COLUMN currency"),
            new Change("CREATE TRIGGER fresh AFTER INSERT ON offer BEGIN DELETE FROM item; END", "offer"),
            new Change("DROP TRIGGER log_sale", "sale"),
            new Change("DROP VIEW cheap"),
            new Change("""
                    ALTER TABLE other ADD COLUMN b
                    INSERT INTO other VALUES(1, 2)
                    ALTER TABLE tag ADD COLUMN size
                    UPDATE tag SET size = length(other)
                    CREATE INDEX fresh ON sale(amount)""", "tag", "sale"));

    /** Outside of a transaction, the copy would miss what is committed after it, as in any database. */
    private static final Change REBUILD = new Change("""
            CREATE TABLE copy(id INTEGER PRIMARY KEY, price NOT NULL)
            INSERT INTO copy SELECT * FROM offer
            DROP TABLE offer
            ALTER TABLE copy RENAME TO offer""", "offer");

    /** How a migration is sent: what comes before its statements, and whether it is a transaction. */
    enum Way {
        AUTO_COMMIT(false),
        AUTO_COMMIT_WITH_ROW_LOCKS(false, "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED"),
        ROW_LOCKS(true, READ_COMMITTED, "INSERT INTO history VALUES(1)", "CREATE TABLE earlier(a)", "SAVEPOINT s"),
        DEFERRED(true, "BEGIN", "SELECT * FROM history"),
        CONCURRENT(true, "BEGIN CONCURRENT", "INSERT INTO history VALUES(1)"),
        IMMEDIATE(true, "BEGIN IMMEDIATE", "SELECT * FROM history", "CREATE TABLE earlier(a)");

        private final boolean isTransaction;
        private final String[] start;

        Way(boolean isTransaction, String... start) {
            this.isTransaction = isTransaction;
            this.start = start;
        }

        String migrate(Client client, Change change) {
            client.run(start).run(change.statements.toArray(String[]::new));
            return isTransaction ? client.ask("COMMIT") : Answer.OK;
        }
    }

    @TempDir
    Path directory;

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void aChangeWaitsForThoseWhoUseItsTablesAndEndsNobody(Way way) {
        Stream<Change> rebuild = way.isTransaction ? Stream.of(REBUILD) : Stream.empty();
        Stream.concat(CHANGES.stream(), rebuild).forEach(change -> {
            List<Use> awaited = new ArrayList<>();
            List<Use> others = new ArrayList<>();
            USES.forEach(use -> (Collections.disjoint(use.tables, change.tables) ? others : awaited).add(use));

            assertThat(together(way, change, awaited, others))
                    .as("the database after %s", change)
                    .isEqualTo(oneAfterAnother(way, change, awaited, others));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE INDEX fresh ON item(spare)", "ALTER TABLE item ADD COLUMN size", "DROP TABLE item"})
    void aChangeThatIsRefusedForAStaleSnapshotLeavesItsTableFree(String change) {
        try (ScriptedLeader leader = newLeader()) {
            Client migration = leader.client("BEGIN", "SELECT * FROM history");
            leader.client("INSERT INTO history VALUES(1)");

            assertThat(migration.ask(change)).startsWith(Answer.CONFLICT);

            assertThat(leader.client(READ_COMMITTED).ask("SELECT stock FROM item WHERE id = 1 FOR UPDATE NOWAIT"))
                    .isEqualTo("[stock] => 1");
        }
    }

    private List<String> together(Way way, Change change, List<Use> awaited, List<Use> others) {
        try (ScriptedLeader leader = newLeader()) {
            List<Client> blockers = open(leader, awaited);
            List<Client> bystanders = open(leader, others);
            Client migration = new Client(way.ordinal() % 2 == 0 ? leader.follower : leader.database)
                    .waitAtMost(Duration.ofMinutes(10));

            CompletableFuture<String> migrated = leader.start(() -> way.migrate(migration, change));
            for (Client blocker : blockers) {
                assertThat(migrated)
                        .as("%s while its tables are in use", change)
                        .isNotDone();
                assertThat(leader.start(blocker::commit))
                        .as("a COMMIT before %s", change)
                        .isCompletedWithValue(Answer.OK);
            }
            assertThat(migrated).as("%s", change).isCompletedWithValue(Answer.OK);
            bystanders.forEach(bystander -> assertThat(bystander.commit())
                    .as("a COMMIT after %s", change)
                    .isEqualTo(Answer.OK));
            return content(leader);
        }
    }

    private List<String> oneAfterAnother(Way way, Change change, List<Use> awaited, List<Use> others) {
        try (ScriptedLeader leader = newLeader()) {
            awaited.forEach(use -> leader.client(use.sql));
            others.stream().filter(THROUGH_VIEW::equals).forEach(use -> leader.client(use.sql));
            way.migrate(leader.client(), change);
            others.stream()
                    .filter(use -> !use.tables.isEmpty() && !use.equals(THROUGH_VIEW))
                    .forEach(use -> leader.client(use.sql));
            return content(leader);
        }
    }

    private ScriptedLeader newLeader() {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve(UUID.randomUUID() + ".sqlite"));
        leader.time.stop();
        leader.client("BEGIN IMMEDIATE").run(SCHEMA).run("COMMIT");
        return leader;
    }

    private static List<Client> open(ScriptedLeader leader, List<Use> uses) {
        return uses.stream().map(use -> leader.client(READ_COMMITTED, use.sql)).toList();
    }

    private static List<String> content(ScriptedLeader leader) {
        Client reader = leader.client();
        return Stream.of("sqlite_schema", "item", "article", "tag", "sale", "audit", "offer", "other", "history")
                .map(table -> reader.ask("SELECT * FROM " + table))
                .toList();
    }
}
