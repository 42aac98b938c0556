package io.lightraft.sql.transaction;

import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/**
 * Statements that mean the same in PostgreSQL, and meet on a few rows. They avoid the documented differences: no key comes
 * back once it is gone, and no statement that can wait searches for rows that others could add.
 */
enum LockingWorkload {
    ACCOUNTS(Sharing.NONE, """
            CREATE TABLE t(id INTEGER PRIMARY KEY, n INT)
            INSERT INTO t VALUES(1, 0), (2, 0), (3, 0), (4, 0)""", """
            SELECT sum(n) FROM t
            SELECT n FROM t WHERE id = #
            SELECT n FROM t WHERE id = # FOR {UPDATE|NO KEY UPDATE}{|| NOWAIT| SKIP LOCKED}
            SELECT * FROM t WHERE id IN (#, #) ORDER BY id{| DESC} FOR UPDATE{|| NOWAIT| SKIP LOCKED}
            UPDATE t SET n = {n + @|n * 2 % 1000|@} WHERE id = #{| RETURNING n}
            UPDATE t SET n = n + 1 WHERE id = # AND n % 2 = {0|1}
            UPDATE t SET n = n + @ WHERE id IN (#, #)
            DELETE FROM t WHERE id = # AND n % 5 = 4"""),
    QUEUE(Sharing.NONE, """
            CREATE TABLE t(id INTEGER PRIMARY KEY, n INT)
            INSERT INTO t VALUES(1, 0), (2, 0), (3, 0), (4, 0)""", """
            INSERT INTO t VALUES(@, 0){|, (@, 0)}
            INSERT INTO t SELECT @, count(*) % 2 FROM t
            SELECT count(*) FROM t WHERE n = 0
            SELECT id FROM t WHERE n = 0 ORDER BY id{| DESC} LIMIT {1|2} FOR UPDATE SKIP LOCKED
            UPDATE t SET n = @ WHERE id = (SELECT id FROM t WHERE n = 0 ORDER BY id{| DESC} LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id
            DELETE FROM t WHERE id IN (SELECT id FROM t WHERE n > 0 ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED)"""),
    UNIQUE_KEYS(Sharing.NONE, """
            CREATE TABLE t(k INT PRIMARY KEY, n INT)
            CREATE TABLE u(id INTEGER PRIMARY KEY, a INT, b INT, UNIQUE(a, b))""", """
            INSERT INTO t VALUES(#, @) ON CONFLICT(k) DO UPDATE SET n = t.n + excluded.n{| RETURNING n}
            UPDATE t SET n = n * 2 % 1000 WHERE k = #
            SELECT n FROM t WHERE k = #{| FOR UPDATE}
            INSERT INTO u VALUES(@, #, {1|1|2|NULL}){|| ON CONFLICT DO NOTHING}
            SELECT count(*) FROM u WHERE a = #"""),
    PARENTS(Sharing.SOME, """
            CREATE TABLE t(id INTEGER PRIMARY KEY, n INT)
            CREATE TABLE u(id INTEGER PRIMARY KEY, t INT REFERENCES t{ ON DELETE CASCADE| ON DELETE SET NULL})
            INSERT INTO t VALUES(1, 0), (2, 0), (3, 0), (4, 0)""", """
            INSERT INTO u VALUES(@, #)
            SELECT n FROM t WHERE id = # FOR {UPDATE|NO KEY UPDATE|SHARE}{|| NOWAIT| SKIP LOCKED}
            SELECT id FROM t WHERE id = # FOR KEY SHARE{| NOWAIT}
            UPDATE t SET n = n + 1 WHERE id = #
            DELETE FROM t WHERE id = # AND id > 2
            SELECT count(*) FROM u WHERE t = #""");

    /** Whether it takes shared locks. */
    enum Sharing {
        NONE,
        SOME
    }

    /** In a template, # is a number from 1 to 4, @ one that was never used, and {a|b} one of its alternatives. */
    private static final Pattern CHOICE = Pattern.compile("\\{([^}]*)}");

    private static final Pattern NUMBER = Pattern.compile("[#@]");

    final Sharing sharing;
    private final String schema;
    private final String statements;

    LockingWorkload(Sharing sharing, String schema, String statements) {
        this.sharing = sharing;
        this.schema = schema;
        this.statements = statements;
    }

    List<String> schema(Random random) {
        return choose(schema, random).lines().toList();
    }

    List<String> tables() {
        return schema.contains("TABLE u") ? List.of("t", "u") : List.of("t");
    }

    String statement(Random random, IntSupplier unused) {
        List<String> templates = statements.lines().toList();
        String chosen = choose(templates.get(random.nextInt(templates.size())), random);
        return NUMBER.matcher(chosen)
                .replaceAll(number ->
                        Integer.toString(number.group().equals("#") ? 1 + random.nextInt(4) : unused.getAsInt()));
    }

    private static String choose(String template, Random random) {
        return CHOICE.matcher(template).replaceAll(choice -> {
            String[] alternatives = choice.group(1).split("\\|", -1);
            return alternatives[random.nextInt(alternatives.length)];
        });
    }
}
