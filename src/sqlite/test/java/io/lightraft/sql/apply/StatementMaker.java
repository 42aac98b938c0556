package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates statements of all kinds from a seed, over a schema that keeps changing. Many of them fail on purpose. No
 * answer depends on the time or on random numbers.
 */
final class StatementMaker {

    static final List<String> SCHEMA = List.of(
            "CREATE TABLE t(a INTEGER PRIMARY KEY, b UNIQUE, c TEXT COLLATE NOCASE, d REAL DEFAULT 1.5)",
            "CREATE TABLE p(a PRIMARY KEY, n INT NOT NULL DEFAULT 0 CHECK (n < 90))",
            "CREATE TABLE c(a REFERENCES p(a) ON DELETE CASCADE ON UPDATE SET NULL, b REFERENCES t(a))",
            "CREATE TABLE w(x TEXT, y INT, z, PRIMARY KEY(x, y)) WITHOUT ROWID",
            "CREATE TABLE s(i INTEGER PRIMARY KEY, r REAL, t TEXT, b BLOB, n INT UNIQUE ON CONFLICT REPLACE) STRICT",
            "CREATE TABLE g(a INT, b INT AS (a * 2) STORED, c TEXT AS (printf('%05d', a)) VIRTUAL,"
                    + " d AS (date(a * 86400, 'unixepoch')) STORED)",
            "CREATE TABLE ai(id INTEGER PRIMARY KEY AUTOINCREMENT, what TEXT, v)",
            "CREATE TABLE made(v, at TEXT DEFAULT CURRENT_TIMESTAMP CHECK (at > '2020'), r DEFAULT (typeof(random())))",
            "CREATE TABLE k(a INT, b INT, n TEXT, PRIMARY KEY(a, b))",
            "CREATE TABLE kd(a INT DEFAULT 1, b INT DEFAULT 1, v,"
                    + " FOREIGN KEY(a, b) REFERENCES k(a, b) ON DELETE SET DEFAULT ON UPDATE CASCADE)",
            "CREATE TABLE kr(a, b, FOREIGN KEY(a, b) REFERENCES k ON DELETE RESTRICT ON UPDATE RESTRICT)",
            "CREATE TABLE y(a ANY, b INTEGER NOT NULL DEFAULT (abs(-3))) STRICT",
            "INSERT INTO k VALUES(1, 1, 'one'), (2, 2, 'two'), (3, 3, 'three')",
            "CREATE INDEX gi ON g(b DESC, c) WHERE a > 3",
            "CREATE UNIQUE INDEX ki ON k(lower(n)) WHERE b > 2",
            "CREATE INDEX ti ON t(lower(c), d)",
            "CREATE VIRTUAL TABLE f USING fts5(title, body, tokenize = 'porter')",
            "CREATE VIRTUAL TABLE e USING fts5(c, content = 't', content_rowid = 'a')",
            "CREATE VIRTUAL TABLE rt USING rtree(id, x0, x1)",
            "CREATE VIEW v AS SELECT t.a, t.c, p.n FROM t LEFT JOIN p ON p.a = t.b",
            "CREATE TRIGGER vi INSTEAD OF INSERT ON v BEGIN INSERT INTO t(c) VALUES(new.c);"
                    + " INSERT INTO ai(what, v) VALUES('view', CASE WHEN new.a IS NULL THEN 0 ELSE new.a END); END",
            "CREATE TRIGGER vu INSTEAD OF UPDATE OF c ON v BEGIN UPDATE t SET c = new.c WHERE a = old.a; END",
            "CREATE TRIGGER vd INSTEAD OF DELETE ON v BEGIN DELETE FROM t WHERE a = old.a AND a > 15; END",
            "CREATE TRIGGER half BEFORE INSERT ON y WHEN new.b = 5 BEGIN SELECT RAISE(FAIL, 'only half'); END",
            "CREATE TRIGGER none BEFORE UPDATE ON y WHEN new.b = 6 BEGIN SELECT RAISE(IGNORE); END",
            "CREATE TRIGGER tu AFTER UPDATE OF d ON t BEGIN INSERT INTO ai(what, v) VALUES('d', old.d || '>' || new.d);"
                    + " END",
            "CREATE TRIGGER ti1 AFTER INSERT ON t WHEN new.a % 5 = 0 BEGIN UPDATE p SET n = n + 1 WHERE a = new.b; END",
            "CREATE TRIGGER ci AFTER INSERT ON c BEGIN UPDATE w SET z = z || '+' WHERE x = 'c' AND y = new.b;"
                    + " INSERT OR IGNORE INTO w SELECT 'c', new.b, 'made' WHERE changes() = 0;"
                    + " INSERT INTO ai(what, v) VALUES('in a trigger', changes()); END",
            "CREATE TRIGGER no BEFORE INSERT ON p WHEN new.a = 13 BEGIN SELECT RAISE(ABORT, 'no 13, please'); END",
            "CREATE TRIGGER worse BEFORE DELETE ON t WHEN old.b = 7 BEGIN SELECT RAISE(ROLLBACK, 'not 7'); END");

