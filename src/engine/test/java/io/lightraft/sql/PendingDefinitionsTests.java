package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A read that doesn't wait for pending DDL gets the answer that it would get afterwards, whichever tables its plan omits. */
class PendingDefinitionsTests extends SingleNodeTestBase {

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE shop(id INTEGER PRIMARY KEY, name)",
            "CREATE TABLE owner(shop INT, name)",
            "CREATE UNIQUE INDEX one_owner ON owner(shop)",
            "CREATE TABLE sign(shop INTEGER PRIMARY KEY, text)",
            "CREATE TABLE spare(shop INT, text)",
            "CREATE TABLE apart(v)",
            "CREATE VIEW owned AS SELECT s.name, o.name AS boss FROM shop s LEFT JOIN 'OWNER' o ON o.shop = s.id",
            "CREATE VIEW names AS SELECT name FROM owned",
            "CREATE VIEW items AS SELECT value FROM json_each('[1]')",
            "INSERT INTO shop VALUES(1, 'bakery')",
            "INSERT INTO owner VALUES(1, 'Eva')",
            "INSERT INTO sign VALUES(1, 'open')",
            "INSERT INTO spare VALUES(1, 'a'), (1, 'b')");

    private static final List<String> QUERIES = List.of(
            "SELECT s.name FROM shop s LEFT JOIN owner o ON o.shop = s.id",
            "SELECT s.name FROM shop s LEFT JOIN main.[Owner] o INDEXED BY one_owner ON o.shop = s.id",
            "SELECT count(*) FROM shop LEFT JOIN sign ON sign.shop = shop.id",
            "SELECT DISTINCT name FROM shop LEFT JOIN spare ON spare.shop = shop.id",
            "SELECT \"added\" FROM shop LEFT JOIN sign ON sign.shop = shop.id",
            "WITH c AS (SELECT name FROM owned) SELECT * FROM c",
            "SELECT * FROM names",
            "SELECT * FROM items",
            "SELECT 1 WHERE 0 AND EXISTS (SELECT 1 FROM spare)",
            "SELECT * FROM apart");

    /** Each is a few entries, separated by semicolons. */
    private static final List<String> CHANGES = List.of(
            "DROP INDEX one_owner; INSERT INTO owner VALUES(1, 'Max')",
            "DROP INDEX IF EXISTS main.\"ONE_OWNER\"",
            "DROP INDEX one_owner; CREATE INDEX one_owner ON owner(shop); INSERT INTO owner VALUES(1, 'Ida')",
            "DROP TABLE sign; CREATE TABLE sign(shop, text); INSERT INTO sign VALUES(1, 'x'), (1, 'y')",
            "ALTER TABLE sign RENAME TO old; ALTER TABLE spare RENAME TO sign",
            "ALTER TABLE sign ADD COLUMN added DEFAULT 5",
            "ALTER TABLE sign RENAME shop TO store",
            "ALTER TABLE spare DROP COLUMN shop",
            "DROP TABLE spare",
            "DROP TABLE owner",
            "CREATE TABLE json_each(value)",
            "CREATE TABLE fresh(value); ALTER TABLE fresh RENAME TO json_each",
            "DROP VIEW owned",
            "CREATE UNIQUE INDEX one_text ON spare(text)",
            "INSERT OR REPLACE INTO owner VALUES(1, 'Leo')",
            "ANALYZE");

    static long[] seeds() {
        return Seeds.upTo(60);
    }

    static List<String> changes() {
        return CHANGES;
    }

    @ParameterizedTest
    @MethodSource("changes")
    void afterOneChange(String change) throws IOException {
        assertNoReadIsStale(List.of(change));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void afterSeveralChanges(long seed) throws IOException {
        Random random = new Random(seed);
        assertNoReadIsStale(List.of(pick(random, CHANGES), pick(random, CHANGES), pick(random, CHANGES)));
    }

    @Test
    void aReadOfOtherTablesDoesNotWait() throws IOException {
        leavePending(List.of(CHANGES.get(0), CHANGES.get(3)));

        assertThat(waits("SELECT * FROM apart")).isFalse();
        assertThat(waits("SELECT name FROM shop")).isFalse();
    }

    private void assertNoReadIsStale(List<String> changes) throws IOException {
        leavePending(changes);
        Map<String, List<String>> early = new HashMap<>();
        for (String query : QUERIES) {
            if (!waits(query)) {
                RecordingSink sink = new RecordingSink();
                ReadOptions local = new ReadOptions(ReadLevel.NONE, null, ReadOptions.DEFAULT.timeout());
                node.database.run(new Session(), Statement.of(query), local, sink);
                early.put(query, sink.lines);
            }
        }

        node.catchUp();

        for (Map.Entry<String, List<String>> answer : early.entrySet()) {
            assertThat(answer.getValue())
                    .as("%s before %s", answer.getKey(), changes)
                    .isEqualTo(run(answer.getKey()));
        }
    }

    private void leavePending(List<String> changes) {
        node.commitElsewhere(SCHEMA.toArray(String[]::new));
        node.catchUp();
        changes.stream().flatMap(change -> Stream.of(change.split("; "))).forEach(node::commitElsewhere);
        node.appliesSlowly = true;
    }

    private boolean waits(String query) throws IOException {
        Duration timeout = ReadOptions.DEFAULT.timeout();
        return node.machine
                .pendingWrites()
                .mayAffect(
                        node.readPoint(timeout).join(),
                        List.of(SqlText.parse(query)),
                        work -> node.readers.read(
                                RequestContext.ofNode(timeout, timeout), reader -> work.apply(reader.connection)));
    }
}
