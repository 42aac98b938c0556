package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corrupts random bytes of a database, as a disk might. Either the load is refused, or no later write stops a node. */
@Tag("thorough")
class DamagedFilesTests {

    private static final String[] DATABASE = {
        "PRAGMA page_size = 512",
        "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT UNIQUE, b REAL CHECK(b > 0))",
        "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 60)"
                + " INSERT INTO t SELECT i, 'text ' || i, i + 0.5 FROM n",
        "CREATE INDEX i ON t(b, a)",
        "CREATE TABLE k(a TEXT, b INT, PRIMARY KEY(b, a)) WITHOUT ROWID",
        "INSERT INTO k SELECT a, id FROM t WHERE id < 30",
        "CREATE INDEX j ON k(a)",
        "CREATE VIRTUAL TABLE f USING fts5(x)",
        "INSERT INTO f SELECT a FROM t WHERE id < 20",
        "CREATE VIRTUAL TABLE r USING rtree(id, low, high)",
        "INSERT INTO r SELECT id, b, b + 1 FROM t WHERE id < 20",
        "CREATE TRIGGER tr AFTER DELETE ON t BEGIN DELETE FROM k WHERE b = old.id; END"
    };
    private static final String[] WRITES = {
        "INSERT INTO t SELECT id + 1000, a || 'x', b FROM t",
        "UPDATE t SET a = a || '!', b = b + 1 WHERE id % 2 = 0",
        "INSERT INTO k SELECT a || 'x', b FROM k",
        "INSERT INTO f VALUES('other text')",
        "DELETE FROM f WHERE rowid % 3 = 0",
        "INSERT INTO r VALUES(500, 1, 2)",
        "DELETE FROM r WHERE id % 2 = 0",
        "DELETE FROM t WHERE id % 3 = 0",
        "DELETE FROM k",
        "DELETE FROM t",
        "CREATE TABLE next AS SELECT * FROM t"
    };

    @TempDir
    Path directory;

    @Test
    void noneEndsANode() throws Exception {
        Path file = directory.resolve("app.sqlite");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            for (String sql : DATABASE) {
                statement.execute(sql);
            }
        }
        byte[] whole = Files.readAllBytes(file);
        int taken = 0;
        for (long seed : Seeds.upTo(300)) {
            Random random = new Random(seed);
            byte[] damaged = whole.clone();
            for (int i = random.nextInt(3); i >= 0; i--) {
                damaged[100 + random.nextInt(damaged.length - 100)] = (byte) random.nextInt(256);
            }
            taken += isTaken(damaged, seed) ? 1 : 0;
        }
        assertThat(taken).as("files that are taken").isPositive();
    }

    private boolean isTaken(byte[] file, long seed) throws Exception {
        Path place = Files.createDirectories(directory.resolve("node-" + seed + "/received"));
        try (SingleNode node = new SingleNode(place.getParent(), 1);
                SqlSession sql = new SqlSession(node.database, ReadOptions.DEFAULT)) {
            try (ReceivedDatabase received = new Loads(
                            node.database, node.machine, place, new DiskSpaceOnNodes(List::of))
                    .receive(new ByteArrayInputStream(file), -1)) {
                received.load(new Session(), true, ReadOptions.DEFAULT);
            } catch (ReplicaException.Rejected refused) {
                assertThat(refused).hasMessageEndingWith("Nothing was changed.");
                return false;
            }
            for (String write : WRITES) {
                try {
                    sql.run(write);
                } catch (SqlFailure answered) {
                    // Any answer will do, as long as the node keeps running.
                } catch (FailedEntryException e) {
                    break; // all nodes agree to skip the entry, and continue
                } catch (RuntimeException e) {
                    throw new AssertionError("seed " + seed + ": " + write, e);
                }
            }
            return true;
        }
    }
}
