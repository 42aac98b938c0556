package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.ReplicaException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what users see when they type SQL. */
class ConversationTests extends ListenerTestSupport {

    @Test
    void opensWithTheLogoTheNodeAndAPromptWithoutLineBreak() throws IOException {
        try (NcClient client = NcClient.dial(listen().port())) {
            String greeting = client.readUntil(NcClient.PROMPT);
            assertThat(greeting).startsWith(" _     _ ").contains("\nConnected to node 1\n", ".help");
            assertThat(client.socket.getInputStream().available()).isZero();
        }
    }

    @Test
    void answersWritesWithTheNumberOfRows() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("CREATE TABLE t (id INTEGER PRIMARY KEY, name TEXT)"))
                    .isEqualTo("0 rows affected\n");
            assertThat(client.ask("INSERT INTO t VALUES (1, 'ann')")).isEqualTo("1 row affected\n");
            assertThat(client.ask("INSERT INTO t VALUES (2, NULL), (3, 'bob')")).isEqualTo("2 rows affected\n");
        }
    }

    @Test
    void answersRowsWithABorderedTable() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT 1 AS id, 'ann' AS name UNION SELECT 2, NULL UNION SELECT 30, x'00ff'"))
                    .isEqualTo("""
                            +----+---------+
                            | id | name    |
                            +----+---------+
                            | 1  | ann     |
                            | 2  | NULL    |
                            | 30 | X'00FF' |
                            +----+---------+
                            """);
        }
    }

    @Test
    void answersAnEmptyResultWithTheHeaderOnly() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT 1 AS id WHERE 0")).isEqualTo("""
                            +----+
                            | id |
                            +----+
                            +----+
                            """);
        }
    }

    @Test
    void showsErrorsInRedInTheWordsOfSqlite() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT * FROM foo")).isEqualTo(error("no such table: foo"));
            assertThat(client.ask("SELEC 1")).isEqualTo(error("near \"SELEC\": syntax error"));
        }
    }

    @Test
    void errorsCanNotCarryEscapeSequencesOfTheirOwn() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT * FROM \"a\u001B[2Jb\"")).isEqualTo(error("no such table: a\\x1b[2Jb"));
        }
    }

    @Test
    void runsEveryStatementOfALine() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("CREATE TABLE t (a);; INSERT INTO t VALUES (';'); INSERT INTO nosuch VALUES (1); "))
                    .isEqualTo("0 rows affected\n1 row affected\n" + error("no such table: nosuch"));
        }
    }

    @Test
    void takesCommentsAndBlankLinesForNothing() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("-- a comment; not a statement")).isEmpty();
            assertThat(client.ask("/* another */ ;")).isEmpty();
            assertThat(client.ask("   ")).isEmpty();
            assertThat(client.ask("SELECT 1 AS a -- really; one\n")).contains("| a |");
        }
    }

    @Test
    void takesCrlfAsTheEndOfALine() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT 'x' AS a\r")).contains("| x |").doesNotContain("\\r");
            assertThat(client.ask("\r")).isEmpty();
        }
    }

    @Test
    void showsWhatTheClusterRefusesAsARedLineAndGoesOn() throws IOException {
        node.failNextProposal(new ReplicaException.NoLeader("no quorum: 1 of 2 voters reachable.\nTry again later."));
        try (NcClient client = connect()) {
            assertThat(client.ask("INSERT INTO t VALUES (1); SELECT 2 AS a"))
                    .startsWith(error("no quorum: 1 of 2 voters reachable. Try again later.") + "+---+\n");
        }
    }

    @Test
    void survivesABugInTheEngine() throws IOException {
        engine.hook(call -> call.run(row -> {
            throw new IllegalStateException("a bug of the test's own");
        }));
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT 1")).startsWith(RED + "Error: internal error");
            assertThat(client.ask(".timer")).isEqualTo("off\n");
        }
    }

    @Test
    void survivesAResultThatDoesNotFitIntoMemory() throws IOException {
        engine.hook(call -> {
            throw new OutOfMemoryError("Java heap space");
        });
        try (NcClient client = connect()) {
            assertThat(client.ask("SELECT huge")).contains("needs more memory");
            assertThat(client.ask(".timer")).isEqualTo("off\n");
        }
    }

    @Test
    void answersAllLinesOfAClientThatHasEndedItsInputAndThenEndsTheSession() throws IOException {
        try (NcClient client = NcClient.dial(listen().port())) {
            client.send("CREATE TABLE t (a);\nINSERT INTO t VALUES (7);\nSELECT a FROM t;\n");
            client.endInput();
            assertThat(client.readToEnd())
                    .contains("0 rows affected\nlightraft=# 1 row affected\nlightraft=# +---+\n")
                    .endsWith("| 7 |\n+---+\nlightraft=# \n");
        }
    }

    @Test
    void saysGoodByeToQuit() throws IOException {
        for (String command : List.of(".quit", ".exit", " .QUIT; ")) {
            try (NcClient client = connect()) {
                client.send(command + "\nSELECT 1;\n");
                assertThat(client.readToEnd()).isEmpty();
            }
        }
    }

    @Test
    void vacuumSaysThatItDidNothingAndWhatToCall() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask("/* tidy */ vacuum main;"))
                    .startsWith("OK\n")
                    .contains("did nothing", "POST /admin/vacuum");
        }
    }
}
