package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules 3 answer {@code substr(x'', 1)} with NULL, and later ones with an empty blob. */
class UpgradedIndexTests {

    private static final String COUNT = "SELECT count(*) FROM f %s WHERE substr(b, 1) = x''";

    @Test
    void queriesAgreeWithAnIndexThatOlderFunctionsHaveBuilt(@TempDir Path directory) {
        SqliteStateMachine machine = ScriptedLeader.newMachine(directory.resolve("leader.sqlite"));
        Log old = new Log(machine.appliedIndex());
        machine.apply(List.of(old.entry(new Command.RaiseRules(3))));
        machine.apply(List.of(old.entry(
                "CREATE TABLE f(b)", "CREATE INDEX head ON f(substr(b, 1))", "INSERT INTO f VALUES(x''), (x'01')")));

        try (ScriptedLeader leader = new ScriptedLeader(machine, TransactionLimits.DEFAULT)) {
            assertFinds(leader.client(), "1");
        }
    }

    private static void assertFinds(Client client, String count) {
        assertThat(client.rows("PRAGMA integrity_check")).isEqualTo("'ok'");
        assertThat(client.rows(COUNT.formatted("INDEXED BY head"))).isEqualTo(count);
        assertThat(client.rows(COUNT.formatted("NOT INDEXED"))).isEqualTo(count);
    }
}
