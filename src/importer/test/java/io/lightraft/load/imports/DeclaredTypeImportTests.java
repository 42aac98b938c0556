package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The declared type of an existing column says what the text in a file stands for. */
class DeclaredTypeImportTests extends ImportTestBase {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            BOOLEAN       | t f TRUE No 1                  | 1 0 1 0 1
            INTEGER       | t false 7 F                    | 1 0 7 'F'
            TEXT          | t \\x00 007 X'01'              | 't' '\\x00' '007' 'X''01'''
            BLOB          | \\x00ff 0x0A X'' \\x \\xf      | X'00FF' X'0A' X'' X'' '\\xf'
            BYTEA         | \\x31                          | X'31'
            REAL          | +1,5 2,5- (3,5) 004,5 -Inf     | 1.5 -2.5 -3.5 4.5 -9.0e+999
            DECIMAL(9, 2) | 12,34,567.5 1,000 -0           | 1234567.5 1000 0
            INTEGER       | 1.200.000 48.250               | 1200000 48250
            ``            | 1 2.5 word X'00'               | 1 2.5 'word' X'00'
            ``            | 10115 01067                    | '10115' '01067'
            """)
    void convertsText(String type, String written, String stored) throws IOException {
        sql.run("CREATE TABLE t(v " + type + ", w TEXT)");

        imported("v;w\n" + written.replace(" ", ";x\n") + ";x\n");

        assertThat(sql.rows("SELECT group_concat(quote(v), ' ') FROM t")).containsExactly(List.of(stored));
    }

    @ParameterizedTest
    @CsvSource({
        "BOOLEAN, maybe",
        "BLOB, word",
        "TIMESTAMP, 2024-05-01 10:00:00+02",
        "STRING, 007",
        "INTEGER, 2.5",
        "DATE, 46082",
        "TIMESTAMP, 46082.5",
        "TIME, 0.25"
    })
    void pointsOutAValueThatDoesNotFit(String type, String value) throws IOException {
        sql.run("CREATE TABLE t(v " + type + ")");

        assertThat(imported("v\n" + value).notes()).singleElement().asString().startsWith("column \"v\": ");
    }

    @ParameterizedTest
    @CsvSource({
        "TIMESTAMP(6), 2026-06-01T09:00:00.1234567+02:00, 2026-06-01 09:00:00.123457",
        "TIMESTAMPTZ(0), 2026-06-01 09:00:00.5+02, 2026-06-01 07:00:01.000"
    })
    void aTimestampFitsWhatItsColumnHolds(String limit, String written, String stored) throws IOException {
        sql.run("CREATE TABLE t /* in schema default */ (v TIMESTAMP CONSTRAINT \"v fits " + limit
                + "\" CHECK (\"v\" IS \"v\"))");

        imported("v\n" + written + "\n");

        assertThat(sql.rows("SELECT v FROM t")).containsExactly(List.of(stored));
    }

    @Test
    void theTypeAnyKeepsTextOnlyInAStrictTable() throws IOException {
        String oversized = "v\n123456789012345678901\n";
        sql.run("CREATE TABLE t(v ANY)");
        assertRefused(oversized, "would round an integer beyond 64 bits");
        assertThat(imported("v\n007\n").notes()).singleElement().asString().contains("turns text into a number");

        sql.run("DROP TABLE t; CREATE TABLE t(v ANY) STRICT");
        imported(oversized);
        assertThat(rows()).isEqualTo("'123456789012345678901'");
    }

    @Test
    void thousandsAreNotGuessedFromTheDecimalsOfAnotherColumn() throws IOException {
        sql.run("CREATE TABLE t(sizes TEXT, kg REAL, n INTEGER)");
        assertRefused("kg;n\n0,5;1.250\n", "column \"n\"", "--decimal");
        assertRefused("sizes,n\nx,1.250\n", "column \"n\"", "--decimal");
        assertRefused("{\"kg\":\"1,250\"}", "column \"kg\"", "--decimal");

        imported("sizes,kg\n\"4,6\",1.250\n");
        imported("kg;n\n0.5;1.250\n1.250;7\n", "decimal=comma");

        assertThat(rows()).isEqualTo("'4,6',1.25,NULL / NULL,0.5,1250 / NULL,1.25,7");
    }

    @Test
    void jsonFollowsTheDeclaredTypesToo() throws IOException {
        sql.run("CREATE TABLE t(a TEXT, b BOOLEAN, c BLOB DEFAULT x'01', d)");

        imported("{\"a\":2.50,\"b\":\"false\",\"c\":\"AP8=\",\"d\":2.50}\n{\"c\":\"\\\\x\"}\n{\"c\":null}", "text=d");

        assertThat(rows("SELECT a, b, quote(c), d FROM t"))
                .isEqualTo("'2.50',0,'X'00FF'','2.50' / NULL,NULL,'X''',NULL / NULL,NULL,'NULL',NULL");
    }

    @Test
    void countsOnlyTheRowsThatTheTableTakes() throws IOException {
        sql.run("CREATE TABLE t(a INT UNIQUE ON CONFLICT IGNORE); CREATE TABLE u(a UNIQUE ON CONFLICT REPLACE);"
                + " CREATE VIEW v AS SELECT a FROM t; CREATE TRIGGER i INSTEAD OF INSERT ON v BEGIN SELECT 1; END");

        ImportResult result = imported("a\n" + "1\n2\n".repeat(3_000) + "3\n");

        assertThat(result.tables().get(0).rows()).isEqualTo(3);
        assertThat(result.notes()).singleElement().asString().contains("5998 of the file's 6001 rows");
        assertThat(imported("a\n1\n1\n", "table=u").notes())
                .singleElement()
                .asString()
                .contains("REPLACE");
        assertThat(imported("a\n1\n", "table=v").notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TIMESTAMP   | 2024-05-01 01:00:00+02           | 2024-04-30 23:00:00.000
            TIMESTAMPTZ | 2024-05-01T01:00:00.123456-03:30 | 2024-05-01 04:30:00.123456
            DATETIME    | 2024-05-01 01:00 +0000           | 2024-05-01 01:00:00.000
            DATETIME    | 2024-05-01T01:00:00Z             | 2024-05-01 01:00:00.000
            TIMESTAMP   | 2024-05-01T01:00                 | 2024-05-01 01:00:00.000
            TIMESTAMP   | 2024-05-01 01:00:00.500000       | 2024-05-01 01:00:00.500
            DATE        | 2024-05-01T00:00:00              | 2024-05-01
            DATE        | 2024-05-01 10:00:00              | 2024-05-01 10:00:00
            TIME        | 09:30                            | 09:30:00.000
            UUID        | 0A1B2C3D4E5F4A6B8C7D9E0F1A2B3C4D | 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d
            TIMESTAMP   | 2024-02-30 01:00:00+02           | 2024-02-30 01:00:00+02
            DATE        | 2024-05-01 00:00:00+02           | 2024-05-01 00:00:00+02
            """)
    void timesAndUuidsGetTheDriversFormOrANote(String type, String written, String stored) throws IOException {
        sql.run("CREATE TABLE t(v " + type + ")");

        assertThat(imported("v\n" + written).notes()).hasSize(1);
        imported("{\"v\":\"" + written + "\"}");
        imported("v\n" + written, "text=v");

        assertThat(rows()).isEqualTo("'%s' / '%1$s' / '%s'".formatted(stored, written));
    }
}
