package io.lightraft.server.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.server.RequestMemory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementReaderTests {

    /** Records what the reader passes to it. */
    private static final class Pieces implements StatementReader.Receiver {

        private final List<String> pieces = new ArrayList<>();
        private boolean lineByLine;

        @Override
        public void statement(String sql, int line) {
            if (!sql.isEmpty()) {
                pieces.add(line + " " + sql);
            }
        }

        @Override
        public void command(String command, int line) {
            pieces.add(line + " " + command);
            lineByLine = command.equals(".multiline off");
        }

        @Override
        public void unreadable(String problem, String text, int line) {
            pieces.add(line + "! " + problem);
        }

        @Override
        public void lineEnded(boolean withinStatement) {
            pieces.add(withinStatement ? "-" : "=");
        }

        @Override
        public boolean isLineByLine() {
            return lineByLine;
        }

        @Override
        public boolean isOver() {
            return pieces.contains("1 .quit");
        }
    }

    private static List<String> cut(String text, int together) throws IOException {
        Pieces pieces = new Pieces();
        StatementReader reader = new StatementReader(100, RequestMemory.ofHeap(1), Duration.ZERO, pieces);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length; at += together) {
            byte[] part = new byte[Math.min(together, bytes.length - at)];
            System.arraycopy(bytes, at, part, 0, part.length);
            reader.take(part, part.length);
        }
        reader.end();
        return pieces.pieces;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 11, 1000})
    void aScriptMeansTheSameWithEveryLineEnding(int together) throws IOException {
        String script = "-- comment\nSELECT 1; -- more\n.tables\n/* a\nb */\n# note\nSELECT\n2;\n\nquit\n";
        List<String> expected = cut(script, together);

        assertThat(expected).contains("2 SELECT 1", "3 .tables", "7 SELECT\n2");
        assertThat(cut(script.replace("\n", "\r"), together)).isEqualTo(expected);
        assertThat(cut(script.replace("\n", "\r\n"), together)).isEqualTo(expected);
    }

    @Test
    void aCrEndsNoLineWithinQuotesOrInAScriptWithLf() throws IOException {
        assertThat(cut("--\rSELECT 'a\rb';", 1000)).contains("2 SELECT 'a\rb'");
        assertThat(cut("-- a\nSELECT 1; -- b\rDROP TABLE t;", 1000)).containsExactly("=", "2 SELECT 1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 11, 1000})
    void linesWithLfMayFollowAScriptWithCr(int together) throws IOException {
        for (String script : List.of("-- a\rSELECT 1;\r", "-- a\rSELECT 1;\r-- b", ".tables\rSELECT 1;")) {
            assertThat(cut(script + "\n.status\n", together))
                    .contains("2 SELECT 1")
                    .anyMatch(piece -> piece.endsWith(" .status"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 11, 1000})
    void aScriptWithCrMayFollowACommandWithLf(int together) throws IOException {
        assertThat(cut(".login ann secret\n-- a\rSELECT 1;\r-- b\rSELECT 2;\r\n.quit\n", together))
                .contains("3 SELECT 1", "5 SELECT 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--", "#"})
    void aCommentWithOneCrBeforeItsLfIsRefused(String marker) {
        assertThatThrownBy(() -> cut(marker + " a\rDROP TABLE t;\nSELECT 1;\n", 1000))
                .hasMessageContaining("line 2 may be part of the comment");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 1000})
    void howTheBytesArriveMakesNoDifference(int together) throws IOException {
        assertThat(cut("""
                        -- é; nothing
                        .tables
                        SELECT 'ä;
                        b' ; SELECT 2 -
                          1;;
                        /* a
                         */ .once k1 INSERT
                        INTO t;
                        .multiline off
                        SELECT 3; SELECT 4
                        .once k2 a; b
                        SELECT 5; SELECT""", together))
                .containsExactly(
                        "=",
                        "2 .tables",
                        "=",
                        "-",
                        "3 SELECT 'ä;\nb' ",
                        "-",
                        "4 SELECT 2 -\n  1",
                        "=",
                        "-",
                        "-",
                        "7 .once k1 INSERT\nINTO t",
                        "=",
                        "9 .multiline off",
                        "=",
                        "10 SELECT 3",
                        "10 SELECT 4",
                        "=",
                        "11 .once k2 a; b",
                        "=",
                        "12 SELECT 5",
                        "12! not run because the input ended before its semicolon: SELECT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\nINSERT INTO `t`", "-- MySQL dump 10.13\nINSERT INTO t"})
    void theRowsOfAMySqlDumpAreNotRunIfTheyHaveEscapes(String start) throws IOException {
        assertThat(cut(start + " VALUES ('a\\nb');", 1000)).last().asString().contains("2! ", "backslash escapes");
    }

    @Test
    void lineBreaksOfWindowsBecomeOrdinaryOnesWithinTextsToo() throws IOException {
        assertThat(cut("SELECT 'a\r\nb\rc';\r\n.tables\r\n", 1))
                .containsExactly("-", "1 SELECT 'a\nb\rc'", "=", "3 .tables", "=");
    }

    @Test
    void byteOrderMarksAreSkippedWhereFilesWereJoined() throws IOException {
        assertThat(cut("\uFEFF.tables\n\uFEFFSELECT '\uFEFF';\n", 1))
                .containsExactly("1 .tables", "=", "2 SELECT '\uFEFF'", "=");
    }

    @Test
    void arrowKeysAreNotPartOfAStatement() throws IOException {
        assertThat(cut("\u001B[A\n\u001BOA\u001B[1;5D SELECT 1;\nSELECT '\u001B[31m';\n", 1))
                .containsExactly("=", "2 SELECT 1", "=", "3 SELECT '\u001B[31m'", "=");
    }

    @Test
    void nothingIsTakenBehindTheEnd() throws IOException {
        assertThat(cut(".quit\nSELECT 1;\n", 100)).containsExactly("1 .quit", "=");
    }

    @Test
    void aCommentThatIsLeftOpenIsNamed() throws IOException {
        assertThat(cut("SELECT 1;\n/* SELECT 2;\n", 100))
                .containsExactly("1 SELECT 1", "=", "-", "3! the input ended within a comment");
    }

    @Test
    void theCharacterForUnreadableOnesMayBeSentAsSuch() throws IOException {
        assertThat(cut("SELECT '\uFFFD';", 100)).containsExactly("1 SELECT '\uFFFD'");
    }
}
