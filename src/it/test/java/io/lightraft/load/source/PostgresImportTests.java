package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcType;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.cfg.Configuration;
import org.hibernate.dialect.type.PostgreSQLEnumJdbcType;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("thorough")
class PostgresImportTests extends DatabaseImportTestBase {

    private static SourceServer server;

    @BeforeAll
    static void start(@TempDir Path files) throws Exception {
        server = SourceServer.postgres(files);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    @Override
    String newDatabase() throws SQLException {
        return server.newDatabase();
    }

    @Test
    void valuesAndDefaultsTakeTheDriversForms() throws SQLException {
        inSource("""
                CREATE TYPE mood AS ENUM('sad', 'fine'); CREATE TYPE pair AS (n int, s text);
                CREATE DOMAIN flag AS boolean; CREATE DOMAIN nested_flag AS flag; CREATE DOMAIN cents AS numeric(9, 2)""");

        assertStored("""
                boolean       | false                                  | 0
                nested_flag   | true                                   | 1
                bit           | B'1'                                   | 1
                varbit        | B'0010'                                | '0010'
                bigint        | -9223372036854775807                   | -9223372036854775807
                cents         | -12.50                                 | -12.5
                cents         | 1.005                                  | 1.01
                int           | 2.5                                    | 3
                jsonb         | jsonb_build_array()                    | '[]'
                numeric       | 1e20                                   | 1.0e+20
                numeric(5,-2) | 1200                                   | 1200
                money         | '$1,234.56'                            | 1234.56
                real          | 0.5                                    | 0.5
                float8        | '-Infinity'                            | -9.0e+999
                float8        | 0.30000000000000004                    | 0.30000000000000004
                text          | '007'                                  | '007'
                varchar(20)   | E'it''s \\\\ 😀'                       | 'it''s \\ 😀'
                text          | ''                                     | ''
                char(3)       | 'abc'                                  | 'abc'
                mood          | 'fine'                                 | 'fine'
                json          | '1.10'                                 | '1.10'
                jsonb         | '{"n": 12345678901234567890.5}'        | '{"n": 12345678901234567890.5}'
                bytea         | '\\x00ff'                              | X'00FF'
                bytea         | ''                                     | X''
                uuid          | 'A0EEBC999C0B4EF8BB6D6BB9BD380A11'     | 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'
                date          | '1582-10-10'                           | '1582-10-10'
                time          | '10:11'                                | '10:11:00.000'
                timetz        | '10:11:12.5+02'                        | '10:11:12.500+02:00'
                timestamp     | '2026-03-29 02:30:00.123456'           | '2026-03-29 02:30:00.123456'
                timestamptz   | '1890-01-01 00:00+05:30'               | '1889-12-31 18:30:00.000'
                interval      | '1 day 2 hours'                        | 'P1DT2H'
                int[]         | '{{1,2},{3,NULL}}'                     | '[[1,2],[3,null]]'
                mood[]        | '{sad}'                                | '["sad"]'
                pair          | '(1,x)'                                | '(1,x)'
                inet          | '127.0.0.1/8'                          | '127.0.0.1/8'
                int4range     | '[1,5)'                                | '[1,5)'
                oid           | 4000000000                             | 4000000000""");
    }

    @Entity(name = "Member")
    static class Member {
        @Id
        @GeneratedValue(generator = "members")
        @SequenceGenerator(name = "members", sequenceName = "member_id_seq", allocationSize = 1)
        Long id;

        @JdbcTypeCode(SqlTypes.NAMED_ENUM)
        Shop.Level level = Shop.Level.NEW;

        @Enumerated(EnumType.STRING)
        @JdbcType(PostgreSQLEnumJdbcType.class)
        Shop.Level wanted = Shop.Level.GOLD;

        @JdbcTypeCode(SqlTypes.NAMED_ORDINAL_ENUM)
        Shop.Level best = Shop.Level.NEW;
    }

    @Test
    void hibernateUsesSerialSequencesAndNamedEnums() throws SQLException {
        inSource("""
                CREATE TYPE level AS ENUM('NEW', 'GOLD');
                CREATE TABLE member(id bigserial PRIMARY KEY, level level, wanted level, best level);
                INSERT INTO member VALUES(DEFAULT, 'GOLD', 'NEW', 'GOLD')""");

        imported();

        try (SessionFactory members = new Configuration()
                .addAnnotatedClass(Member.class)
                .setProperty("hibernate.connection.url", node.url)
                .setProperty("hibernate.hbm2ddl.auto", "validate")
                .buildSessionFactory()) {
            members.inTransaction(session -> {
                Member old = session.find(Member.class, 1L);
                assertThat(List.of(old.level, old.wanted, old.best))
                        .containsExactly(Shop.Level.GOLD, Shop.Level.NEW, Shop.Level.GOLD);
                session.persist(new Member());
            });
        }
        assertThat(rows("SELECT * FROM member")).containsExactly("1|GOLD|NEW|GOLD", "2|NEW|GOLD|NEW");
    }

    @Test
    void idsOfLargeObjectsInATextColumnNeedAnOption() throws SQLException {
        inSource("""
                SELECT lo_from_bytea(70173, convert_to('Grüße', 'UTF8'));
                CREATE TABLE t(story text, zip text, code text, nothing text);
                INSERT INTO t VALUES('70173', '70173', '70173', NULL), (NULL, NULL, '9999999999', NULL)""");

        assertThat(refused()).contains("--large-objects t.story,t.zip\n", "--text t.story,t.zip\n");
        assertThat(refused("--large-objects", "t.story,t.zip,t.code")).contains("names t.code");
        assertThat(imported("--large-objects", "t.story", "--text", "t.zip")).contains("by their text: t.story");

        assertThat(rows("SELECT * FROM t")).containsExactly("Grüße|70173|70173|null", "null|null|9999999999|null");
    }

    @Test
    void valuesWithoutAnEquivalentNeedAnOption() throws SQLException {
        inSource("""
                CREATE TABLE t(f float8 NOT NULL, n numeric, until timestamptz, day date, ends time);
                INSERT INTO t VALUES('NaN', 'NaN', 'infinity', '0044-03-15 BC', '24:00'),
                  (1, 1e-400, '2026-01-01 00:00Z', '12345-01-01', '00:00')""");
        String all = "t.f,t.n,t.until,t.day,t.ends";

        assertThat(refused()).contains("t.n: 2 values, such as NaN", "--text " + all);
        assertThat(imported("--approximate", all)).contains("NOT NULL of f");
        assertThat(rows("SELECT * FROM t"))
                .containsExactly(
                        "null|null|9999-12-31 23:59:59.999|0001-01-01|23:59:59.999999",
                        "1.0|0|2026-01-01 00:00:00.000|9999-12-31|00:00:00.000");

        rows("DROP TABLE t");
        imported("--text", all);
        assertThat(rows("SELECT f, length(n), until, day, ends FROM t"))
                .containsExactly(
                        "NaN|3|infinity|0044-03-15 BC|24:00:00",
                        "1|402|2026-01-01 00:00:00.000|12345-01-01|00:00:00.000");
    }

    @Test
    void idsContinueAfterTheHighest() throws SQLException {
        inSource("""
                CREATE TABLE deleted(id serial PRIMARY KEY); INSERT INTO deleted SELECT FROM generate_series(1, 5);
                DELETE FROM deleted WHERE id > 2;
                CREATE TABLE "Seeded"("Id" bigserial PRIMARY KEY); INSERT INTO "Seeded" VALUES(70);
                CREATE TABLE unused(id int GENERATED ALWAYS AS IDENTITY (START 1000) PRIMARY KEY);
                CREATE TABLE pooled(id bigint PRIMARY KEY); INSERT INTO pooled VALUES(500);
                CREATE SEQUENCE pooled_seq INCREMENT 50;
                CREATE SEQUENCE restarted; SELECT setval('restarted', 90, false);
                CREATE TABLE other(k text PRIMARY KEY, n serial, m int GENERATED BY DEFAULT AS IDENTITY)""");

        assertThat(imported()).contains("DEFAULT nextval('other_n_seq'::regclass) of n", "the identity of m");

        assertThat(rows("INSERT INTO deleted DEFAULT VALUES RETURNING id")).containsExactly("6");
        assertThat(rows("INSERT INTO Seeded DEFAULT VALUES RETURNING id")).containsExactly("71");
        assertThat(rows("INSERT INTO unused DEFAULT VALUES RETURNING id")).containsExactly("1000");
        assertThat(rows("SELECT * FROM deleted_id_seq, Seeded_Id_seq, pooled_seq, restarted"))
                .containsExactly("6|71|550|90");
    }

    @Test
    void expressionsAreCopiedIfTheyMeanTheSame() throws SQLException {
        inSource("""
                CREATE TYPE state AS ENUM('open', 'done');
                CREATE TABLE "Line ""Items\"""("E-Mail" varchar(50), gone timestamptz, state state, slot int,
                  kind varchar(5) CHECK(kind IN ('a', 'b')), price numeric(9, 2) CHECK(price > -1), amount int,
                  total numeric(12, 2) GENERATED ALWAYS AS (price * amount) STORED,
                  half numeric NOT NULL GENERATED ALWAYS AS (price / 2) STORED,
                  made timestamptz DEFAULT now(), token uuid DEFAULT gen_random_uuid(), due date DEFAULT current_date + 7,
                  CONSTRAINT in_order CHECK(gone >= made), CONSTRAINT sums CHECK(price / 3 <> 0.9),
                  CONSTRAINT sorted CHECK(kind < 'Z' OR true), CONSTRAINT matches CHECK("E-Mail" ~ '\\w*'));
                CREATE UNIQUE INDEX by_mail ON "Line ""Items\"""(lower("E-Mail")) WHERE gone IS NULL;
                CREATE UNIQUE INDEX by_slot ON "Line ""Items\"""(slot) INCLUDE (amount) WHERE state = 'open';
                CREATE UNIQUE INDEX by_hash ON "Line ""Items\"""(md5(kind));
                INSERT INTO "Line ""Items\"""("E-Mail", state, slot, price, amount) VALUES('É', 'open', 1, 0.1, 3)""");

        assertThat(imported())
                .contains("check sums", "check sorted", "check matches", "unique index by_hash (md5(")
                .contains("of half (it has its values", "DEFAULT (CURRENT_DATE + 7) of due");

        rows("ALTER TABLE \"Line \"\"Items\"\"\" RENAME TO t");
        assertViolates("UNIQUE", "INSERT INTO t(\"E-Mail\") VALUES('é')");
        assertViolates("UNIQUE", "INSERT INTO t(state, slot, amount) VALUES('open', 1, 9)");
        assertViolates("CHECK", "INSERT INTO t(kind) VALUES('c')");
        assertViolates("CHECK", "INSERT INTO t(price) VALUES(-1)");
        assertViolates("CHECK", "INSERT INTO t(gone) VALUES('2000-01-01')");
        rows(
                "INSERT INTO t(\"E-Mail\", gone, state, slot, price, amount) VALUES('é', '9000-01-01', 'done', 1, 1.1, 3)");
        assertThat(rows("SELECT total, half, length(token), made > '2020' FROM t"))
                .containsExactly("0.3|0.05|36|1", "3.3|null|36|1");
    }

    @Test
    void cyclesOfDeferredKeysWork() throws SQLException {
        inSource("""
                CREATE TABLE hen(id int PRIMARY KEY, egg int NOT NULL);
                CREATE TABLE egg(id int PRIMARY KEY, hen int NOT NULL REFERENCES hen);
                INSERT INTO hen VALUES(1, 1); INSERT INTO egg VALUES(1, 1);
                ALTER TABLE hen ADD FOREIGN KEY(egg) REFERENCES egg DEFERRABLE INITIALLY DEFERRED""");

        imported();

        try (Connection connection = node.connect()) {
            connection.setAutoCommit(false);
            connection.createStatement().execute("INSERT INTO hen VALUES(2, 2)");
            connection.createStatement().execute("INSERT INTO egg VALUES(2, 2)");
            connection.commit();
        }
        assertViolates("FOREIGN KEY", "INSERT INTO hen VALUES(3, 3)");
    }

    @Test
    void eachRowOfPartitionedAndInheritedTablesArrivesOnce() throws SQLException {
        inSource("""
                CREATE TABLE event(id int PRIMARY KEY) PARTITION BY RANGE(id);
                CREATE TABLE early PARTITION OF event FOR VALUES FROM (0) TO (10);
                CREATE TABLE late PARTITION OF event DEFAULT;
                CREATE TABLE note(event int REFERENCES event);
                CREATE TABLE city(name text); CREATE TABLE capital() INHERITS(city);
                INSERT INTO event VALUES(1), (11); INSERT INTO city VALUES('a'); INSERT INTO capital VALUES('b')""");

        assertThat(imported())
                .contains("partition early", "inheritance by capital")
                .doesNotContain("foreign key");

        assertThat(rows("SELECT * FROM event, city, capital")).containsExactly("1|a|b", "11|a|b");
        assertViolates("FOREIGN KEY", "INSERT INTO note VALUES(2)");
    }

    @Test
    void reportNamesWhatIsLeftOut() throws SQLException {
        inSource("""
                CREATE DOMAIN positive AS int NOT NULL DEFAULT 4 CHECK(VALUE > 0);
                CREATE TABLE parent(id int PRIMARY KEY);
                CREATE TABLE t(n positive, doc jsonb, span int4range, p int, u int CONSTRAINT later UNIQUE DEFERRABLE,
                  CONSTRAINT apart EXCLUDE USING gist(span WITH &&));
                INSERT INTO t(p) VALUES(9);
                ALTER TABLE t ADD CONSTRAINT orphaned FOREIGN KEY(p) REFERENCES parent NOT VALID,
                  ADD CONSTRAINT small CHECK(p < 5) NOT VALID;
                CREATE INDEX by_doc ON t USING gin(doc);
                CREATE MATERIALIZED VIEW summary AS SELECT 1 AS one;
                CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
                CREATE PROCEDURE tidy() LANGUAGE sql AS 'SELECT 1';
                CREATE TRIGGER touched BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch();
                CREATE POLICY own ON t USING(true);
                CREATE TABLE placeholder();
                CREATE SCHEMA archive; CREATE TABLE archive.old(id serial PRIMARY KEY, p int REFERENCES parent)""");

        assertThat(imported())
                .contains("DEFERRABLE of later", "exclusion constraint apart")
                .contains("orphaned to parent (some rows have no parent", "check small", "index by_doc (gin)")
                .contains("materialized view summary", "function touch", "procedure tidy", "in t: trigger touched")
                .contains(
                        "policy own", "schema archive", "the type int4range", "table placeholder (it has no columns)");
        assertThat(imported("--schema", "archive")).contains("to public.parent", "old_id_seq");

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING n")).containsExactly("4");
        assertViolates("CHECK", "UPDATE t SET n = 0");
        assertViolates("NOT NULL", "UPDATE t SET n = NULL");
    }

    @Test
    void namesThatDifferOnlyInCaseAreRefused() throws SQLException {
        inSource("CREATE TABLE t(a int); CREATE TABLE \"T\"(a int, \"A\" int); CREATE TABLE _lightraft_x(a int)");

        assertThat(refused("--table", "t,T")).contains("SQLite ignores case");
        assertThat(refused("--table", "T")).contains("table T:", "duplicate column name");
        assertThat(refused("--table", "_lightraft_x")).contains("is reserved");
    }

    @Test
    void instantsAreWrittenInTheApplicationsZone() throws SQLException {
        inSource("""
                CREATE TABLE t(at timestamptz);
                INSERT INTO t VALUES('2026-10-25 00:30Z'), ('2026-10-25 01:30Z')""");

        imported("--zone", "Europe/Berlin");

        try (Connection connection = node.connect("?zone=Europe/Berlin");
                ResultSet row = connection.createStatement().executeQuery("SELECT at FROM t")) {
            for (String instant : new String[] {"2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"}) {
                row.next();
                assertThat(row.getString(1)).startsWith("2026-10-25 02:30:00.000");
                assertThat(row.getObject(1, Instant.class)).isEqualTo(instant);
            }
        }
    }

    @Test
    void conditionsInTheManualFindTheSameRows() throws Exception {
        inSource("""
                CREATE TABLE t(id int, at timestamp, due date, token uuid, code text, answer text, vip boolean,
                  price numeric(9, 2), name text COLLATE "C.utf8", tags text[], doc jsonb);
                INSERT INTO t VALUES
                  (1, '2026-03-15 10:00', '2026-03-15', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11',
                    'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11', 'TRUE', true, 5, 'Ann', '{new}', '{"size": 2}'),
                  (2, '9000-01-01 13:00', '9000-01-02', NULL, NULL, 'f', false, 0.3, 'Émile', '{}', '{"size": 3}'),
                  (3, '2001-01-01 13:00', '2001-01-02', NULL, NULL, NULL, NULL, 0.1, 'ann', NULL, NULL)""");
        String page = Files.readString(Path.of("docs/postgresql.md"));
        List<MatchResult> pairs = Pattern.compile("(?m)^\\| `([^`]+)` \\| `([^`]+)` \\|")
                .matcher(page)
                .results()
                .toList();
        JdbcClient postgres = JdbcClient.create(new DriverManagerDataSource(sourceUrl));

        imported();

        assertThat(pairs).hasSizeGreaterThan(15);
        for (MatchResult pair : pairs) {
            List<String> expected = postgres.sql("SELECT id FROM t WHERE " + pair.group(1))
                    .query(String.class)
                    .list();
            assertThat(rows("SELECT id FROM t WHERE " + pair.group(2)))
                    .as(pair.group())
                    .hasSizeBetween(1, 2)
                    .isEqualTo(expected);
        }
    }

    @Test
    void reportNamesWhatDeclaredTypesLeaveDifferent() throws SQLException {
        inSource("CREATE TABLE t(amount numeric, price numeric(9, 2), doc jsonb)");

        String report = imported();

        assertThat(remarksOn("t.amount", report)).contains("without a scale");
        assertThat(remarksOn("t.price", report)).contains("Divide by 2.0").doesNotContain("without a scale");
        assertThat(remarksOn("t.doc", report)).contains("not = '2'");
    }

    @Test
    void userWithAPasswordFileGetsAllRowsOrNone() throws Exception {
        inSource("""
                CREATE USER reader PASSWORD 'top secret '; CREATE TABLE t(a int); INSERT INTO t VALUES(1), (2);
                CREATE TABLE guarded(a int); ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
                GRANT SELECT ON t, guarded TO reader""");
        sourceUrl = sourceUrl.replace("?user=postgres", "");
        String file = Files.writeString(directory.resolve("password"), "top secret \n")
                .toString();

        assertThat(refused("--source-user", "reader")).contains("password");
        assertThat(refused("--source-user", "reader", "--source-password-file", file))
                .contains("table guarded", "row-level security");
        imported("--source-user", "reader", "--source-password-file", file, "--table", "t");

        assertThat(rows("SELECT * FROM t")).containsExactly("1", "2");
    }

    @Test
    void listOfTablesChoosesSequences() throws SQLException {
        assertListOfTablesChoosesSequences();
    }

    @Test
    void idsContinueAfterASequenceOfAnotherSchema() throws SQLException {
        assertIdsContinueAfterASequenceOfAnotherSchema("nextval('common.numbers')");
    }

    @Test
    void ownTypesAndChecksRefuseTheSameRows() throws SQLException {
        inSource("""
                CREATE EXTENSION citext; CREATE SCHEMA other; CREATE TYPE other.mood AS ENUM('sad', 'it''s %s', 'no');
                CREATE DOMAIN positive AS int CHECK(VALUE > 0); CREATE DOMAIN digit AS positive CHECK(VALUE < 10)""");
        assertSameRules("""
                a other.mood CHECK(a <> 'no') | 'sad' | 'SAD' | 'it''s %s' | 'no'
                a digit, b digit | 1, 9 | 0, 1 | 1, 10
                a jsonb | '{"a": 1}' | '{a: 1}' | NULL
                a citext CHECK(a IN ('é', 'b')) | 'B' | 'c'
                a citext CHECK(a::text = lower(a)) | 'b' | 'B'
                a text CHECK(a ~ '^[a-z]+\\.\\d{2}$') | 'a.12' | 'A.12' | 'ax12'
                a text CHECK(a !~* '^a' AND a ILIKE '%z') | 'Az' | 'bZ' | 'b'
                a int, b text, CHECK(num_nonnulls(a, b) = 1) | 1, NULL | 1, 'b' | NULL, NULL
                a boolean, b int, CHECK(a::int + (b IS NULL)::int = 1) | true, 1 | true, NULL
                a timestamptz CHECK(a < '2020-01-01 02:00+02') | '2019-12-31 23:59:59Z' | '2020-01-01 00:00:00Z'""");
    }

    @Test
    void generatedDecimalsRoundTiesAsInTheSource() throws SQLException {
        inSource("""
                CREATE TABLE t(net numeric(9, 2), gross numeric(9, 2) GENERATED ALWAYS AS (net * 1.05) STORED);
                INSERT INTO t SELECT n / 100.0 FROM generate_series(-5000, 5000) n""");

        assertThat(imported()).doesNotContain("nothing updates them");

        assertThat(rows("INSERT INTO t VALUES(100.10) RETURNING gross")).containsExactly("105.11");
    }

    @Test
    void roleThatMayNotReadSequencesImportsAndIsToldWhatToGrant() throws SQLException {
        inSource("""
                CREATE USER app PASSWORD 'secret'; CREATE SEQUENCE tickets; CREATE TABLE closed(a int);
                CREATE TABLE a(id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY); INSERT INTO a DEFAULT VALUES;
                CREATE TABLE b(id serial PRIMARY KEY); SELECT setval('b_id_seq', 8);
                GRANT ALL ON a, b TO app; GRANT USAGE ON b_id_seq TO app""");
        sourceUrl = sourceUrl.replace("user=postgres", "user=app&password=secret");
        assertThat(refused()).contains("closed", "GRANT");

        String report = imported("--table", "a,b,tickets");

        assertThat(report).contains("sequence tickets (this user may not read it");
        assertThat(remarksOn("a.id", report)).contains("GRANT SELECT", "GENERATED ALWAYS");
        assertThat(rows("INSERT INTO a DEFAULT VALUES RETURNING id")).containsExactly("2");
        assertThat(rows("INSERT INTO b DEFAULT VALUES RETURNING id")).containsExactly("9");
    }

    @Test
    void currentDateAsOldReleasesWroteItIsCopied() throws SQLException {
        inSource("CREATE TABLE t(made date DEFAULT ('now'::text)::date)");

        imported();

        assertThat(rows("INSERT INTO t DEFAULT VALUES RETURNING made = date()")).containsExactly("1");
    }
}
