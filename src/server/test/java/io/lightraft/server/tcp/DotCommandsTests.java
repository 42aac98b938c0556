package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DotCommandsTests extends ListenerTestSupport {

    @Test
    void helpNamesEveryCommand() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".help"))
                    .contains(".help", ".tables", ".schema [PATTERN]", ".nodes", ".status", ".consistency", ".timer")
                    .contains(".multiline", ".quit", "none, weak, auto, linearizable, strong");
        }
    }

    @Test
    void tablesListsTablesAndViewsButNoInternalOnes() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE zebra (a INTEGER PRIMARY KEY AUTOINCREMENT); CREATE VIEW ape AS SELECT 1;");
            client.ask("CREATE TABLE xlightraft (a); ANALYZE");
            assertThat(client.ask(".tables")).isEqualTo("""
                            +------------+
                            | name       |
                            +------------+
                            | ape        |
                            | xlightraft |
                            | zebra      |
                            +------------+
                            """);
            assertThat(client.ask(".tables %A")).contains("| zebra |").doesNotContain("ape");
        }
    }

    @Test
    void schemaPrintsStatementsThatCouldBeRunAgain() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t (a UNIQUE,\tb); CREATE INDEX t_b ON t (b); CREATE TABLE u (a);");
            String ofT = "CREATE TABLE t (a UNIQUE,\tb);\nCREATE INDEX t_b ON t (b);\n";
            assertThat(client.ask(".schema")).isEqualTo(ofT + "CREATE TABLE u (a);\n");
            assertThat(client.ask(".schema T")).isEqualTo(ofT);
            assertThat(client.ask(".schema \"t\";")).isEqualTo(ofT);
        }
    }

    @Test
    void takesNamesInQuotesAndOptionsAsSqlite3Does() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE 'a b'(x INTEGER PRIMARY KEY AUTOINCREMENT)");
            for (String name : List.of("a b", "'a b'", "\"a b\"", "A%")) {
                assertThat(client.ask(".tables " + name)).as(name).contains("| a b  |");
                assertThat(client.ask(".schema --indent " + name)).as(name).startsWith("CREATE TABLE 'a b'(x");
            }
            assertThat(client.ask(".schema sqlite_sequence")).isEqualTo("CREATE TABLE sqlite_sequence(name,seq);\n");
            assertThat(client.ask(".print 'a  b'   \"c\\td\"")).isEqualTo("a  b c\td\n");
        }
    }

    @Test
    void helpTellsOfOneCommandToo() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".help bail"))
                    .startsWith(".bail")
                    .contains("off: COMMIT commits")
                    .doesNotContain(".consistency");
            assertThat(client.ask(".help .tables")).startsWith(".tables").hasLineCount(1);
            assertThat(client.ask(".help nix")).contains("no help for");
        }
    }

    @Test
    void schemaOfAnUnknownTableIsAnError() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".schema nosuch")).isEqualTo(error("no such table: nosuch"));
            assertThat(client.ask(".schema ' OR 1 --")).isEqualTo(error("no such table: ' OR 1 --"));
            assertThat(client.ask(".schema")).isEmpty();
        }
    }

    @Test
    void theHabitsOfSqlite3DoNoHarm() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".dump")).contains("a node can't write your files", "backup app.sql");
            assertThat(client.ask(".once /tmp/rows.csv")).contains("Usage: .once KEY STATEMENT");
            assertThat(client.ask(".dbconfig defensive off")).isEmpty();
            assertThat(client.ask("SELECT 1 AS one")).contains("| one |");
            client.send(".exit 0\n");
            assertThat(client.readToEnd()).isEmpty();
        }
    }

    @Test
    void modeAndHeadersChooseTheFormatAsInSqlite3() throws IOException {
        String query = "SELECT 1 AS id, '=a, b' AS name, NULL AS n";
        try (NcClient client = connect()) {
            assertThat(client.ask(".mode csv")).isEmpty();
            assertThat(client.ask(query)).isEqualTo("1,\"=a, b\",\n");
            assertThat(client.ask("CREATE TABLE t(a)")).isEmpty();
            client.ask(".header ON");
            client.ask(".mode csv --exact");
            assertThat(client.ask(query)).isEqualTo("id,name,n\n1,\"=a, b\",\n");
            client.ask(".mode list");
            client.ask(".separator ;");
            client.ask(".nullvalue -");
            assertThat(client.ask(query)).isEqualTo("id;name;n\n1;=a, b;-\n");
            assertThat(client.ask("SELECT nope")).isEqualTo(error("no such column: nope"));

            assertThat(client.ask(".mode cvs")).contains("unknown mode", "csv, tsv");
            assertThat(client.ask(".headers maybe")).contains("Usage: .headers on|off");
            assertThat(client.ask(".mode")).isEqualTo("current output mode: list\n");
            client.ask(".mode box --wrap 30");
            client.ask(".headers off");
            assertThat(client.ask("SELECT 1 AS one")).isEqualTo("+---+\n| 1 |\n+---+\n");
        }
    }

    /** The node can't tell a terminal from a pipe, and programs read the other formats. */
    @Test
    void onlyTheTableEscapesControlCharacters() throws Exception {
        String query = "SELECT 'a' || char(27, 31, 13) || 'b' AS text";
        try (NcClient client = connect()) {
            assertThat(client.ask(query)).contains("a\\x1b").doesNotContain("\u001b");
            for (String mode : List.of("list", "line", "html", "csv", "tsv")) {
                client.ask(".mode " + mode);
                assertThat(client.ask(query)).as(mode).contains("a\u001b\u001f\rb");
            }
        }
    }

    @Test
    void nodesShowsTheMembers() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".nodes"))
                    .contains(
                            "| nodeId | clientAddress  | rpcAddress      | httpAddress    | voter | leader | reachable |"
                                    + " matchIndex | lag |")
                    .contains(
                            "| 0      | 127.0.0.1:6453 | 127.0.0.1:56453 | 127.0.0.1:4000 | yes   | no     | yes       |"
                                    + " 40         | 3   |")
                    .contains("| yes   | yes    | NULL      | 43         | 0   |");
        }
    }

    @Test
    void statusShowsTheNode() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".status"))
                    .contains("| property      | value  |", "| role          | LEADER |", "| term          | 7      |")
                    .contains("| commitIndex   | 42     |", "| failure       | NULL   |", "| impediment    | NULL   |");
        }
    }

    @Test
    void consistencyShowsAndSetsTheLevelOfTheFollowingReads() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".consistency")).isEqualTo("linearizable\n");
            client.ask("SELECT 1");
            assertThat(client.ask(".consistency NONE")).isEmpty();
            assertThat(client.ask(".consistency")).isEqualTo("none\n");
            client.ask("SELECT 1");
            client.ask(".tables");
            assertThat(client.ask(".consistency eventual"))
                    .isEqualTo(error("unknown level \"eventual\"."
                            + " Usage: .consistency LEVEL, one of none, weak, auto, linearizable, strong."));
            assertThat(engine.readOptions)
                    .extracting(ReadOptions::level)
                    .containsExactly(ReadLevel.LINEARIZABLE, ReadLevel.NONE, ReadLevel.NONE);
        }
    }

    @Test
    void levelNoneTakesALimitToHowOldItMayBe() throws IOException {
        try (NcClient client = connect()) {
            client.ask(".dialect sqlite"); // or the search for the dialect would be the read that is too old
            assertThat(client.ask(".consistency none 500MS;")).isEmpty();
            assertThat(client.ask(".consistency")).isEqualTo("none 500ms\n");
            client.ask("SELECT 1");
            assertThat(client.ask(".consistency none soon")).contains("\"soon\" is not a duration");
            assertThat(client.ask(".consistency weak 1s")).contains("only for the level none");
            assertThat(client.ask(".consistency"))
                    .as("a mistake changes nothing")
                    .isEqualTo("none 500ms\n");
            client.ask(".consistency none");
            client.ask("SELECT 1");
        }
        assertThat(engine.readOptions).extracting(ReadOptions::freshness).containsExactly(Duration.ofMillis(500), null);
    }

    @Test
    void onceIsAWriteWithAKey() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t (a); CREATE TABLE u (a); INSERT INTO u VALUES (1), (2)");
            for (int i = 0; i < 2; i++) {
                assertThat(client.ask(".once order-17 INSERT INTO t VALUES(';');"))
                        .isEqualTo("1 row affected\n");
            }
            assertThat(client.ask("SELECT group_concat(a) AS a FROM t")).contains("| ; |");
            assertThat(client.ask(".once order-19 CREATE TRIGGER x AFTER INSERT ON t BEGIN\nSELECT 1; END"))
                    .endsWith("0 rows affected\n");
            assertThat(client.ask(".schema t")).contains("CREATE TRIGGER x AFTER INSERT ON t BEGIN\nSELECT 1; END;");
            client.ask(".multiline off");
            assertThat(client.ask(".once failing DELETE FROM t; DELETE FROM nosuch"))
                    .endsWith(error("no such table: nosuch") + error("no statement on this line was applied"));
            assertThat(client.ask(".ONCE order-18   DELETE FROM t; DELETE FROM u"))
                    .isEqualTo("1 row affected\n2 rows affected\n");
            client.ask(".multiline on");
            assertThat(client.ask(".once order-17 DELETE FROM t"))
                    .contains("\"order-17\" was already used", "Nothing was done");
            node.failNextProposal(new ReplicaException.OutcomeUnknown("look"));
            assertThat(client.ask(".once lost DELETE FROM t")).contains("Send it again with the same key");
            for (String incomplete : List.of(".once", ".once key", ".once key;", ".once key  ;")) {
                assertThat(client.ask(incomplete)).contains("Usage: .once KEY STATEMENT");
            }
        }
        assertThat(engine.writeOptions)
                .extracting(options -> options.idempotencyKey() + " " + options.atomic())
                .containsSubsequence("order-17 false", "order-19 false", "order-18 true");
    }

    @Test
    void timerSaysHowLongEachStatementTook() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".timer on")).isEmpty();
            assertThat(client.ask(".timer")).startsWith("on\nTime: ");
            assertThat(client.ask("SELECT 1; SELEC")).containsPattern("(?s)Time: \\d+\\.\\d{3} ms\n.*Time: .* ms\n$");
            client.ask(".timer off");
            assertThat(client.ask("SELECT 1")).doesNotContain("Time");
        }
    }

    @Test
    void mistakesSayWhatWouldBeRight() throws IOException {
        try (NcClient client = connect()) {
            assertThat(client.ask(".tabels")).contains("unknown command .tabels");
            assertThat(client.ask(".timer maybe")).contains("invalid argument \"maybe\"", "Usage: .timer on|off");
            assertThat(client.ask(".nodes 3"))
                    .isEqualTo(error(".nodes takes no argument, but got \"3\". Usage: .nodes"));
        }
    }

    @Test
    void noWriteFollowsACommandThatWouldSaveData() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t(a); INSERT INTO t VALUES('kept')");
            for (String saving : List.of(
                    ".backup old.db",
                    ".bac old.db",
                    ".clone old.db",
                    ".output old.csv",
                    ".once old.csv",
                    ".once old.csv \nSELECT * FROM t",
                    ".once --bom old.csv\nSELECT * FROM t",
                    ".shell cp a b",
                    "SELECT writefile('old', a) FROM t")) {
                client.ask(saving);
                assertThat(client.ask("DELETE FROM t")).as(saving).contains("not run");
                client.ask(".continue");
            }
            for (String harmless :
                    List.of(".output", ".output stdout", ".tabels", ".once k INSERT INTO nosuch VALUES(1)")) {
                client.ask(harmless);
                assertThat(client.ask("UPDATE t SET a = a")).as(harmless).contains("1 row affected");
            }
        }
    }
}
