package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a file doesn't prove is asked for, and the option that the refusal names gets the file in. */
class AmbiguousFilesTests extends ImportTestBase {

    private static final String PAYMENTS = "day,payee,sum\n2024-05-01,Inn,7.5\n2024-05-02,Bus,2.5\n";
    private static final String PAID = "'2024-05-01','Inn',7.5 / '2024-05-02','Bus',2.5";

    static Stream<Arguments> theNamedOptionWorks() {
        return Stream.of(
                arguments("a;b\nx;12.500\n", "--decimal comma", "decimal=comma", "'x',12500"),
                arguments("a|b\nx|12,500\n", "--decimal point", "decimal=point", "'x',12500"),
                arguments("a;b\n0,5;12.500\n", "--decimal comma", "decimal=comma", "0.5,12500"),
                arguments("a,b\n\"0,5\",12.500\n", "--decimal comma", "decimal=comma", "0.5,12500"),
                arguments(
                        "1 May 2024,Inn,\n2 May 2024,Bus,3\n",
                        "--no-header",
                        "header=false",
                        "'1 May 2024','Inn',NULL / '2 May 2024','Bus',3"),
                arguments("Inn,$7.50\nBus,$2.50\n", "--no-header", "header=false", "'Inn','$7.50' / 'Bus','$2.50'"),
                arguments("Inn,,7.5\nBus,2.5,\n", "--no-header", "header=false", "'Inn',NULL,7.5 / 'Bus',2.5,NULL"),
                arguments(
                        "Al,al@example.org\nBo,bo@example.org\n",
                        "--no-header",
                        "header=false",
                        "'Al','al@example.org' / 'Bo','bo@example.org'"),
                arguments("A17,N/A\nA18,4.5\n", "--no-header", "header=false", "'A17','N/A' / 'A18','4.5'"),
                arguments("x,y\n1,2\n\na,b,c\n3,4,5\n6,7,8\n", "--skip 3", "skip=3", "3,4,5 / 6,7,8"),
                arguments("x,y\n1,2\n\u001A", "--skip-last 1", "skip-last=1", "1,2"),
                arguments("a;b;c\nx;-1,50\ny;2,50\n", "--ragged", "ragged=", "'x',-1.5,NULL / 'y',2.5,NULL"),
                arguments("n,a\n1, \"hi\" Al\n2,\"x,y\"\n", "--quote loose", "quote=loose", "1,' \"hi\" Al' / 2,'x,y'"),
                arguments("Al,staff\nBo,staff\n", "--no-header", "header=false", "'Al','staff' / 'Bo','staff'"),
                arguments(
                        "Pizza toppings\nham|egg\nfig|nut\n",
                        "--delimiter tab",
                        "delimiter=tab",
                        "'ham|egg' / 'fig|nut'"),
                arguments("Bank,North\nOwner,Al\nYear,2024\nKind,Giro\n\n" + PAYMENTS, "--skip 5", "skip=5", PAID),
                arguments("Bank,North,\nOwner,Al,\n" + PAYMENTS, "--skip 2", "skip=2", PAID),
                arguments("Bank,North\n\nday,sum\n2024-05-01,7.5\n", "--skip 2", "skip=2", "'2024-05-01',7.5"),
                arguments(PAYMENTS + "Balance,10.0\n", "--skip-last 1", "skip-last=1", PAID),
                arguments(
                        (PAYMENTS + "\nEnd\n\"Thank\" you\n\n").replace("\n", "\r\n"),
                        "--skip-last 2",
                        "skip-last=2",
                        PAID),
                arguments(PAYMENTS + "\n" + "Small print\n".repeat(40), "--skip-last 40", "skip-last=40", PAID),
                arguments("a,b,c\n1,2\n3,4,5\n", "--ragged", "ragged=", "1,2,NULL / 3,4,5"),
                arguments("a,b\n1,2\n3,4,5\n6,7\n", "--ragged", "ragged=", "1,2,NULL / 3,4,5 / 6,7,NULL"),
                arguments("a,n\n\"the \"Swan\" Inn\"\",1\n", "--quote loose", "quote=loose", "'the \"Swan\" Inn\"',1"),
                arguments(
                        "a,n\n\"say \\\"hi\\\", \"\"Al\"\"\",1\n",
                        "--quote loose",
                        "quote=loose",
                        "'say \"hi\", \"Al\"',1"),
                arguments(
                        "{\"r\":{\"n\":[{}],\"a.b\":[{\"x\":1},{\"x\":2}]}}", "--key \"r.a.b\"", "key=r.a.b", "1 / 2"),
                arguments(
                        json("{'u1':{'x':1},'u2':{'x':2},'u3':null}"),
                        "--key \"*\"",
                        "key=*",
                        "'u1',1 / 'u2',2 / 'u3',NULL"),
                arguments(
                        json("{'n':2,'users':{'7':{'key':'a'},'9':{'key':'b'}}}"),
                        "--key \"users.*\"",
                        "key=users.*",
                        "'7','a' / '9','b'"),
                arguments(
                        json("{'u1':{'x':[{},{},{}]},'u2':{'x':[]}}"),
                        "--key \"*\"",
                        "key=*",
                        "'u1','[{},{},{}]' / 'u2','[]'"),
                arguments(
                        json("{'a':{'x':1},'b':{'x':2}}"),
                        "--format ndjson",
                        "format=ndjson",
                        "'{\"x\":1}','{\"x\":2}'"),
                arguments("[{\"page\":1},[{\"x\":1},{\"x\":2}]]", "--key 1", "key=1", "1 / 2"),
                arguments("[[\"a\",\"b\"],[1,\"x\"]]", "--header", "header=true", "1,'x'"),
                arguments("[[1,\"x\"],[2,null]]", "--no-header", "header=false", "1,'x' / 2,NULL"));
    }

