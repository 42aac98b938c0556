package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's connection may lose its private schema between two writes. The second must not go unnoticed. */
class DroppedHooksTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    /** The second calls a hook's function in its own text. */
    private static final List<String> WRITES = List.of(
            "UPDATE counter SET n = n + 1",
            "INSERT INTO counter VALUES(1, 0) ON CONFLICT DO UPDATE SET id = 2, n = n + 1 WHERE n = 0");

    @TempDir
    Path directory;

    /** Loading a table after a write to a virtual one takes TEMP DDL, whose rollback makes SQLite read the schema again. */
    @Test
    void aWriteIsCapturedAfterARollbackHasDroppedTheHooks() {
        assertCapturedAfter(client -> client.run("INSERT INTO word VALUES('a')", "UPDATE counter SET n = 5"));
    }

    @Test
    void aWriteIsCapturedAfterAStatementThatSqliteCannotCompile() {
        assertCapturedAfter(client -> client.run("UPDATE counter SET n = 5").ask("UPDATE counter SET missing = 1"));
    }

    private void assertCapturedAfter(Consumer<Client> dropping) {
        for (String write : WRITES) {
            try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db" + WRITES.indexOf(write)))) {
                leader.create(
                        "CREATE VIRTUAL TABLE word USING fts5(body)",
                        "CREATE TABLE counter(id INTEGER PRIMARY KEY, n)",
                        "INSERT INTO counter VALUES(1, 0)");
                Client first = leader.client(BEGIN);
                dropping.accept(first);
                first.run("ROLLBACK");

                Client second = leader.client(BEGIN, write);
                assertThat(second.holdsLock()).isFalse();
                assertThat(second.run("COMMIT").rows("SELECT sum(n) FROM counter"))
                        .as(write)
                        .isEqualTo("1");
            }
        }
    }
}
