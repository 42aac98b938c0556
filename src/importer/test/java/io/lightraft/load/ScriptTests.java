package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTests {

    @Test
    void aStatementThatIsTooLongIsReportedWithItsOwnLine() throws IOException {
        String text = "SELECT 1;\n\n-- next\nSELECT '" + "x".repeat(100) + "';";
        Script script = new Script(new ByteArrayInputStream(text.getBytes(UTF_8)), 50);

        assertThat(script.next()).isEqualTo("SELECT 1");
        assertThatThrownBy(script::next).hasMessageContaining("longer than 50 bytes (statementBytes) (line 4)");
    }

    private static Script script(String text) throws IOException {
        return new Script(new ByteArrayInputStream(text.getBytes(UTF_8)), 1000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-- MySQL dump 10.13\nINSERT INTO t VALUES (1,'a\\nb');",
                "/*!40101 SET NAMES utf8mb4 */;\nINSERT INTO t VALUES (1,'100\\%');",
                "\nINSERT INTO `t` VALUES (1,'x'),(2,'{\\\"a\\\":1}');",
                "\nREPLACE INTO `t` (`a`) VALUES ('C:\\\\Users');",
                "\nINSERT INTO `t` VALUES ('it\\'s'),('isn\\'t');"
            })
    void theEscapesOfMySqlAreRefused(String text) throws IOException {
        assertThatThrownBy(script(text)::next).hasMessageContainingAll("backslash escapes", "(line 2)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES(replace('a\\nb','\\n',char(10)))",
                "INSERT INTO `t` VALUES('C:\\new', 'C:\\Users')",
                "INSERT INTO t VALUES('\n-- MySQL dump\n', 'a\\nb')"
            })
    void backslashesAreOrdinaryTextInOtherScripts(String sql) throws IOException {
        assertThat(script(sql + ";").next()).isEqualTo(sql);
    }

    @Test
    void aDumpOfMySqlWithAnsiQuotesIsRefusedToo() throws IOException {
        Script dump = script("-- MySQL dump\nINSERT INTO \"t\" VALUES('a\\nb')");

        assertThatThrownBy(dump::next).hasMessageContaining("backslash escapes");
    }

    @Test
    void aCommentLineMayBeLongerThanAnyStatement() throws IOException {
        String text = "#" + "x".repeat(200_000) + "\nSELECT 1;";
        Script script = new Script(new ByteArrayInputStream(text.getBytes(UTF_8)), 50);

        assertThat(script.next()).isEqualTo("SELECT 1");
    }
}