    static final String DEFERRED =
            "CREATE TABLE late(a REFERENCES p(a) DEFERRABLE INITIALLY DEFERRED, b INTEGER PRIMARY KEY)";

    /**
     * Tables in addition to {@link #SCHEMA}. They are of all kinds but have the same columns, so any of them can
     * replace another.
     */
    static final List<String> ALIKE = List.of(
            "CREATE TABLE m(a INT, b INT, c TEXT)",
            "CREATE TABLE n(a INTEGER PRIMARY KEY, b INT, c)",
            "CREATE TABLE o(a INT, b INT, c, PRIMARY KEY(b, a)) WITHOUT ROWID",
            "CREATE TABLE q(a INT, b INT, c TEXT) STRICT",
            "CREATE VIRTUAL TABLE k USING fts5(a, b, c)",
            "CREATE VIRTUAL TABLE l USING rtree(a, b, c)",
            "CREATE VIRTUAL TABLE j USING fts4(a, b, c)",
            "CREATE VIRTUAL TABLE words USING fts5vocab(k, instance)",
            "CREATE TABLE seen(i INTEGER PRIMARY KEY AUTOINCREMENT, v)",
            "CREATE TRIGGER mo AFTER DELETE ON m BEGIN INSERT INTO seen(v) SELECT c FROM n WHERE b = old.b; END");

    private final Random random;
    private final boolean deferred;

    StatementMaker(long seed) {
        random = new Random(seed);
        deferred = seed % 2 == 0;
    }

    /** Whether the schema has keys that are checked at COMMIT. */
    boolean deferred() {
        return deferred;
    }

    Settings settings() {
        Settings settings = Commands.settings(random);
        return settings == null ? Settings.NONE : settings;
    }

    /** Returns a random write command from a session with its own settings. */
    Command.Write command() {
        Settings settings = Commands.settings(random);
        Mode mode = Mode.values()[random.nextInt(3)];
        boolean checkedAtCommit = deferred || settings != null && settings.has(Setting.DEFER_FOREIGN_KEYS);
        int statements = mode == Mode.ATOMIC ? 1 + random.nextInt(5) : checkedAtCommit ? 1 : 1 + random.nextInt(3);
        List<Statement> made = new ArrayList<>();
        if (statements > 1 && random.nextInt(5) == 0) {
            made.addAll(temporary());
        }
        while (made.size() < statements) {
            made.add(statement());
        }
        return new Command.Write(made, mode, new SessionValues(null, 0, settings), null);
    }

    /** Returns statements that use temporary objects, which are gone when the transaction or request ends. */
    private List<Statement> temporary() {
        String[] kept = {
            "CREATE TEMP TABLE tmp AS SELECT a, b FROM t ORDER BY a",
            "CREATE TEMPORARY TABLE tmp(a INTEGER PRIMARY KEY, b)",
            "CREATE TEMP VIEW tmp AS SELECT a, n AS b FROM p ORDER BY a",
            "CREATE TABLE temp.tmp(a, b)"
        };
        String[] uses = {
            "INSERT INTO tmp VALUES(" + number() + ", " + literal() + ")",
            "INSERT INTO w SELECT 'tmp', a, b FROM tmp WHERE typeof(a) = 'integer'",
            "CREATE TEMP TRIGGER tmpt AFTER INSERT ON p BEGIN INSERT INTO ai(what, v) VALUES('tmp', new.a); END",
            "CREATE INDEX temp.tmpi ON tmp(b)",
            "DROP TABLE tmp",
            "INSERT INTO ai(what, v) SELECT 'tmp', count(*) FROM tmp"
        };
        return Stream.of(
                        kept[random.nextInt(kept.length)],
                        uses[random.nextInt(uses.length)],
                        uses[random.nextInt(uses.length)])
                .map(Statement::of)
                .toList();
    }

