package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules 3 answer {@code substr(x'', 1)} with NULL, and later ones with an empty blob. */
class UpgradedIndexTests {

    private static final String COUNT = "SELECT count(*) FROM f %s WHERE substr(b, 1) = x''";

    @Test
    void queriesAgreeWithAnIndexBeforeAndAfterTheEntryThatRaisesTheRules(@TempDir Path directory) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader.sqlite"), 3)) {
            Client client = leader.client(
                    "CREATE TABLE f(b)", "CREATE INDEX head ON f(substr(b, 1))", "INSERT INTO f VALUES(x''), (x'01')");
            assertFinds(client, "0");

            leader.log
                    .propose(CommandCodec.encode(new Command.RaiseRules(Rules.NEWEST.version())), Duration.ZERO)
                    .join();

            assertFinds(client, "1");
        }
    }

    private static void assertFinds(Client client, String count) {
        assertThat(client.rows("PRAGMA integrity_check")).isEqualTo("'ok'");
        assertThat(client.rows(COUNT.formatted("INDEXED BY head"))).isEqualTo(count);
        assertThat(client.rows(COUNT.formatted("NOT INDEXED"))).isEqualTo(count);
    }
}