    private static String json(String withApostrophes) {
        return withApostrophes.replace('\'', '"');
    }

    @ParameterizedTest(name = "{index}: {2}")
    @MethodSource
    void theNamedOptionWorks(String file, String advice, String option, String rows) throws IOException {
        assertRefused(file, advice);

        imported(file, option);

        assertThat(rows()).isEqualTo(rows);
    }

    static Stream<Arguments> needsNoOption() {
        return Stream.of(
                arguments("code,n\nA1\t,1,\nB2\t,2,\n", "'A1\t',1 / 'B2\t',2"),
                arguments("Export\n\ncode,n,id\nA\t,1,\"7\t\",\nB\t,2,\"8\t\",\n", "'A\t',1,7 / 'B\t',2,8"),
                arguments("a,n\n\"x, y\" \t,1\n", "'x, y',1"),
                arguments("n,a\n1,\"x\ry\"\n2,z\n", "1,'x\ry' / 2,'z'"),
                arguments("n,a\n1,x\uFDD0\n2,\uFDD0\n3,z\n", "1,'x\uFDD0' / 2,'\uFDD0' / 3,'z'"),
                arguments("n,a\n1,\"p;q\nr;s\nt;u\nv;w\"\n", "1,'p;q\nr;s\nt;u\nv;w'"),
                arguments("kg\tn\n2.375\t4\n", "2.375,4"),
                arguments("m;kg\n0,5;2,375\n", "0.5,2.375"),
                arguments("m;kg\n0.5;2.375\n", "0.5,2.375"),
                arguments("sum,n\n\"7,000.5\",\"8,000\"\n", "7000.5,8000"),
                arguments("sum;n\n7 000,5;8 000\n", "7000.5,8000"),
                arguments("sum;phone\n7.000,5;600 700 800\n", "7000.5,'600 700 800'"),
                arguments("n,m,zip\n\"5\",6,\"01\"\n\"7\",\"8\",\"10\"\n", "5,6,'01' / 7,8,'10'"),
                arguments("word,kind\nword,noun\nsay,verb\n", "'word','noun' / 'say','verb'"),
                arguments(json("{'from':{'x':1},'to':{'x':2}}\n"), "'{\"x\":1}','{\"x\":2}'"),
                arguments(json("{'n':[1],'errors':[],'data':[{'x':1},{'x':2}]}"), "1 / 2"),
                arguments(json("{'head':{'ms':3},'body':{'a.b':[{'x':[{}]}]}}\n"), "'[{}]'"),
                arguments("land,1/22/20\nPeru,7\n", "'Peru',7"),
                arguments("a;b\nx;+1,5\ny;-2\n", "'x',1.5 / 'y',-2.0"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void needsNoOption(String file, String rows) throws IOException {
        imported(file);

        assertThat(rows()).isEqualTo(rows);
    }

    static Stream<Arguments> whatIsLikelyGetsANote() {
        return Stream.of(
                arguments("Al,Rome\nBo,Oslo\n", "--no-header"),
                arguments("a;b\n1,5;12 000\n", "If that is a number, use --decimal comma"),
                arguments("a\tkg\nx\t1.250\n", "--decimal comma"),
                arguments("m;kg\n0,5;2,375\n", "as in the other columns"),
                arguments("a,n\nx,\"5\"\n", "--text \"n\""),
                arguments(json("{'page':{'items':[{'x':1},{'x':2}]}}"), "the rows were taken from \"page.items\""),
                arguments("a,kg\nx,1.250\n", "--decimal comma"),
                arguments("a;b;c\nx;1,5;2,5\n", "columns \"b\", \"c\": numbers were read like 1.234,5"),
                arguments(PAYMENTS + ",Closing balance,10.0\n", "--skip-last"),
                arguments(PAYMENTS + PAYMENTS, "line 4: the header is repeated"),
                arguments(PAYMENTS + ",,\n,,\n", "line 4 and 1 more"),
                arguments("n,a\n1,t\n2,f\n", "BOOLEAN"),
                arguments("a,n\nx,1\ny,2\nz,NA\n", "--null 'NA'"),
                arguments(json("[null,{'x':1},null,{'x':2}]"), "null in place of a row was skipped, 2 in all"),
                arguments(json("{'AD':'Andorra','AE':'Emirates'}"), "--key \"*\""),
                arguments(json("[{'a':{'x':1},'b':{'x':2}}]"), "--key \"*\""));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void whatIsLikelyGetsANote(String file, String note) throws IOException {
        assertThat(imported(file).notes()).anyMatch(each -> each.contains(note));
    }

    @ParameterizedTest
    @CsvSource({
        "cp932, windows-31j, 桧檜～①",
        "Shift-JIS, windows-31j, ㈱髙",
        "gb2312, GBK, 镕喆",
        "cp936, x-mswin-936, 镕€",
        "euc-kr, x-windows-949, 똠",
        "cp949, x-windows-949, 똠",
        "big5, x-windows-950, 碁€",
        "cp874, x-windows-874, ก€…",
        "latin1, windows-1252, “€”",
        "iso-8859-9, windows-1254, ğ€",
        "cp1251, windows-1251, Ж",
        "macintosh, x-MacRoman, ü",
        "utf-16, UTF-16LE, é",
        "utf-16, UTF-16, é",
        "windows-1252, x-UTF-16LE-BOM, é",
        "koi8-u, KOI8-U, ї"
    })
    void encodingsHaveTheNamesOfBrowsersAndWindows(String name, String writtenIn, String text) throws IOException {
        imported(("n,a\n1," + text + "\n").getBytes(Charset.forName(writtenIn)), "encoding=" + name);

        assertThat(rows()).isEqualTo("1,'" + text + "'");
    }

    @Test
    void aDryRunShowsTheDecisionsAndChangesNothing() throws IOException {
        int entries = node.committed.size();

        ImportResult result = imported("Prices\n\nzip;price\n" + "01067;1,5\n;2\n".repeat(10), "dry-run=");

        assertThat(result.dryRun()).isTrue();
        assertThat(result.readAs()).contains("UTF-8", "';'", "header on line 3");
        assertThat(result.tables().get(0).rows()).isEqualTo(20);
        assertThat(result.tables().get(0).firstRows().toString()).startsWith("[['01067', 1.5], [NULL, 2]");
        assertThat(result.tables().get(0).firstRows()).hasSize(5);
        assertThat(node.committed).hasSize(entries);
        assertThatThrownBy(() -> imported("1,2\n", "dry-run=")).hasMessageContaining("--no-header");
    }

    @Test
    void linesOfArraysAreNotTakenForOneColumn() throws IOException {
        String file = "[1,2]\n[3,4]\n";
        assertThatThrownBy(() -> imported(file, "header=false")).hasMessageContaining("--format ndjson");

        imported(file, "header=false", "format=ndjson");

        assertThat(rows()).isEqualTo("1,2 / 3,4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "[7]", "{\"x\":7}"})
    void moreKeysThanColumnsBecomeRows(String value) throws IOException {
        String file = IntStream.range(0, 2_500)
                .mapToObj(i -> "\"id" + i + "\":" + value)
                .collect(Collectors.joining(",", "{", "}"));
        assertRefused(file, "--key \"*\"");
        assertThatThrownBy(() -> imported("{\"data\":" + file + "}", "key=data"))
                .hasMessageContaining("--key \"data.*\"");

        imported(file, "key=*");

        assertThat(rows("SELECT count(DISTINCT key), max(key) FROM t")).isEqualTo("2500,'id999'");
    }

    @Test
    void aRowsOwnKeyAndValueAreKeptBesideThoseOfTheObject() throws IOException {
        imported(json("{'a':{'value':1,'key':'own'},'b':2}"), "key=*");

        assertThat(rows("SELECT key, key_2, value FROM t")).isEqualTo("'a','own',1 / 'b',NULL,2");
    }

    @Test
    void aFirstRowThatNamesAColumnByChanceMayBeData() throws IOException {
        sql.run("CREATE TABLE t(day, payee, fee)");
        String file = "2024-05-01,Fee,7.5\n";
        assertRefused(file, "--no-header");

        imported(file, "header=false");

        assertThat(rows()).isEqualTo("'2024-05-01','Fee',7.5");
    }

    @Test
    void aFirstRowOfOneFieldMayHaveAnotherDelimiter() throws IOException {
        sql.run("CREATE TABLE t(name TEXT, city TEXT)");
        String file = "Al~Rome\nBo~Oslo\n";
        assertThatThrownBy(() -> imported(file, "header=false")).hasMessageContaining("use --delimiter");

        imported(file, "header=false", "delimiter=~");

        assertThat(rows()).isEqualTo("'Al','Rome' / 'Bo','Oslo'");
    }

    @Test
    void theOnlyRowIsNoFooter() throws IOException {
        assertThat(imported("Total,7\n", "header=false").notes()).noneMatch(note -> note.contains("--skip-last"));
    }

    @Test
    void aHugeFirstRowIsNoHeader() {
        assertRefused("x".repeat(600_000), "--no-header");
    }

    @Test
    void aRowIsLimitedByTheHeapToo() {
        assertThat(RowLimit.ofChars(1 << 30).size())
                .isLessThanOrEqualTo((int) (Runtime.getRuntime().maxMemory() / 20));
        assertThat(RowLimit.ofBytes(1 << 10).exceeded()).contains("1024", "valueBytes");
    }

    @Test
    void anArrayForWhichTheTableHasAColumnIsNotTakenForTheRows() {
        sql.run("CREATE TABLE t(id, items)");

        assertRefused(json("{'id':1,'items':[{'id':7}]}"), "--key", "--format ndjson");
    }
}
