package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.ReplicaException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a write that Lightraft refused or could not do, no other write runs: it might depend on the one that failed. */
class MissingWriteTests extends ListenerTestSupport {

    private QueryListener listener;

    @BeforeEach
    void listenAndCreateTable() throws IOException {
        listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.ask("CREATE TABLE t (a)");
        }
    }

    private void nextWriteFindsNoLeader() {
        node.failNextProposal(new ReplicaException.NoLeader("no leader. Nothing was done; retry."));
    }

    private long rows(NcClient client) throws IOException {
        return Long.parseLong(
                client.ask("SELECT 'n' || count(*) AS n FROM t").replaceFirst("(?s).*\\| n(\\d+) .*", "$1"));
    }

    @Test
    void noWriteRunsBehindItUntilContinueButReadsDo() throws IOException {
        nextWriteFindsNoLeader();
        for (String missing : new String[] {"INSERT INTO t VALUES (0)", "DROP TABLE _lightraft_state"}) {
            try (NcClient client = NcClient.connect(listener.port())) {
                long before = rows(client);
                client.ask("SELECT 1; " + missing);
                assertThat(client.ask("INSERT INTO t VALUES (1)"))
                        .contains("not run: it may depend on the write in line 2", ".continue");
                assertThat(client.ask("WITH n AS (SELECT 1) INSERT INTO t SELECT * FROM n; PRAGMA user_version = 5"))
                        .isEqualTo(error("not run either").repeat(2));
                assertThat(client.ask("WITH n AS (SELECT 1 AS a) SELECT a FROM n"))
                        .contains("| 1 |");
                assertThat(rows(client)).isEqualTo(before);
                assertThat(client.ask(".continue")).isEqualTo("3 statements were not run\n");
                assertThat(client.ask("INSERT INTO t VALUES (1)")).isEqualTo("1 row affected\n");
            }
        }
    }

    @Test
    void theFirstErrorSaysWhatARetryNeeds() throws IOException {
        String notice = "Type .continue before the next write: it may depend on the one that failed.\n";
        nextWriteFindsNoLeader();
        try (NcClient client = NcClient.connect(listener.port())) {
            assertThat(client.ask("INSERT INTO t VALUES (0)"))
                    .endsWith(error("no leader. Nothing was done; retry.") + notice);
            assertThat(client.ask("INSERT INTO t VALUES (0)")).doesNotContain(notice);
            assertThat(client.ask(".continue")).doesNotContain(notice);
        }
    }

    @Test
    void ofTheRestOfADumpAFewAreToldAndTheOthersCounted() throws IOException {
        nextWriteFindsNoLeader();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("INSERT INTO t VALUES (0);\n" + "INSERT INTO t VALUES (1);\n".repeat(5000));
            client.endInput();
            String answer = client.readToEnd().replace(NcClient.PROMPT, "");
            assertThat(answer).endsWith("\n5000 statements were not run\n");
            assertThat(answer.length()).isLessThan(1000);
        }
    }

    @Test
    void aFailedReadOrAnErrorOfSqliteHoldsNothingUp() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            node.quorum = false;
            assertThat(client.ask("SELECT * FROM t")).contains("no quorum");
            node.quorum = true;
            assertThat(client.ask("INSERT INTO nosuch VALUES (1)")).isEqualTo(error("no such table: nosuch"));
            assertThat(client.ask("INSERT INTO t VALUES (1)")).isEqualTo("1 row affected\n");
        }
    }

    @Test
    void aReadThatIsRefusedHoldsNothingUp() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            for (String read :
                    List.of("SELECT * FROM _lightraft_state", "WITH n AS (SELECT 1) SELECT load_extension('x')")) {
                assertThat(client.ask(read)).as(read).contains("Error").doesNotContain(".continue");
                assertThat(client.ask("INSERT INTO t VALUES (1)")).isEqualTo("1 row affected\n");
            }
        }
    }

    @Test
    void aFailureOnALineHoldsNothingUpOnTheNext() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            client.ask("INSERT INTO nosuch VALUES (1); SELECT 1");
            assertThat(client.ask("INSERT INTO t VALUES (1)")).isEqualTo("1 row affected\n");
        }
    }

    @Test
    void noWriteRunsBehindAnyFailureOnItsLine() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            long before = rows(client);
            assertThat(client.ask("INSERT INTO nosuch VALUES (1); SELECT 1; DELETE FROM t; DELETE FROM t"))
                    .contains("not run: an earlier statement")
                    .contains("not run either");
            assertThat(client.ask("BEGIN; INSERT INTO nosuch VALUES (1); DELETE FROM t; COMMIT; DELETE FROM t"))
                    .contains("not run");
            assertThat(rows(client)).isEqualTo(before);
        }
    }

    @Test
    void whatSqlite3WouldReadFromAFileIsMissing() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            assertThat(client.ask(".read more.sql")).contains("nc HOST PORT < FILE");
            assertThat(client.ask("DELETE FROM t")).contains("not run: it may depend on");
        }
    }

    @Test
    void anUnreadableStatementIsMissingToo() throws IOException {
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send(new byte[] {'D', 'R', 'O', 'P', ' ', (byte) 0xE9, ';', '\n'});
            client.readUntil(NcClient.PROMPT);
            assertThat(client.ask("DELETE FROM t")).contains("not run");
        }
    }
}
