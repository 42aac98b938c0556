package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests the import from H2, and what is the same for all sources. */
@Tag("thorough")
@Isolated("Liquibase keeps its lock in a static registry, which each run resets")
class H2ImportTests extends DatabaseImportTestBase {

    @Override
    String newDatabase() {
        return "jdbc:h2:" + directory.resolve("shop");
    }

    @Override
    String storedName(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    @Test
    void valuesAndDefaultsTakeTheDriversForms() throws SQLException {
        inSource("CREATE DOMAIN flag AS boolean");

        assertStored("""
                flag                     | true                                   | 1
                tinyint                  | -128                                   | -128
                numeric(9, 2)            | -12.5                                  | -12.5
                decfloat                 | 1e20                                   | 1.0e+20
                real                     | 0.5                                    | 0.5
                double                   | 0.30000000000000004                    | 0.30000000000000004
                varchar                  | 'it''s \\ é😀'                         | 'it''s \\ é😀'
                clob                     | '007'                                  | '007'
                enum('a', 'b')           | 'b'                                    | 'b'
                json                     | JSON '{"a":1.10}'                      | '{"a":1.10}'
                blob                     | X'00ff'                                | X'00FF'
                uuid                     | '123E4567-e89b-12d3-a456-426614174000' | '123e4567-e89b-12d3-a456-426614174000'
                date                     | DATE '1582-10-10'                      | '1582-10-10'
                time                     | '10:11:00'                             | '10:11:00.000'
                time with time zone      | '10:11:12+02'                          | '10:11:12.000+02:00'
                timestamp(9)             | '2026-03-29 02:30:00.123456789'        | '2026-03-29 02:30:00.123456789'
                timestamp with time zone | '2026-01-01 02:00:00+02'               | '2026-01-01 00:00:00.000'""");
    }

    @Test
    void timestampThatDefaultsToTheCurrentDateIsMidnight() throws SQLException {
        inSource("CREATE TABLE t(due timestamp DEFAULT CURRENT_DATE)");

        imported();

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING due").get(0))
                .matches("\\d{4}-\\d{2}-\\d{2} 00:00:00\\.000");
    }

    @Test
    void textsAreComparedAsBefore() throws SQLException {
        inSource("""
                CREATE TABLE t(code char(4), name varchar_ignorecase(9), raw varchar, list varchar array);
                INSERT INTO t VALUES('ab', 'Émile', U&'a\\0000b', ARRAY['x', NULL])""");

        imported();

        assertThat(rows("SELECT code, hex(raw), list FROM t WHERE code = 'ab' AND name = 'éMILE'"))
                .containsExactly("ab  |610062|[\"x\",null]");
    }

    @Test
    void valuesWithoutAnEquivalentNeedAnOption() throws SQLException {
        inSource("""
                CREATE TABLE t(f real, d decfloat, at timestamp with time zone, half varchar);
                INSERT INTO t VALUES('NaN', 'Infinity', '9999-12-31 23:00:00-05', U&'\\d83d')""");

        assertThat(refused()).contains("--approximate T.F,T.D,T.AT,T.HALF");
    }

    @Test
    void reportNamesWhatIsLeftOut() throws SQLException {
        inSource("""
                CREATE SEQUENCE numbers START WITH 20;
                CREATE TABLE t(id bigint DEFAULT NEXT VALUE FOR numbers PRIMARY KEY, price numeric(9, 2) CHECK(price > 0),
                  changed timestamp DEFAULT localtimestamp ON UPDATE localtimestamp, u int ON UPDATE 1,
                  UNIQUE NULLS NOT DISTINCT(u));
                CREATE ALIAS root FOR 'java.lang.Math.sqrt';
                CREATE SCHEMA archive; CREATE TABLE archive.old(id int); CREATE TABLE bücher(id int)""");

        assertThat(imported())
                .contains(
                        "ON UPDATE 1 of U",
                        "ON UPDATE is a trigger",
                        "function ROOT",
                        "other spellings of BÜCHER.ID",
                        "schema ARCHIVE",
                        "NULLS NOT DISTINCT");
        imported("--schema", "ARCHIVE");

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING id, changed > '2020'"))
                .containsExactly("20|1");
        assertViolates("CHECK", "UPDATE t SET price = 0");
    }

    @Test
    void parentsAreFilledBeforeTheirChildren() throws SQLException {
        inSource("CREATE TABLE z(id int PRIMARY KEY); CREATE TABLE a(z int REFERENCES z)");

        imported();

        assertThat(rows("SELECT name FROM sqlite_schema WHERE name IN ('A', 'Z') ORDER BY rowid"))
                .containsExactly("Z", "A");
    }

    @Test
    void reservedNameIsRefusedEvenInADryRun() throws SQLException {
        inSource("CREATE TABLE _lightraft2(a int)");

        assertThat(refused("--dry-run")).contains("the name _LIGHTRAFT2 is reserved");
    }

    @Test
    void dryRunOnlyReports() throws SQLException {
        inSource("CREATE TABLE t(a int); INSERT INTO t VALUES(1); CREATE VIEW v AS SELECT 1");

        assertThat(imported("--dry-run")).containsPattern("T +1 +0").contains("view V", "Nothing was imported");

        assertThat(rows("SELECT name FROM sqlite_schema WHERE name = 'T'")).isEmpty();
    }

    @Test
    void mistakesInTheCommandAreExplained() throws SQLException {
        assertThat(refused()).contains("not found");
        assertThat(directory).isEmptyDirectory();

        inSource("CREATE TABLE t(a blob)");
        assertThat(refused("--schema", "none")).contains("has no tables");
        assertThat(refused("--text", "a")).contains("TABLE.COLUMN");
        assertThat(refused("--text", "t.a")).contains("holds bytes");
        assertThat(refused("--delimiter", ";")).contains("--delimiter is an option for files");
        assertThat(refused("--driver", "none.jar")).contains("none.jar is not a file");

        sourceUrl = "jdbc:derby:shop";
        assertThat(refused()).contains("only jdbc:postgresql");
        sourceUrl = "people.csv";
        assertThat(refused("--schema", "shop")).contains("begins with jdbc:");
    }

    @Test
    void passwordInAUrlIsNeverPrinted() throws SQLException {
        sourceUrl = "jdbc:h2:relative;PASSWORD=hunter2";

        assertThat(refused()).contains("jdbc:h2:relative").doesNotContain("hunter2");
    }

    @Test
    void listOfTablesChoosesSequences() throws SQLException {
        assertListOfTablesChoosesSequences();
    }

    @Test
    void idsContinueAfterASequenceOfAnotherSchema() throws SQLException {
        assertIdsContinueAfterASequenceOfAnotherSchema("NEXT VALUE FOR common.numbers");
    }

    @Test
    void ownTypesAndChecksRefuseTheSameRows() throws SQLException {
        inSource("CREATE DOMAIN positive AS int CHECK(VALUE > 0)");
        assertSameRules("""
                a tinyint | 127 | 128
                a positive, b positive | 1, 1 | 0, 1 | 1, 0
                a enum('new', 'it''s', '👍', 'no') CHECK(a <> 'no') | 'NEW' | 'it''s' | '👍' | 'old' | 'no'
                a varchar_ignorecase CHECK(a IN ('é', 'b')) | 'É' | 'c'
                a varchar CHECK(a ILIKE 'x') | 'X' | 'y'
                a varchar CHECK(a REGEXP '^a\\d') | 'a1' | 'A1' | 'ab'
                a int CHECK(a IS DISTINCT FROM 2) | NULL | 2""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DATABASE_TO_UPPER=FALSE",
                "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE",
                "MODE=MySQL",
                "MODE=Oracle",
                "MODE=MSSQLServer"
            })
    void compatibilitySettingsDontMatter(String settings) throws SQLException {
        sourceUrl += ";" + settings;
        assertSameRules("""
                id int PRIMARY KEY, boss int REFERENCES rule0 | 1, NULL | 1, NULL | 2, 1 | 3, 9
                a enum('x', 'y') NOT NULL, b int CHECK(b > 0) | 'x', 1 | 'z', 1 | 'y', 0""");
    }

    @Test
    void flywayCreatesAnEmptyDatabaseFromTheBaselineAndGoesOnAfterIt() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("migration"));
        Files.writeString(folder.resolve("V1__alias.sql"), "CREATE ALIAS REV FOR 'java.lang.Long.reverse';");
        Files.writeString(folder.resolve("V1_10__tables.sql"), """
                CREATE SEQUENCE book_seq;
                CREATE TABLE book(id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, title VARCHAR(5) CONSTRAINT once UNIQUE,
                  sequel BIGINT REFERENCES book, added TIMESTAMP DEFAULT CURRENT_TIMESTAMP);
                INSERT INTO book(title) VALUES('old');""");
        flyway(sourceUrl, folder).migrate();
        imported("--baseline", folder.toString());
        assertThat(folder.resolve("B1.10__baseline.sql")).exists();
        Files.writeString(
                folder.resolve("V2__pages.sql"),
                "ALTER TABLE book ADD pages INT DEFAULT 7, ADD UNIQUE (sequel), DROP CONSTRAINT once;");
        Flyway flyway = flyway(node.url + "?compatibility=postgresql-15", folder);

        assertThat(flyway.migrate().migrationsExecuted).isEqualTo(1);
        assertThat(rows("SELECT title, pages FROM book")).containsExactly("old|7");

        flyway.clean();
        assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
        rows("INSERT INTO book(title) VALUES('new')");
        assertThat(rows("SELECT id, title, pages, next_val FROM book, book_seq"))
                .containsExactly("1|new|7|1");
    }

    private static Flyway flyway(String url, Path folder) {
        return Flyway.configure()
                .dataSource(new DriverManagerDataSource(url))
                .locations("filesystem:" + folder)
                .cleanDisabled(false)
                .load();
    }

    @Test
    void liquibaseStartsAfterTheImportAndFromTheBaseline() throws Exception {
        Files.writeString(directory.resolve("log.yaml"), """
                databaseChangeLog:
                - property: {name: when, value: datetime, dbms: postgresql}
                - property: {name: when, value: timestamp, dbms: h2}
                - changeSet: {id: a, author: a, changes: [{createTable: {tableName: visit,
                    columns: [{column: {name: seen, type: '${when}'}}]}}]}""");
        liquibase(sourceUrl, "log.yaml");
        imported("--baseline", directory.toString());
        String url = node.url + "?compatibility=postgresql-15";

        liquibase(url, "log.yaml");
        liquibase(url, "B1__baseline.sql");
        assertThat(rows("SELECT exectype FROM databasechangelog WHERE md5sum NOT NULL ORDER BY orderexecuted"))
                .containsExactly("EXECUTED", "MARK_RAN");

        rows("DROP TABLE visit; DELETE FROM databasechangelog");
        Files.move(
                directory.resolve("B1__baseline.sql"),
                directory.resolve("elsewhere.sql")); // Liquibase caches what is done
        liquibase(url, "elsewhere.sql");
        assertThat(rows("SELECT count(seen) FROM visit")).containsExactly("0");
    }

    private void liquibase(String url, String changeLog) throws Exception {
        JdbcConnection connection = new JdbcConnection(DriverManager.getConnection(url));
        try (Liquibase liquibase = new Liquibase(changeLog, new DirectoryResourceAccessor(directory), connection)) {
            liquibase.update("");
        }
    }
}
