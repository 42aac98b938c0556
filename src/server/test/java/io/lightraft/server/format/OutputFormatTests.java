package io.lightraft.server.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFormatTests {

    private final OutputFormat format = new OutputFormat();

    private String print(OutputMode mode, List<String> names, Object[]... rows) throws IOException {
        format.mode(mode, false);
        return print(names, rows);
    }

    private String print(List<String> names, Object[]... rows) throws IOException {
        StringWriter out = new StringWriter();
        RowWriter writer = format.open(out, names);
        for (Object[] row : rows) {
            writer.row(row);
        }
        writer.end();
        return out.toString();
    }

    private static Object[] row(Object... values) {
        return values;
    }

    /** Returns a value as a spreadsheet reads it from a field. */
    private String field(OutputMode mode, boolean exact, Object value) throws IOException {
        format.mode(mode, exact);
        format.headers(false);
        format.lineEnd("");
        return print(List.of("a"), row(value))
                .replaceAll("(?s)^\"(.*)\"$", "$1")
                .replace("\"\"", "\"");
    }

    @Test
    void forASpreadsheetNoPartOfAFieldBecomesAFormulaWhereAnotherSeparatorIsExpected() throws IOException {
        assertThat(field(OutputMode.EXCEL, false, "x;=1+1;-2+3\n\" @a\t+b\r- SUM(1)"))
                .isEqualTo("x;'=1+1;'-2+3\n'\" @a\t'+b\r'- SUM(1)");
        assertThat(field(OutputMode.EXCEL, false, "40.7;-74.0")).isEqualTo("40.7;-74.0");
        assertThat(field(OutputMode.EXCEL, true, "x;=1+1")).isEqualTo("x;=1+1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x;=1+1", "x,=1", "call\n+49 170", "cc\t@ann", "ls\n-l\n- item (new)"})
    void plainCsvChangesNothingWithinAText(String text) throws IOException {
        assertThat(field(OutputMode.CSV, false, text)).isEqualTo(text);
        assertThat(field(OutputMode.TSV, false, text)).isEqualTo(text);
    }

    @Test
    void csvQuotesOnlyWhereNeededAndTellsEmptyTextFromNull() throws IOException {
        format.headers(true);
        assertThat(print(
                        OutputMode.CSV,
                        List.of("a,b", "c", "d"),
                        row("say \"hi\"", "two\nlines", "a;b"),
                        row(null, "", " x"),
                        row(-5L, 1e20, new byte[] {0, -1})))
                .isEqualTo(
                        "\"a,b\",c,d\n\"say \"\"hi\"\"\",\"two\nlines\",\"a;b\"\n,\"\",\" x\"\n-5,1.0e+20,X'00FF'\n");
        assertThat(print(OutputMode.TSV, List.of("a", "b"), row("x,y", "x\ty"))).isEqualTo("a\tb\nx,y\t\"x\ty\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+49 170", "-2+3", "@SUM(A1)", "\t=1", "\r=1", "\n=1", "  =1", "＝1", "=\"a,b\""})
    void aFormulaGetsAnApostropheOnlyForASpreadsheet(String text) throws IOException {
        assertThat(field(OutputMode.EXCEL, false, text)).isEqualTo("'" + text.replaceAll("[\t\r\n]", "$0'"));
        assertThat(field(OutputMode.EXCEL, true, text)).isEqualTo(text);
        assertThat(field(OutputMode.CSV, false, text)).isEqualTo(text);
        assertThat(field(OutputMode.TSV, false, text)).isEqualTo(text);
    }

    @Test
    void columnNamesAreProtectedToo() throws IOException {
        assertThat(print(OutputMode.EXCEL, List.of("=a", "-1", "007"))).isEqualTo("'=a,'-1,'007\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "007",
                "12345678901234567890",
                "1.10",
                "1,5",
                "1E5",
                "1-2",
                "3/4",
                "50%",
                "$5",
                "(5)",
                "12:30",
                "MARCH1",
                "Sept 2",
                "true",
                "#N/A",
                " 42"
            })
    void aSpreadsheetGetsTextThatLooksLikeSomethingElseAsText(String text) throws IOException {
        assertThat(field(OutputMode.EXCEL, false, text)).isEqualTo("'" + text);
        assertThat(field(OutputMode.CSV, false, text)).isEqualTo(text);
    }

    @Test
    void aSpreadsheetGetsNumbersDatesAndWordsUnchanged() throws IOException {
        for (Object value : List.of(-5L, -0.5, 999_999_999_999_999L, "2026-12-24", "May", "5 Main St", "a=b", "e5")) {
            assertThat(field(OutputMode.EXCEL, false, value)).isEqualTo(value.toString());
        }
        assertThat(field(OutputMode.EXCEL, false, Long.MIN_VALUE)).isEqualTo("'" + Long.MIN_VALUE);
        assertThat(field(OutputMode.EXCEL, false, Double.NEGATIVE_INFINITY)).isEqualTo("'-Inf");
        assertThat(field(OutputMode.EXCEL, false, "1 ".repeat(200_000) + "x")).startsWith("1 1");
    }

    @Test
    void semicolonsForASpreadsheetComeWithDecimalCommas() throws IOException {
        format.mode(OutputMode.EXCEL, false);
        format.separator(";");
        assertThat(print(List.of("a", "b"), row(-1.5, "x.y"))).isEqualTo("a;b\r\n-1,5;x.y\r\n");
    }

    @Test
    void jsonKeepsEveryValueAndColumn() throws IOException {
        Object[] row = row("\"ü\n", Long.MAX_VALUE, Double.POSITIVE_INFINITY, null, new byte[] {0, -1});
        List<String> names = List.of("a", "a", "a:1", "b", "c");
        String object = "{\"a\":\"\\\"ü\\n\",\"a:1\":9223372036854775807,\"a:1:1\":9e999,\"b\":null,\"c\":\"AP8=\"}";
        assertThat(print(OutputMode.JSON, names, row, row)).isEqualTo("[" + object + ",\n" + object + "]\n");
        assertThat(print(OutputMode.NDJSON, names, row, row)).isEqualTo(object + "\n" + object + "\n");
        assertThat(print(OutputMode.JSON, names)).isEqualTo("[]\n");
    }

    @Test
    void theOtherFormatsEscapeWhatWouldBreakThem() throws IOException {
        List<String> names = List.of("a", "b");
        Object[] row = row("<|'\n", null);
        assertThat(print(OutputMode.MARKDOWN, names, row))
                .isEqualTo("| a | b |\n| --- | --- |\n| \\<\\|'<br> | NULL |\n");
        assertThat(print(OutputMode.HTML, names, row)).isEqualTo("<TR><TD>&lt;|'\n</TD>\n<TD></TD>\n</TR>\n");
        assertThat(print(OutputMode.INSERT, names, row)).isEqualTo("INSERT INTO \"table\" VALUES('<|''\n',NULL);\n");
        assertThat(print(OutputMode.LINE, names, row(1L, 2L))).isEqualTo("    a = 1\n    b = 2\n");
    }

    @Test
    void everyFormatWritesRowsBeforeTheEnd() throws IOException {
        for (OutputMode mode : OutputMode.values()) {
            StringWriter out = new StringWriter();
            format.mode(mode, false);
            RowWriter writer = format.open(out, List.of("a"));
            for (long i = 1; i <= 1000; i++) {
                writer.row(row(i));
            }
            assertThat(out.toString()).as("%s", mode).contains("1000");
        }
    }
}
