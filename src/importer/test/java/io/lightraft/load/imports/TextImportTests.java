package io.lightraft.load.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.lightraft.node.api.ReplicaException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextImportTests extends ImportTestBase {

    private static final String CLEAN = "id,name,price\n1,\"Zoë, Jr.\",1234.5\n2,,-0.25\n";
    private static final String OBJECTS =
            "{\"id\":1,\"name\":\"Zoë, Jr.\",\"price\":1234.5}\n{\"price\":-0.25,\"id\":2}";

    static Stream<Arguments> sameRows() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(CLEAN.getBytes(UTF_8));
        }
        Stream<String> texts = Stream.of(
                CLEAN,
                CLEAN.strip(),
                "\uFEFF" + CLEAN.replace("\n", "\r\n"),
                CLEAN.replace("\n", "\r"),
                CLEAN.replace("\n", ",\n"),
                CLEAN.replace("\n", "\n  \n,,\n"),
                "\n\n" + CLEAN,
                "Prices in March\n" + CLEAN,
                "Prices\n" + CLEAN,
                "Prices,,\n,,\n" + CLEAN,
                "Exported,2024-03-01\nBy,Ann\n\n" + CLEAN,
                "# by Ann, Bob, Cy, Di\n" + CLEAN,
                "id;name;price\n1;Zoë, Jr.;1234,5\n2;;-0,25\n",
                "sep=;\nid;name;price\n1;Zoë, Jr.;1.234,5\n2;;\u22120,25\n",
                "id;name;price\n1;Zoë, Jr.;1\u00A0234,5\n2;;-0,25\n",
                "id\tname\tprice\n1\tZoë, Jr.\t1,234.5\n2\t\t-2.5e-1\n",
                "id|name|price\n1|Zoë, Jr.|1234.50\n2||-.25\n",
                "id, name, price\n1, \"Zoë, Jr.\", 1234.5\n2, , -0.25\n",
                "id ,name ,price \n 1,\"Zoë, Jr.\",1234.5 \n2,,-0.25\n",
                "\"id\",\"name\",\"price\"\n\"1\",\"Zoë, Jr.\",\"1234.5\"\n\"2\",\"\",\"-0.25\"\n",
                OBJECTS,
                "// prices\n[" + OBJECTS.replace("\n", ",\n") + ",]");
        Stream<byte[]> encoded = Stream.of("UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM")
                .map(name -> CLEAN.getBytes(Charset.forName(name)));
        return Stream.of(texts.map(text -> text.getBytes(UTF_8)), encoded, Stream.of(packed.toByteArray()))
                .flatMap(Function.identity())
                .map(bytes -> arguments(new String(bytes, UTF_8).replaceAll("\\p{C}", " "), bytes));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void sameRows(String shown, byte[] file) throws IOException {
        imported(file);

        assertThat(definition()).isEqualTo("CREATE TABLE \"t\"(\"id\" INTEGER, \"name\" TEXT, \"price\" REAL)");
        assertThat(rows()).isEqualTo("1,'Zoë, Jr.',1234.5 / 2,NULL,-0.25");
    }

    @Test
    void typeDetectionKeepsTextThatANumberWouldChange() throws IOException {
        List<String> values = List.of(
                "007",
                "12345678901234567890",
                "9223372036854775808",
                "+4930123",
                "12E3",
                "-0",
                "0.12345678901234567890",
                "1e+999",
                "1e-999",
                "0x1F",
                "5.",
                "192.168.100.200",
                "555 123 456",
                "00.5",
                "NaN");

        imported(IntStream.range(0, values.size()).mapToObj(i -> "c" + i).collect(Collectors.joining(",")) + "\n"
                + "1,".repeat(values.size()) + "\n" + String.join(",", values));

        assertThat(sql.rows("SELECT * FROM t WHERE rowid = 2").get(0)).isEqualTo(values);
    }

    @Test
    void numbersAreExact() throws IOException {
        imported("a,b,c\n-9223372036854775808,0.30000000000000004,9007199254740993\n9223372036854775807,1e-300,0.5");

        assertThat(rows())
                .isEqualTo(
                        "-9223372036854775808,0.30000000000000004,'9007199254740993' / 9223372036854775807,1.0E-300,'0.5'");
    }

    @Test
    void pointsOutNumbersThatMayBeVersions() throws IOException {
        String file = "\"v, new\",price\n1.9,1.90\n1.10,1.10\n";
        assertThat(imported(file, "table=u").notes()).singleElement().asString().contains("--text \"v, new\"");

        imported(file, "text=v, new");

        assertThat(rows()).isEqualTo("'1.9',1.9 / '1.10',1.1");
    }

    @Test
    void theLastRowDecidesTypesToo() throws IOException {
        ImportResult result = imported("a;b;c\n" + "1,5;1;7\n".repeat(1_500) + "n/a;2,5;007\n");

        assertThat(rows("SELECT DISTINCT * FROM t")).isEqualTo("'1,5',1.0,'7' / 'n/a',2.5,'007'");
        assertThat(result.notes()).anyMatch(note -> note.contains("line 1502 has \"n/a\""));
    }

    @Test
    void quotesKeepLineBreaksAndTellEmptyTextFromNull() throws IOException {
        imported("a,b,n\n\"x\r\n\"\"y\"\"\",\"\",\"\"\n 5\" disk ,,1\n");

        assertThat(rows()).isEqualTo("'x\r\n\"y\"','',NULL / ' 5\" disk ',NULL,1");
    }

    @Test
    void namesUnnamedAndRepeatedColumns() throws IOException {
        imported(",a,A,\"x\"\"y\"\n0,1,2,3\n", "name=t.csv.gz");

        assertThat(rows("SELECT name FROM pragma_table_info('t')")).isEqualTo("'column1' / 'a' / 'A_2' / 'x\"y'");
    }

    static Stream<Arguments> anOptionSettlesWhatIsAmbiguous() {
        return Stream.of(
                arguments("a;b\nx;1.234\n", "--decimal", "decimal=comma", "'x',1234"),
                arguments("a;b\nx;1,234\n", "--text", "text=b", "'x','1,234'"),
                arguments("a,b;c\n1,2;3\n", "--delimiter", "delimiter=;", "1.2,3"),
                arguments("1,Ann\n2,Bob\n", "--no-header", "header=false", "1,'Ann' / 2,'Bob'"),
                arguments("land,2024\nPeru,7\n", "--header", "header=true", "'Peru',7"),
                arguments("Full name\nDoe, Jo\nRoe, Al\n", "--delimiter", "delimiter=tab", "'Doe, Jo' / 'Roe, Al'"),
                arguments("tags\nred;new\nblue;old\n", "--delimiter", "delimiter=tab", "'red;new' / 'blue;old'"),
                arguments("Who,,Score,\na,b,c,d\nx,y,1,2\n", "--skip 1", "skip=1", "'x','y',1,2"),
                arguments("a\tb\n\"So\" what\t1\n", "--quote none", "quote=none", "'\"So\" what',1"),
                arguments("{\"n\":[[1]],\"data\":[{\"a\":1},{\"a\":2}]}", "--key", "key=data", "1 / 2"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource
    void anOptionSettlesWhatIsAmbiguous(String file, String advice, String option, String rows) throws IOException {
        assertRefused(file, advice);

        imported(file, option);

        assertThat(rows()).isEqualTo(rows);
    }

    @Test
    void oneOptionSettlesTheDecimalMarkOfAllColumns() throws IOException {
        String file = "a;b;c;d\n1,234;1.000,5;45.000;7 000\n";
        assertRefused(file.replace("1.000,5", "1"), "column \"a\"", "--decimal");

        ImportResult result = imported(file, "decimal=comma");

        assertThat(result.notes()).anyMatch(note -> note.contains("--text \"d\""));
        assertThat(rows()).isEqualTo("1.234,1000.5,45000,7000");
    }

    @Test
    void whatMayBeAListStaysTextWithANote() throws IOException {
        assertThat(imported("a,b\n\"1,2\",x\n").notes())
                .singleElement()
                .asString()
                .contains("--decimal comma");
        assertThat(imported("a,b\n\"100,200\",x\n", "table=u").notes())
                .singleElement()
                .asString()
                .contains("--decimal point");
        assertThat(rows("SELECT t.a, u.a FROM t, u")).isEqualTo("'1,2','100,200'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "windows-1252 Zürich",
                "windows-1250 Győr",
                "windows-1251 Москва",
                "Shift_JIS 東京都",
                "GBK 北京市",
                "MacRoman Zürich"
            })
    void asksForTheEncodingOfTextThatIsNotUtf8(String example) throws IOException {
        String[] words = example.split(" ");
        byte[] file = ("id,city\n1," + words[1]).getBytes(words[0]);
        assertRefused(file, "line 2", "--encoding windows-1252");

        imported(file, "encoding=" + words[0]);

        assertThat(rows()).isEqualTo("1,'" + words[1] + "'");
    }

    @Test
    void namesTheLineOfAnInvalidByteFarIntoTheFile() {
        byte[] file = ("a,b\r\n" + "é,1\r\n".repeat(30_000) + "x,2").getBytes(UTF_8);
        file[file.length - 1] = (byte) 0xC3;

        assertRefused(file, "line 30002:", "invalid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void asksForTheEncodingOfWideTextWithoutAByteOrderMark(String encoding) throws IOException {
        byte[] file = "id,city\n1,Bern".getBytes(encoding);
        assertRefused(file, "line 1", "--encoding");

        imported(file, "encoding=" + encoding);

        assertThat(rows()).isEqualTo("1,'Bern'");
    }

    @Test
    void reportsABadRowWithItsLine() {
        String start = "a,b\n\"two\nlines\",1\n\n";
        assertRefused(start + "x,1,2\n", "line 5:", "found 3");
        assertRefused(start + "x\n", "line 5:", "found 1");
        assertRefused(start + "x,\"open\ny,2\n", "line 5:", "never closed");
        assertRefused(start + "\"open,1\n", "line 5:", "never closed");
        assertRefused("a,b\n1,2,3\n4,5,6\n", "line 2:", "found 3");
        byte[] mixed = "a,b\né,1\nx,2".getBytes(UTF_8);
        mixed[mixed.length - 3] = (byte) 0xE9;
        assertRefused(mixed, "line 3:", "invalid UTF-8");
        assertRefused("{\"a\":1}\n{\"a\":}\n", "line 2:", "invalid JSON");
        assertRefused("[{\"a\":1},\n{\"a\":2}", "line 2:", "invalid JSON");
        assertRefused("[{\"a\":1},\n7]", "line 2:", "expected an object");
        assertRefused("{\"a\":1}\n{\"a\":1,\"a\":2}", "line 2:", "twice");
        assertRefused("{\"a\":1}\n{\"a\":\"\\ud800\"}", "line 2:", "surrogate");
        assertRefused("", "empty");
        assertRefused(" \n,,\n", "no rows");
        assertRefused("CREATE TABLE t(a, b);", "lightraft load");
        assertRefused("<!DOCTYPE html>\n<table><tr><td>a, b</td></tr>\n</table>", "HTML or XML");
        assertRefused("<?xml version=\"1.0\"?>\n<Workbook/>", "HTML or XML");

        assertThat(rows("SELECT name FROM sqlite_schema")).isEmpty();
    }

    @Test
    void jsonValuesKeepTheirTypes() throws IOException {
        imported("[{\"a\":\"1\",\"b\":true,\"c\":{\"x\":[1.10]},\"d\":1},{\"d\":12345678901234567890,\"e\":0.5}]");

        assertThat(rows()).isEqualTo("'1',1,'{\"x\":[1.10]}',1,NULL / NULL,NULL,NULL,'12345678901234567890',0.5");
    }

    @Test
    void refusesReservedNamesAndInvalidOptions() {
        for (String option : List.of(
                "table=_lightraft_state",
                "table=sqlite_schema",
                "table=sqlite_x",
                "table= ",
                "skip=-1",
                "encoding=elvish",
                "delimiter=ab",
                "delimiter=\"",
                "quote=,",
                "format=xml",
                "text=prize",
                "name=")) {
            assertThatThrownBy(() -> imported(CLEAN, option), option).isInstanceOf(ReplicaException.Rejected.class);
        }
    }
}