    /**
     * Returns a command on the {@link #ALIKE} tables. Its effect depends on the order in which SQLite finds rows, and
     * so on what SQLite knows about the tables. Plain SQLite may use another order, but all nodes must use the same.
     */
    Command.Write ordered() {
        List<Statement> made = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            switch (random.nextInt(8)) {
                case 0 -> made.add(typed());
                case 1, 2 -> planning().forEach(sql -> made.add(Statement.of(sql)));
                case 3 -> made.add(Statement.of(filling()));
                default -> {
                    String query = unordered();
                    made.add(Statement.of("EXPLAIN QUERY PLAN " + query));
                    made.add(Statement.of(keeping(query)));
                }
            }
        }
        if (random.nextInt(8) == 0) {
            made.addAll(0, temporary());
        }
        return new Command.Write(
                made, Mode.values()[random.nextInt(3)], new SessionValues(null, 0, Commands.settings(random)), null);
    }

    private String alike() {
        return String.valueOf("mnoqmnoqjkl".charAt(random.nextInt(11)));
    }

    private String filling() {
        String table = alike();
        return random.nextInt(3) == 0
                ? "DELETE FROM " + table + " WHERE a > " + number()
                : "INSERT OR IGNORE INTO " + table
                        + "(a, b, c) WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1"
                        + " FROM r LIMIT " + List.of(3, 20, 100).get(random.nextInt(3)) + ") SELECT n * "
                        + (2 * number() + 1) + " % 101, n % " + (number() + 10) + ", 20 + n % 7 FROM r";
    }

    /** Returns statements that change the schema or its statistics. */
    private List<String> planning() {
        String table = String.valueOf("mnoq".charAt(random.nextInt(4)));
        String index = "i" + random.nextInt(5);
        String[] columns = {"a", "b", "c", "b, a", "a, c DESC", "b + a", "c COLLATE NOCASE, b", "a) WHERE (b > 3"};
        return switch (random.nextInt(14)) {
            case 0, 1 -> List.of("ANALYZE");
            case 2 -> List.of("ANALYZE " + (random.nextBoolean() ? table : index));
            case 3, 4, 5 ->
                List.of("CREATE INDEX " + index + " ON " + table + "(" + columns[random.nextInt(columns.length)] + ")");
            case 6, 7 -> List.of("DROP INDEX " + index);
            case 8 -> List.of("ALTER TABLE " + table + " RENAME TO other", "ALTER TABLE other RENAME TO " + table);
            case 9 ->
                List.of("ALTER TABLE " + table + " ADD COLUMN d DEFAULT 7", "ALTER TABLE " + table + " DROP COLUMN d");
            case 10 -> List.of("DROP TABLE " + table, "CREATE TABLE " + table + "(a, b, c, UNIQUE(a, c))");
            case 11 -> List.of("DROP TABLE m", "CREATE TABLE m(a INTEGER PRIMARY KEY AUTOINCREMENT, b, c)");
            case 12 ->
                List.of(
                        "INSERT INTO k(k, rank) VALUES('rank', 'bm25(" + number() + ", 1, 2)')",
                        "INSERT INTO j(j) VALUES('optimize')");
            default -> List.of("REINDEX");
        };
    }

    private String unordered() {
        String x = alike() + " AS x";
        String y = alike() + " AS y";
        int n = number();
        return switch (random.nextInt(18)) {
            case 0 -> "SELECT x.a || '-' || y.a AS v FROM " + x + ", " + y + " WHERE x.b = y.b";
            case 1 ->
                "SELECT x.c || '-' || y.c AS v FROM " + x + " JOIN " + y + " USING (a) JOIN " + alike()
                        + " AS z USING (b)";
            case 2 -> "SELECT DISTINCT x.b AS v FROM " + x + " JOIN " + y + " ON x.a = y.a";
            case 3 ->
                "SELECT x.b || ':' || x.a || ':' || group_concat(y.a) AS v FROM " + x + ", " + y
                        + " WHERE x.a = y.b GROUP BY x.b";
            case 4 -> "SELECT a || ':' || b AS v FROM " + x + " WHERE a < " + n + " OR b = " + n + " OR c = 21";
            case 5 ->
                "SELECT x.a || ':' || ifnull(y.c, '') AS v FROM " + x + " LEFT JOIN " + y
                        + " ON y.b = x.a AND y.c > 21";
            case 6 -> "SELECT a AS v FROM " + x + " WHERE b IN (SELECT a FROM " + y + " WHERE c = 22)";
            case 7 -> "SELECT b AS v FROM " + x + " WHERE EXISTS (SELECT 1 FROM " + y + " WHERE y.a = x.b AND y.b > 1)";
            case 8 -> "SELECT max(c) || a AS v FROM " + x + " GROUP BY b";
            case 9 -> "SELECT row_number() OVER () || ':' || a AS v FROM " + x + " WHERE b > " + n % 5;
            case 10 -> "SELECT a AS v FROM " + x + " UNION ALL SELECT b FROM " + y + " WHERE a > " + n;
            case 11 -> "SELECT type || name || tbl_name || ifnull(sql, '') AS v FROM sqlite_schema";
            case 12 -> "SELECT rowid || name || seq AS v FROM sqlite_sequence";
            case 13 -> "SELECT term || doc || col || offset AS v FROM words WHERE doc > " + n;
            case 14 -> "SELECT rowid || ':' || a AS v FROM k WHERE k MATCH '2* OR " + n + "' ORDER BY rank";
            case 15 -> "SELECT j.rowid || ':' || x.a AS v FROM j, " + x + " WHERE j MATCH x.b";
            case 16 -> "SELECT a AS v FROM " + x + " WHERE c < strftime('%H', 'now') AND b > " + n;
            default -> "SELECT c AS v FROM " + x + " WHERE c BETWEEN 20 AND 23 AND b > 0";
        };
    }

    private String keeping(String query) {
        String some = query + " LIMIT " + (1 + number());
        return switch (random.nextInt(7)) {
            case 0 -> "INSERT INTO seen(v) SELECT group_concat(v) FROM (" + some + ")";
            case 1 -> "CREATE TABLE made" + number() + " AS " + some;
            case 2 -> "DELETE FROM " + alike() + " WHERE a IN (" + some + ") RETURNING a";
            case 3 -> "UPDATE " + alike() + " AS u SET c = s.c FROM " + alike() + " AS s WHERE s.b = u.b";
            case 4 -> "REPLACE INTO n(a, c) SELECT length(v), v FROM (" + some + ")";
            default -> "INSERT INTO seen(v) " + some;
        };
    }

    /** Returns a transaction from BEGIN to COMMIT or ROLLBACK, with savepoints in between. */
    List<Statement> transaction() {
        List<Statement> made = new ArrayList<>();
        String[] begins = {"BEGIN", "BEGIN DEFERRED", "BEGIN IMMEDIATE", "BEGIN EXCLUSIVE TRANSACTION", "SAVEPOINT top"
        };
        int begin = random.nextInt(begins.length);
        made.add(Statement.of(begins[begin]));
        if (random.nextInt(5) == 0) {
            made.addAll(temporary());
        }
        int statements = random.nextInt(7);
        for (int i = 0; i < statements; i++) {
            made.add(random.nextInt(4) == 0 ? Statement.of(savepoint()) : typed());
        }
        boolean keeps = random.nextInt(10) < 7;
        made.add(Statement.of(
                keeps ? begin == 4 ? "RELEASE top" : random.nextBoolean() ? "COMMIT" : "END" : "ROLLBACK"));
        return made;
    }

    private String savepoint() {
        String name = "s" + random.nextInt(2);
        return switch (random.nextInt(5)) {
            case 0, 1 -> "SAVEPOINT " + name;
            case 2 -> "RELEASE " + name;
            default -> "ROLLBACK TO " + name;
        };
    }

    /**
     * Returns statements in which a session asks for its changes() and its last rowid, right after a write or with
     * other statements in between.
     */
    List<Statement> counted() {
        int n = number();
        String[] counting = {
            "UPDATE t SET d = d + 1 WHERE a % 3 = " + n % 3,
            "INSERT OR IGNORE INTO t(a, b) VALUES(" + n + ", " + n + "), (" + number() + ", 3)",
            "INSERT INTO t(a) VALUES(" + n + ")",
            "DELETE FROM g WHERE a < " + n,
            "INSERT INTO g(a) VALUES(1), (2), (3)",
            "INSERT INTO f(title) VALUES('a'), ('b'), ('c')"
        };
        String[] others = {
            "SELECT a FROM t ORDER BY a LIMIT 1", "CREATE TABLE IF NOT EXISTS x1(a, b)", "SELECT nonsense"
        };
        List<Statement> made = new ArrayList<>(List.of(Statement.of(counting[random.nextInt(counting.length)])));
        for (int i = random.nextInt(3); i > 0; i--) {
            made.add(Statement.of(others[random.nextInt(others.length)]));
        }
        made.add(Statement.of("INSERT INTO ai(what, v) VALUES('changes', changes())"));
        made.add(Statement.of("INSERT INTO ai(what, v) VALUES('again', changes() + 10) RETURNING v"));
        made.add(Statement.of("INSERT INTO ai(what, v) VALUES('rowid', last_insert_rowid())"));
        if (random.nextBoolean()) {
            made.add(1, Statement.of("BEGIN"));
            made.add(Statement.of("COMMIT"));
        }
        return made;
    }

    /** Returns a random statement without parameters. */
    Statement typed() {
        while (true) {
            Statement made = statement();
            if (made.positional().isEmpty() && made.named().isEmpty()) {
                return made;
            }
        }
    }

    private Statement statement() {
        return switch (random.nextInt(13)) {
            case 0 -> parameters();
            case 1, 2 -> Statement.of(definition());
            case 3 -> Statement.of(virtual());
            case 4, 5 -> Statement.of(query());
            case 6, 7 -> Statement.of(rareChange());
            default -> Statement.of(change());
        };
    }

    private Statement parameters() {
        List<@Nullable Object> values = new ArrayList<>(List.of(value(), value()));
        if (random.nextInt(4) == 0) {
            values.set(1, null);
        }
        return switch (random.nextInt(3)) {
            case 0 -> new Statement("INSERT INTO t(b, c) VALUES(?, ?) RETURNING *", values, Map.of());
            case 1 -> new Statement("INSERT INTO ai(what, v) VALUES(typeof(:x), $x)", List.of(), Map.of("x", value()));
            default -> new Statement("UPDATE w SET z = ?2 WHERE x >= ?1 RETURNING x, y, z", values, Map.of());
        };
    }

    private Object value() {
        return switch (random.nextInt(8)) {
            case 0 -> Long.MIN_VALUE + random.nextInt(3);
            case 1 -> Long.MAX_VALUE - random.nextInt(3);
            case 2 -> random.nextGaussian() * 1e300;
            case 3 -> "nul \0 inside " + number();
            case 4 -> "Ünï😀 'quoted' " + number();
            case 5 -> new byte[] {0, (byte) number(), -1};
            default -> (long) number();
        };
    }

    private int number() {
        return random.nextInt(25);
    }

    private String literal() {
        return switch (random.nextInt(7)) {
            case 0 -> "NULL";
            case 1 -> "'text" + number() + "'";
            case 2 -> number() + ".25";
            case 3 -> "x'00ff" + (10 + number()) + "'";
            default -> String.valueOf(number());
        };
    }

    private String conflict() {
        String[] words = {"", "", "", " OR IGNORE", " OR REPLACE", " OR FAIL", " OR ABORT", " OR ROLLBACK"};
        return words[random.nextInt(words.length)];
    }

    private String change() {
        int n = number();
        int m = number();
        return switch (random.nextInt(34)) {
            case 0 -> "INSERT" + conflict() + " INTO t(b, c) VALUES(" + literal() + ", 'w" + n + "')";
            case 1 -> "INSERT" + conflict() + " INTO t(a, b) VALUES(" + n + ", " + m + "), (" + m + ", " + n + ")";
            case 2 ->
                "INSERT INTO t(a, b, d) VALUES(" + n + ", " + m + ", 2) ON CONFLICT(a) DO UPDATE SET d = d + 1,"
                        + " b = excluded.b ON CONFLICT(b) DO NOTHING RETURNING a, b, d";
            case 3 -> "UPDATE" + conflict() + " t SET d = d * 2, b = b + " + m + " WHERE a % 4 = " + n % 4;
            case 4 -> "UPDATE t SET c = upper(c) WHERE c LIKE 'W%' RETURNING c, length(c)";
            case 5 -> "DELETE FROM t WHERE b = " + n + " RETURNING *";
            case 6 -> "DELETE FROM t WHERE a > 40";
            case 7 -> "INSERT" + conflict() + " INTO p(a, n) VALUES(" + n + ", " + m * 4 + ")";
            case 8 -> "INSERT INTO p(a, n) VALUES(" + n + ", NULL)";
            case 9 -> "DELETE FROM p WHERE a = " + n;
            case 10 -> "UPDATE p SET a = a + 30 WHERE a = " + n;
            case 11 -> "INSERT INTO c VALUES(" + n + ", (SELECT max(a) FROM t))";
            case 12 -> "INSERT INTO c VALUES(NULL, " + n + ")";
            case 13 -> "REPLACE INTO w VALUES('k" + n % 6 + "', " + m % 4 + ", " + literal() + ")";
            case 14 -> "INSERT INTO w VALUES('k" + n % 6 + "', " + m % 4 + ", json('[1, {\"a\": " + n + "}]'))";
            case 15 -> "UPDATE w SET z = json_set(z, '$[1].a', " + m + ") WHERE json_valid(z)";
            case 16 -> "UPDATE w SET z = json_insert(z, '$[#]', 'x') WHERE y = " + m % 4 + " RETURNING z -> 1";
            case 17 -> "INSERT INTO s VALUES(" + n + ", 1, 'x', x'01', " + m + ")";
            case 18 -> "INSERT INTO s(t, b, n) VALUES(" + literal() + ", " + literal() + ", " + literal() + ")";
            case 19 -> "INSERT INTO g(a) VALUES(" + n + "), (" + literal() + ") RETURNING b, c, d";
            case 20 -> "UPDATE g SET a = a + 1 WHERE b > " + m;
            case 21 -> "INSERT INTO g(a, b) VALUES(1, 2)";
            case 22 -> "INSERT INTO ai(what, v) SELECT 'rows', count(*) FROM t UNION ALL SELECT 'sum', total(d) FROM t";
            case 23 -> "INSERT INTO made(v) VALUES(length(randomblob(" + n + "))) RETURNING v, r, length(at)";
            case 24 ->
                "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r WHERE n < " + n + ") INSERT"
                        + conflict() + " INTO w SELECT 'r' || n, n, n * n FROM r WHERE true";
            case 25 -> "WITH old AS (SELECT a FROM t ORDER BY a LIMIT 2) DELETE FROM t WHERE a IN old";
            case 26 -> "UPDATE p SET n = q.m FROM (SELECT b, max(a) AS m FROM t GROUP BY b) AS q WHERE q.b = p.a";
            case 27 -> "INSERT INTO v(a, c) VALUES(" + n + ", 'through')";
            case 28 -> "INSERT INTO ai(id, what) VALUES(" + (n == 0 ? Long.MAX_VALUE : n + 100) + ", 'given')";
            case 29 ->
                "INSERT INTO ai(what, v) SELECT 'rank', group_concat(r) FROM (SELECT rank() OVER (ORDER BY b)"
                        + " || ':' || sum(a) OVER (ORDER BY a ROWS 2 PRECEDING) AS r FROM t WHERE typeof(b) = 'integer')";
            case 30 -> "INSERT INTO ai(what, v) VALUES('abs', abs(-9223372036854775807 - " + n % 2 + "))";
            case 31 -> deferred ? "INSERT" + conflict() + " INTO late VALUES(" + n + ", " + m + ")" : "DELETE FROM c";
            case 32 -> deferred ? "DELETE FROM late WHERE b % 3 = " + n % 3 : "DELETE FROM w WHERE y = " + n;
            default -> "DELETE FROM g WHERE a = (SELECT min(a) FROM g)";
        };
    }

    private String rareChange() {
        int n = number();
        int a = 1 + n % 3;
        int b = 1 + number() % 5;
        return switch (random.nextInt(24)) {
            case 0, 1 -> "INSERT" + conflict() + " INTO k VALUES(" + a + ", " + b + ", 'N" + n % 4 + "')";
            case 2 ->
                "INSERT INTO k VALUES(" + a + ", " + b + ", 'n" + n % 4 + "') ON CONFLICT(lower(n)) WHERE b > 2"
                        + " DO UPDATE SET n = n || '+' WHERE excluded.a > 1 ON CONFLICT DO NOTHING RETURNING *";
            case 3 -> "INSERT INTO kd VALUES(" + a + ", " + b + ", " + literal() + ")";
            case 4 -> "INSERT INTO kr VALUES(" + a + ", " + b + ")";
            case 5 -> "DELETE FROM k WHERE b = " + b + " RETURNING a";
            case 6 -> "UPDATE k SET b = b + 5 WHERE a = " + a;
            case 7 -> "DELETE FROM kr WHERE b <= " + b;
            case 8 -> "UPDATE v SET c = c || '!' WHERE a < " + n;
            case 9 -> "DELETE FROM v WHERE a = " + n;
            case 10 -> "INSERT INTO y VALUES('a' || char(0) || '" + n + "', 1) RETURNING a, length(a), hex(a)";
            case 11 -> "INSERT INTO y VALUES(9223372036854775807 + " + n % 2 + ", 2) RETURNING a, typeof(a)";
            case 12 -> "INSERT INTO y VALUES(-9223372036854775808, 3), (" + literal() + ", 5), (0x7fffffffffffffff, 4)";
            case 13 -> "INSERT INTO y VALUES(jsonb('{\"a\": [" + n + ", null]}'), 2) RETURNING json(a), a ->> '$.a[0]'";
            case 14 -> "UPDATE y SET b = b + 1 RETURNING typeof(a), b";
            case 15 -> "UPDATE y SET a = json_patch(a, '{\"b\": " + n + "}') WHERE json_valid(a, 8)";
            case 16 -> "INSERT INTO y(a) VALUES(zeroblob(" + n + ")), (x''), ('')";
            case 17 -> "DELETE FROM y WHERE typeof(a) = 'integer' AND b <= " + b;
            case 18 ->
                "UPDATE t SET d = w.r FROM (SELECT a, row_number() OVER (ORDER BY c, a) AS r FROM t) AS w"
                        + " WHERE w.a = t.a AND w.r < " + n;
            case 19 ->
                "INSERT INTO w SELECT x, y + 1, z FROM w WHERE y < " + b + " ON CONFLICT DO UPDATE SET z = excluded.y";
            case 20 ->
                "WITH RECURSIVE up(a) AS (SELECT " + a + " UNION SELECT a + 1 FROM up WHERE a < 20) UPDATE p"
                        + " SET n = n + 1 WHERE a IN (SELECT a FROM up) RETURNING a, n";
            case 21 ->
                "INSERT INTO y SELECT sum(v), 1 FROM (SELECT 9223372036854775807 AS v UNION ALL SELECT " + a + ")";
            case 22 -> "REPLACE INTO t(a, b, c) SELECT a + 1, b, c FROM t WHERE a % 7 = " + b;
            default -> "INSERT INTO y(b) VALUES(1.0), ('" + a + "'), ('" + a + "x')";
        };
    }

    private String virtual() {
        int n = number();
        return switch (random.nextInt(16)) {
            case 0, 1 -> "INSERT INTO f VALUES('title " + n + "', 'running words " + n % 4 + " and more')";
            case 2 -> "INSERT OR REPLACE INTO f(rowid, title) VALUES(" + n + ", 'replaced')";
            case 3 -> "DELETE FROM f WHERE f MATCH 'run AND " + n % 4 + "'";
            case 4 -> "UPDATE f SET body = 'changed ' || rowid WHERE rowid % 3 = " + n % 3;
            case 5 -> "INSERT INTO f(f) VALUES('optimize')";
            case 6 -> "INSERT INTO f(f, rank) VALUES('merge', 4)";
            case 7 -> "SELECT rowid, rank < 0 FROM f WHERE f MATCH 'word*'";
            case 8 -> "SELECT * FROM f WHERE f MATCH 'AND'";
            case 9 -> "INSERT INTO f(f) VALUES('integrity-check')";
            case 10 -> "INSERT INTO e(e) VALUES('rebuild')";
            case 11 -> "INSERT INTO e(e, rowid, c) VALUES('delete', " + n + ", 'never there')";
            case 12 -> "INSERT INTO rt VALUES(" + n + ", " + n + ", " + number() + ")";
            case 13 -> "DELETE FROM rt WHERE x1 < " + n;
            case 14 -> "SELECT id, x0, x1 FROM rt WHERE x0 >= " + n + " ORDER BY id";
            default -> "INSERT INTO f(nosuch) VALUES(1)";
        };
    }

    private String definition() {
        int n = random.nextInt(3);
        return switch (random.nextInt(27)) {
            case 0 -> "CREATE TABLE x" + n + "(a INTEGER PRIMARY KEY, b DEFAULT (hex('ab')))";
            case 1 -> "CREATE TABLE IF NOT EXISTS x" + n + " AS SELECT a, c AS b FROM t ORDER BY a";
            case 2 -> "DROP TABLE x" + n;
            case 3 -> "ALTER TABLE x" + n + " RENAME TO x" + random.nextInt(3);
            case 4 -> "ALTER TABLE x" + n + " ADD COLUMN k" + random.nextInt(3) + " INT DEFAULT 5";
            case 5 -> "ALTER TABLE x" + n + " DROP COLUMN k" + random.nextInt(3);
            case 6 -> "ALTER TABLE x" + n + " RENAME COLUMN b TO k" + random.nextInt(3);
            case 7 -> "CREATE UNIQUE INDEX ix" + n + " ON x" + random.nextInt(3) + "(b)";
            case 8 -> "DROP INDEX IF EXISTS ix" + n;
            case 9 -> "INSERT INTO x" + n + "(b) VALUES(" + literal() + "), ('more')";
            case 10 ->
                "CREATE TRIGGER tx" + n + " AFTER INSERT ON x" + n
                        + " BEGIN INSERT INTO ai(what, v) VALUES('x', new.a); END";
            case 11 -> "DROP TRIGGER tx" + n;
            case 12 -> "CREATE VIEW vx" + n + " AS WITH q AS (SELECT a FROM x" + n + ") SELECT sum(a) AS s FROM q";
            case 13 -> "DROP VIEW IF EXISTS vx" + n;
            case 14 -> "SELECT * FROM vx" + n;
            case 15 -> "PRAGMA user_version = " + number();
            case 16 -> "REINDEX ti";
            case 17 -> "SELECT nonsense FROM t";
            case 18 -> "CREAT TABLE x(";
            case 19 -> "CREATE TABLE x" + n + " AS SELECT " + literal() + " AS a, json_array(" + n + ", 'x') AS b";
            case 20 -> "ALTER TABLE x" + n + " ADD COLUMN k" + random.nextInt(3) + " AS (a || b)";
            case 21 -> "ALTER TABLE x" + n + " ADD COLUMN k" + random.nextInt(3) + " REFERENCES p(a)";
            case 22 -> "ALTER TABLE x" + n + " ALTER COLUMN b " + (n % 2 == 0 ? "SET" : "DROP") + " NOT NULL";
            case 23 ->
                "CREATE INDEX IF NOT EXISTS ix" + n + " ON x" + n + "(b COLLATE NOCASE, a + 1) WHERE a IS NOT NULL";
            case 24 ->
                "CREATE TRIGGER tx" + n + " BEFORE DELETE ON x" + n + " WHEN old.a > 2 BEGIN UPDATE x" + n
                        + " SET b = 'kept' WHERE a = old.a; SELECT RAISE(IGNORE); END";
            case 25 -> "DELETE FROM x" + n + " WHERE a > 1";
            default -> "PRAGMA application_id = " + number();
        };
    }

    private String query() {
        return switch (random.nextInt(17)) {
            case 0 -> "SELECT * FROM v ORDER BY 1, 2, 3";
            case 1 -> "SELECT a, lag(a) OVER w, ntile(3) OVER w FROM t WINDOW w AS (ORDER BY a)";
            case 2 -> "SELECT x, json_group_array(y ORDER BY y) FROM w GROUP BY x";
            case 3 -> "SELECT j.key, j.value, j.type FROM w, json_each(z) AS j WHERE json_valid(z) ORDER BY x, y, 1";
            case 4 -> "VALUES(1, 'a'), (" + literal() + ", NULL)";
            case 5 -> "SELECT strftime('%Y-%W', a, 'unixepoch', '+" + number() + " days') FROM t ORDER BY a";
            case 6 -> "PRAGMA table_info(x" + random.nextInt(3) + ")";
            case 7 ->
                "SELECT a, sum(d) OVER (ORDER BY a RANGE BETWEEN 3 PRECEDING AND CURRENT ROW EXCLUDE TIES), first_value(c)"
                        + " OVER (PARTITION BY a % 3 ORDER BY a GROUPS 1 PRECEDING), cume_dist() OVER (ORDER BY a % 4)"
                        + " FROM t ORDER BY a";
            case 8 ->
                "WITH RECURSIVE tree(n, path) AS (SELECT 1, '1' UNION ALL SELECT n * 2 + j, path || '.' || j FROM tree,"
                        + " (SELECT 0 AS j UNION SELECT 1) WHERE n < " + number()
                        + ") SELECT * FROM tree ORDER BY path";
            case 9 -> "SELECT t.a, p.a, p.n FROM t FULL JOIN p ON p.a = t.b ORDER BY 1, 2";
            case 10 ->
                "SELECT json_group_object(x || y, json(z)) FROM (SELECT * FROM w WHERE json_valid(z) ORDER BY x, y)";
            case 11 -> "SELECT a, b, typeof(a), quote(a) FROM y ORDER BY rowid";
            case 12 ->
                "SELECT a, -a, abs(a), a / 3, a % 7, a << 1, a & 255 FROM y WHERE typeof(a) = 'integer' ORDER BY 1";
            case 13 ->
                "WITH m AS MATERIALIZED (SELECT * FROM k), o AS NOT MATERIALIZED (SELECT * FROM kd) SELECT m.n, count(o.v)"
                        + " FROM m LEFT JOIN o USING (a, b) GROUP BY m.a, m.b ORDER BY m.a, m.b";
            case 14 -> "SELECT title, rowid FROM f WHERE f MATCH 'title: re* OR NEAR(run more, 3)'";
            case 15 -> "SELECT a FROM t UNION SELECT a FROM k EXCEPT SELECT n FROM p ORDER BY a DESC LIMIT 5 OFFSET 1";
            default -> "SELECT count(*) FILTER (WHERE d > 2), avg(d), typeof(sum(b)) FROM t";
        };
    }
}
