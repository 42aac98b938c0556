package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Statements that span lines: typed, pasted, or whole files, sent as {@code nc -N} does. */
class ScriptTests extends ListenerTestSupport {

    private static final String CONTINUATION = "lightraft-# ";

    private String run(String script) throws IOException {
        return run(script.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends the script and returns the output after the greeting. */
    private String run(byte[] script) throws IOException {
        try (NcClient client = connect()) {
            client.send(script);
            client.endInput();
            return client.readToEnd();
        }
    }

    @Test
    void aStatementEndsAtItsSemicolonOnly() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE u (id); INSERT INTO u VALUES (1), (2), (3)");
            client.send("DELETE FROM u\n");
            assertThat(client.readUntil(CONTINUATION)).isEmpty();
            client.send("WHERE id = 2\n\n");
            assertThat(client.readUntil(CONTINUATION + CONTINUATION)).isEmpty();
            client.send("AND id < ';\n.quit';");
            assertThat(client.readUntil("affected\n")).isEqualTo(CONTINUATION + "1 row ");
            client.send("\n");
            assertThat(client.readUntil(NcClient.PROMPT)).isEmpty();
        }
    }

    @Test
    void aLineIsAStatementForProgramsThatSaySo() throws IOException {
        try (NcClient client = connect()) {
            client.ask(".multiline off");
            client.send("SELECT 1 AS a\nSELECT 2 AS b; SELECT 3 AS c\n");
            assertThat(client.readUntil(NcClient.PROMPT)).contains("| 1 |");
            assertThat(client.readUntil(NcClient.PROMPT)).contains("| 2 |", "| 3 |");
        }
    }

    @Test
    void aWholeFileIsRunThoughItsLastLineHasNoLineBreak() throws IOException {
        String file = """
                -- the schema
                .timer off
                /* of
                   people; */
                CREATE TABLE people (
                    id INTEGER PRIMARY KEY, -- theirs; not ours
                    name TEXT
                );

                CREATE TRIGGER shout AFTER INSERT ON people BEGIN
                    UPDATE people SET name = upper(name) WHERE id = new.id;
                END;
                INSERT INTO people (name)
                VALUES ('ann;
                bob'); SELECT name
                FROM people; /* over
                two lines */
                SELECT 'last' AS w;""";
        assertThat(run(file).replace(NcClient.PROMPT, "").replace(CONTINUATION, ""))
                .doesNotContain("Error")
                .contains("0 rows affected\n0 rows affected\n1 row affected\n")
                .contains("| ANN; |\n| BOB  |")
                .contains("| last |");
    }

    @Test
    void aFileThatWasCutOffHasItsLastStatementNamedAndNotRun() throws IOException {
        String begin = "CREATE TABLE t (a);\nINSERT INTO t VALUES (1);\n";
        assertThat(run(begin + "DELETE FROM t\nWHERE a = 1"))
                .endsWith(error("not run because the input ended before its semicolon: DELETE FROM t WHERE a = 1", 3));
        assertThat(run("SELECT count(*) AS n FROM t;")).contains("| 1 |");
    }

    @Test
    void anErrorNamesTheLineWhereItsStatementBegan() throws IOException {
        assertThat(run("/* a\nb */ SELECT 1;\n\nSELECT\n*\nFROM nosuch; SELEC;\n"))
                .contains(error("no such table: nosuch", 4), error("near \"SELEC\": syntax error", 6));
    }

    @Test
    void aDumpInUtf16IsCalledSo() throws IOException {
        for (String encoding : new String[] {"UTF-16", "UTF-16LE"}) {
            assertThat(run("CREATE TABLE t (a);\n".getBytes(encoding)))
                    .contains("the input is UTF-16, but has to be UTF-8.", "The session ends.")
                    .containsOnlyOnce("Error");
        }
    }

    @Test
    void aBadByteSpoilsItsStatementAndNoneOfItIsTakenForAnother() throws IOException {
        run("CREATE TABLE t (a); INSERT INTO t VALUES (1);");
        byte[] script = "INSERT INTO t VALUES ('?\n;DELETE FROM t;\n');\nSELECT count(*) AS n FROM t;"
                .getBytes(StandardCharsets.UTF_8);
        script[23] = (byte) 0xE9;
        assertThat(run(script)).contains("invalid byte 0xE9", "not run. (line 1)", "| 1 |");
    }

    @Test
    void anEndlessStatementEndsTheSessionAndNamesTheLimit() throws IOException {
        assertThat(run("SELECT 1\n".repeat(2000))).contains("line 1 is longer than 10000 bytes", "The session ends");
    }

    @Test
    void theFirstErrorEndsTheSessionWhereThatIsWished() throws IOException {
        assertThat(run("SELEC;\n.bail on\nSELECT 1 AS a; SELEC; SELECT 2 AS b;\nSELECT 3 AS c;\n"))
                .contains("| 1 |")
                .doesNotContain("| 2 |", "| 3 |")
                .endsWith(error("near \"SELEC\": syntax error", 3)
                        + error("ending the session after an error, because .bail is on."));
    }
}
