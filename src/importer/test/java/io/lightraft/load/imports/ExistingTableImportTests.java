package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.FeedText;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ExistingTableImportTests extends ImportTestBase {

    @Test
    void matchesColumnsByNameAndAppliesDefaultsAndTriggers() throws IOException {
        sql.run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, first_name TEXT, zip TEXT, price REAL, any, state NOT NULL DEFAULT new,"
                        + " kind DEFAULT 'x', twice AS (price * 2)); CREATE TABLE log(name);"
                        + " CREATE TRIGGER logged AFTER INSERT ON t BEGIN INSERT INTO log VALUES(new.first_name); END");

        imported("Price;First Name;zip;any;state;twice\n1,5;Ann;01;3;;9\n2;Bob;20;4;old;9\n");

        assertThat(rows()).isEqualTo("1,'Ann','01',1.5,3,'new','x',3.0 / 2,'Bob','20',2.0,4,'old','x',4.0");
        assertThat(rows("SELECT * FROM log")).isEqualTo("'Ann' / 'Bob'");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void mixedDecimalMarksAreAmbiguousInAnyOrder() {
        sql.run("CREATE TABLE t(name TEXT, price REAL)");

        assertRefused("name;price\na;1.5\nb;1.234\nc;1,5\n", "line 3", "--decimal");
        assertRefused("name;price\na;1,5\nb;1.234\nc;1.5\n", "line 3", "--decimal");
    }

    @Test
    void refusesAnIntegerThatTheColumnWouldRound() throws IOException {
        String id = "12345678901234567890";
        sql.run("CREATE TABLE t(a INTEGER, b STRING, c REAL, d TEXT, e)");

        assertRefused("a,d\nn/a,x\n" + id + ",x\n", "line 3", "TEXT");
        assertRefused("b,d\n-" + id + ",x\n", "line 2", "TEXT");
        assertRefused("{\"a\":" + id + "}", "line 1", "TEXT");
        assertRefused("{\"a\":\"5\"}\n{\"a\":\"" + id + "\"}", "line 2", "TEXT");
        imported("a,c,d,e\n9223372036854775807,100000000000000000000," + id + "," + id);

        assertThat(rows()).isEqualTo("9223372036854775807,NULL,1.0E20,'" + id + "','" + id + "'");
    }

    @Test
    void aMissingJsonKeyGetsTheDefaultAndANullDoesNot() throws IOException {
        sql.run("CREATE TABLE t(a, b DEFAULT (6 * 7))");

        imported("{\"a\":1}\n{\"a\":2,\"b\":null}\n{\"b\":\"\"}");

        assertThat(rows()).isEqualTo("1,42 / 2,NULL / NULL,''");
    }

    @Test
    void randomDefaultsDifferInEachRow() throws IOException {
        sql.run("CREATE TABLE t(a, id UNIQUE DEFAULT (randomblob(16)))");

        assertThat(imported("a\n" + "x\n".repeat(11_000)).tables().get(0).rows())
                .isEqualTo(11_000);
        assertThat(rows("SELECT count(*) FROM t")).isEqualTo("11000");
    }

    @Test
    void needsToKnowWhatTheFirstRowIs() throws IOException {
        sql.run("CREATE TABLE t(a INTEGER, b TEXT)");
        assertRefused("1,x\n", "--no-header");
        assertRefused("a,c\n1,x\n", "no column \"c\"", "--ignore-unknown");

        imported("1,x\n", "header=false");
        imported("2,y\n", "header=match");
        imported("b,a\nz,3\n", "header=match");
        imported("a,c\n4,x\n", "ignore-unknown=");
        imported("a,b\nNA,\n", "null=NA");

        assertThat(rows()).isEqualTo("1,'x' / 2,'y' / 3,'z' / 4,NULL / NULL,''");
    }

    static Stream<Arguments> aViolationNamesItsLineAndUndoesEverything() {
        String trigger =
                "; CREATE TRIGGER no BEFORE INSERT ON t WHEN new.b = 0 BEGIN SELECT RAISE(%s, 'not zero'); END";
        return Stream.of(
                arguments("(a UNIQUE, b)", "7,1", "UNIQUE"),
                arguments("(a PRIMARY KEY ON CONFLICT ROLLBACK, b) WITHOUT ROWID", "7,1", "UNIQUE"),
                arguments("(a, b NOT NULL)", "0,", "NOT NULL"),
                arguments("(a, b CHECK(b > 0))", "0,0", "CHECK"),
                arguments("(a INTEGER, b INTEGER) STRICT", "0,many", "cannot store TEXT"),
                arguments("(a INTEGER PRIMARY KEY, b)", "9223372036854775807,1", "rowid"),
                arguments("(a, b)" + trigger.formatted("FAIL"), "0,0", "not zero"),
                arguments("(a, b)" + trigger.formatted("ROLLBACK"), "0,0", "not zero"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void aViolationNamesItsLineAndUndoesEverything(String definition, String badRow, String message) {
        sql.run("CREATE TABLE t" + definition);
        String good = IntStream.rangeClosed(1, 5_010).mapToObj(i -> i + ",1\n").collect(Collectors.joining());

        assertRefused("a,b\n\n" + good + badRow + "\n-1,1\n", "line 5013:", message);

        assertThat(rows()).isEmpty();
    }

    @Test
    void aViolationNamesItsLineInAnImportOfSeveralLogEntries() {
        sql.run("CREATE TABLE t(a UNIQUE, b)");
        byte[] noise = new byte[Command.PART_BYTES + 100_000];
        new Random(1).nextBytes(noise);

        assertRefused("a,b\n1,x" + HexFormat.of().formatHex(noise) + "\n1,y\n", "line 3:", "UNIQUE");

        assertThat(rows()).isEmpty();
    }

    @Test
    void foreignKeysMayReferToLaterRowsButNotToMissingOnes() throws IOException {
        node.database.commands().changeSettings(Map.of("foreignKeys", 1L), Duration.ofSeconds(30));
        try {
            sql.run("CREATE TABLE t(id INTEGER PRIMARY KEY, boss REFERENCES t)");
            String chain = IntStream.rangeClosed(1, 5_010)
                    .mapToObj(i -> i + "," + (i + 1) + "\n")
                    .collect(Collectors.joining());
            assertRefused("id,boss\n" + chain, "line 5011:", "FOREIGN KEY");
            sql.run("CREATE TABLE u(a, boss REFERENCES t DEFAULT 9)");
            assertThatThrownBy(() -> imported("a\nx", "table=u")).hasMessageContaining("FOREIGN KEY");

            imported("id,boss\n" + chain + "5011,\n");

            assertThat(rows("SELECT count(*), (SELECT count(*) FROM u) FROM t")).isEqualTo("5011,0");
        } finally {
            node.database.commands().changeSettings(Map.of("foreignKeys", 0L), Duration.ofSeconds(30));
        }
    }

    @Test
    void theLargestRowidIsRefusedHoweverItComesAbout() {
        for (String setup : List.of(
                "CREATE TABLE t(a); INSERT INTO t(rowid) VALUES(9223372036854775806)",
                "CREATE TABLE t(a); CREATE TABLE u(a); CREATE TRIGGER large AFTER INSERT ON t BEGIN"
                        + " INSERT INTO u(rowid) VALUES(9223372036854775807); END")) {
            dropTables();
            sql.run(setup);

            assertRefused("a\nx\ny\n", "line 2:", "rowid");
        }
    }

    @Test
    void theChangeFeedListsTheRowsOfASuccessfulImport() {
        sql.run("CREATE TABLE t(id INTEGER PRIMARY KEY, a)");
        sql.run("PRAGMA watch = 't'");

        List<String> changes = FeedText.of(node.machine, () -> {
            assertRefused("id,a\n1,lost\n1,lost\n", "line 3:");
            assertThatCode(() -> imported("id,a\n1,first\n2,second\n")).doesNotThrowAnyException();
        });

        sql.run("PRAGMA unwatch = 't'");
        assertThat(changes.toString()).contains("first", "second").doesNotContain("lost");
    }

    @Test
    void aLongImportTakesEffectOnlyWithItsLastEntry() throws Exception {
        sql.run("CREATE TABLE t(a)");
        byte[] noise = new byte[1_500_000];
        new Random(1).nextBytes(noise);
        int before = node.committed.size();

        imported("a\nshort\nx" + HexFormat.of().formatHex(noise));

        assertThat(node.committed.size() - before).isGreaterThan(2);
        assertThat(rows("SELECT length(a) FROM t")).isEqualTo("5 / 3000001");
        Path cut = directory.resolve("cut.sqlite");
        try (SqliteStateMachine other = SqliteStateMachine.open(cut, ClusterLimits.DEFAULT)) {
            other.apply(node.committed.subList(0, node.committed.size() - 1));
        }
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + cut)) {
            assertThat(Queries.list(plain, "SELECT a FROM t", row -> 1)).isEmpty();
        }
    }

    @Test
    void fillsFullTextTablesButNotTheirShadows() throws IOException {
        sql.run("CREATE VIRTUAL TABLE t USING fts5(body)");

        imported("body\nsome words\n");

        assertThat(rows("SELECT * FROM t('words')")).isEqualTo("'some words'");
        assertThatThrownBy(() -> imported("id,block\n77,x\n", "table=t_data"))
                .isInstanceOf(ReplicaException.Rejected.class);
    }

    @Test
    void anImportWhoseRowsAreInTheLogCanNoLongerBeCancelled() throws IOException {
        Importer importer =
                new Importer(loads, ImportOptions.of(Map.of("table", "t")::get), ReadOptions.DEFAULT, message -> {});
        List<Boolean> answers = new ArrayList<>();
        node.onProposal = () -> answers.add(importer.cancel());

        importer.run(Files.writeString(directory.resolve("late.csv"), "a\nx\n"));

        assertThat(answers).containsOnly(false);
        assertThat(rows("SELECT a FROM t")).isEqualTo("'x'");
    }

    @Test
    void aCancelledImportChangesNothing() throws IOException {
        Importer importer =
                new Importer(loads, ImportOptions.of(Map.of("table", "t")::get), ReadOptions.DEFAULT, message -> {});
        Path file = Files.writeString(directory.resolve("cancelled.csv"), "a\nx\n");
        assertThat(importer.cancel()).isTrue();

        assertThatThrownBy(() -> importer.run(file)).hasMessageContaining("cancelled");
        assertThat(rows("SELECT name FROM sqlite_schema")).isEmpty();
    }
}
