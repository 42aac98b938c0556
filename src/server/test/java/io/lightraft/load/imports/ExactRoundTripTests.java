package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.server.format.OutputFormat;
import io.lightraft.server.format.OutputMode;
import io.lightraft.server.format.RowWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table that is exported and imported again has the same texts, and with --exact the same types too. */
class ExactRoundTripTests extends ImportTestBase {

    private static final List<String> TEXTS = List.of(
            "''",
            "' '",
            "'007'",
            "'12'",
            "'1.250'",
            "'1,5'",
            "'1,234.5'",
            "'1e5'",
            "'Inf'",
            "'X''00'''",
            "'\\x00'",
            "'t'",
            "'a|b'",
            "'a;b'",
            "' \"x\" y'",
            "'=1+1'",
            "'NULL'",
            "'a'||char(13)",
            "char(10, 9, 0, 64976)",
            "'Zoë'");
    private static final List<String> INTEGERS = List.of("0", "-7", "9223372036854775807", "-9223372036854775808");
    private static final List<String> REALS =
            List.of("1.0", "1.234", "0.1 + 0.2", "1e300", "-5e-324", "9e999", "-9e999");
    private static final List<String> BLOBS = List.of("x''", "x'00FF'", "x'31'");
    private static final List<String> ALL = Stream.of(TEXTS, INTEGERS, REALS, BLOBS, List.of("NULL", "NULL", "NULL"))
            .flatMap(List::stream)
            .toList();

    private static String export(String separator) throws IOException {
        return export(separator, OutputMode.CSV, /* exact= */ true);
    }

    private static String export(String separator, OutputMode mode, boolean exact) throws IOException {
        OutputFormat format = new OutputFormat();
        format.mode(mode, exact);
        format.separator(separator);
        format.headers(true);
        StringWriter text = new StringWriter();
        List<String> names = sql.rows("SELECT name FROM pragma_table_info('source')").stream()
                .map(row -> String.valueOf(row.get(0)))
                .toList();
        RowWriter out = format.open(text, names);
        for (List<Object> row : sql.rows("SELECT * FROM source")) {
            out.row(row.toArray());
        }
        out.end();
        return text.toString();
    }

    private static void assertSameValues(String description) {
        assertThat(sql.rows("SELECT * FROM t"))
                .as(description)
                .usingRecursiveComparison()
                .isEqualTo(sql.rows("SELECT * FROM source"));
    }

    private static String pick(List<String> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|"})
    void anyValuesComeBackWithTheOption(String separator) throws IOException {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (List<String> columns : List.of(List.of("a"), List.of("a", "b"), List.of("a", "b", "c"))) {
            dropTables();
            sql.run("CREATE TABLE source(" + String.join(", ", columns) + ")");
            sql.run(Stream.generate(() -> columns.stream()
                            .map(column -> pick(ALL, random))
                            .collect(Collectors.joining(", ", "(", ")")))
                    .limit(1 + random.nextInt(80))
                    .collect(Collectors.joining(", ", "INSERT INTO source VALUES", "")));
            String file = export(separator);

            imported(file, "exact=");

            assertSameValues("seed " + seed + ":\n" + file);
        }
    }

    @Test
    void tablesWithTheSameTypesNeedNoOption() throws IOException {
        String definition = "(id INTEGER PRIMARY KEY, s TEXT, i INTEGER, r REAL, b BLOB, any)";
        sql.run("CREATE TABLE source" + definition + "; CREATE TABLE t" + definition);
        for (int i = 0; i < ALL.size(); i++) {
            List<String> row =
                    Stream.of(TEXTS, INTEGERS, REALS, BLOBS, ALL).map(nth(i)).toList();
            sql.run("INSERT INTO source VALUES(NULL, " + String.join(", ", row) + ")");
        }

        imported(export(","));
        assertSameValues("an existing table");
        sql.run("DROP TABLE t");
        imported(export(","));
        assertSameValues("a new table");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+49 30",
                "+4930",
                "+49 301 234",
                "=1+1",
                "@ann",
                "-",
                "- item",
                "-x",
                "\t=1",
                "\n+1",
                "＝1",
                "'+49 30",
                "'007",
                "\\N",
                "C:\\new",
                "a\\\\b",
                "end\\"
            })
    void aTextComesBackWithoutAnyOption(String text) throws IOException {
        for (String separator : List.of(",", ";", "\t", "|")) {
            dropTables();
            sql.run("CREATE TABLE source(id INTEGER, note TEXT)");
            sql.run("INSERT INTO source VALUES(1, ?)", text);
            String file = export(separator, OutputMode.CSV, /* exact= */ false);

            imported(file);

            assertSameValues(file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"+49 30", "=1+1", "007", "MARCH1"})
    void theApostrophesOfAnExportForSpreadsheetsAreStoredOnlyOnRequest(String text) throws IOException {
        sql.run("CREATE TABLE source(id INTEGER, note TEXT)");
        sql.run("INSERT INTO source VALUES(1, ?)", text);
        String file = OutputFormat.BYTE_ORDER_MARK + export(",", OutputMode.EXCEL, /* exact= */ false);
        assertRefused(file, "line 2", "--format csv", "--text \"note\"");

        imported(file, "text=note");

        assertThat(rows()).isEqualTo("1,''" + text + "'");
    }

    private static Function<List<String>, String> nth(int index) {
        return values -> values.get(index % values.size());
    }
}
