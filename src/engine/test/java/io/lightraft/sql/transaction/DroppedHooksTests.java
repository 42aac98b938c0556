package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.SessionValues;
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

    @Test
    void aWriteIsCapturedAfterSqliteHasReadTheSchemaAgain() {
        assertCapturedAfter(leader -> {
            leader.client(BEGIN, "UPDATE counter SET n = 5", "ROLLBACK");
            leader.server
                    .sharedWriter()
                    .submit(turn -> turn.begin(SessionValues.NONE, /* withHooks= */ true)
                            .execute("PRAGMA writable_schema = RESET"))
                    .done()
                    .join();
        });
    }

    @Test
    void aWriteIsCapturedAfterAStatementThatSqliteCannotCompile() {
        assertCapturedAfter(leader -> {
            Client client = leader.client(BEGIN, "UPDATE counter SET n = 5");
            assertThat(client.ask("UPDATE counter SET missing = 1")).contains("no such column");
            client.run("ROLLBACK");
        });
    }

    private void assertCapturedAfter(Consumer<ScriptedLeader> dropping) {
        for (String write : WRITES) {
            try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db" + WRITES.indexOf(write)))) {
                leader.create("CREATE TABLE counter(id INTEGER PRIMARY KEY, n)", "INSERT INTO counter VALUES(1, 0)");

                dropping.accept(leader);

                Client second = leader.client(BEGIN, write);
                assertThat(second.holdsLock()).isFalse();
                assertThat(second.run("COMMIT").rows("SELECT sum(n) FROM counter"))
                        .as(write)
                        .isEqualTo("1");
            }
        }
    }
}
