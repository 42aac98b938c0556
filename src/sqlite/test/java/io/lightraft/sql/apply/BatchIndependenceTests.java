package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No result may depend on where batches begin and end, nor on restarts between them. */
class BatchIndependenceTests {

    private static final List<String> SETUP = List.of(
            "CREATE TABLE t(a INTEGER PRIMARY KEY, b UNIQUE)",
            "CREATE TABLE p(a PRIMARY KEY)",
            "CREATE TABLE c(a REFERENCES p(a))",
            "CREATE TABLE ai(id INTEGER PRIMARY KEY AUTOINCREMENT, v)",
            "CREATE TRIGGER no BEFORE INSERT ON t WHEN new.b = 13 BEGIN SELECT RAISE(ROLLBACK, 'no 13'); END",
            "CREATE TRIGGER log AFTER INSERT ON t BEGIN INSERT INTO ai(v) VALUES(last_insert_rowid()); END");

    @TempDir
    Path directory;

    static long[] seeds() {
        return Seeds.upTo(30);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void givesTheSameResultsAndTheSameDataInAnyBatches(long seed) {
        List<CommittedEntry> entries = entries(new Random(seed));
        Random cuts = new Random(-seed);
        String single = play("single", entries, () -> 1, () -> false);
        assertThat(play("whole", entries, entries::size, () -> false))
                .as("seed %d", seed)
                .isEqualTo(single);
        for (int i = 0; i < 3; i++) {
            assertThat(play("random" + i, entries, () -> 1 + cuts.nextInt(12), () -> cuts.nextInt(8) == 0))
                    .as("seed %d", seed)
                    .isEqualTo(single);
        }
    }

    /** A full-text index buffers its changes, and writes them at the next savepoint or at COMMIT. */
    @Test
    void whatAFullTextIndexHoldsBackIsNoChangeOfALaterStatement() {
        Log log = new Log(0);
        List<CommittedEntry> entries = new ArrayList<>();
        SETUP.forEach(sql -> entries.add(log.entry(sql)));
        entries.add(log.entry("CREATE VIRTUAL TABLE f USING fts5(a)"));
        entries.add(log.entry("INSERT INTO f VALUES('a')"));
        entries.add(log.entry("INSERT INTO ai(v) VALUES(changes())"));
        entries.add(log.entry("INSERT INTO f VALUES('b'), ('c'), ('d')", "INSERT INTO ai(v) VALUES(changes())"));
        entries.add(log.entry("INSERT INTO f VALUES('e')"));
        entries.add(log.entry("WITH one AS (SELECT 1) SELECT * FROM one"));
        String single = play("single", entries, () -> 1, () -> false);
        assertThat(play("whole", entries, entries::size, () -> false)).isEqualTo(single);
        assertThat(single).contains("ai [[1,0],[2,3]]");
    }

    private String play(String name, List<CommittedEntry> entries, IntSupplier batchSize, BooleanSupplier restarts) {
        Path file = directory.resolve(name);
        ClusterLimits limits = new ClusterLimits(300_000, 2_000, 100_000, 100_000, 1_000_000, true);
        SqliteStateMachine machine = SqliteStateMachine.open(file, limits);
        StringBuilder seen = new StringBuilder();
        for (int from = 0; from < entries.size(); ) {
            int to = Math.min(entries.size(), from + batchSize.getAsInt());
            int index = from;
            for (List<StatementResult> results : machine.apply(entries.subList(from, to))) {
                seen.append(entries.get(index++).index())
                        .append(' ')
                        .append(results)
                        .append('\n');
            }
            from = to;
            if (restarts.getAsBoolean()) {
                machine.close();
                machine = SqliteStateMachine.open(file, limits);
            }
        }
        seen.append(machine.runningHash()).append('\n');
        machine.close();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String table : List.of(
                    "sqlite_schema", "t", "p", "c", "ai", "sqlite_sequence", "_lightraft_state", "_lightraft_keys")) {
                String columns = table.equals("sqlite_schema")
                        ? "type, name, sql"
                        : table.equals("_lightraft_keys") ? "key, number, clock_millis, hex(results)" : "*";
                ResultSet rows = plain.createStatement()
                        .executeQuery("SELECT json_group_array(json_array(" + columns(plain, table, columns)
                                + ")) FROM " + table);
                seen.append(table).append(' ').append(rows.getString(1)).append('\n');
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
        return seen.toString();
    }

    private static String columns(Connection plain, String table, String columns) throws SQLException {
        return columns.equals("*")
                ? plain.createStatement()
                        .executeQuery("SELECT group_concat(name) FROM pragma_table_info('" + table + "')")
                        .getString(1)
                : columns;
    }

    private static List<CommittedEntry> entries(Random random) {
        Log log = new Log(0);
        List<CommittedEntry> entries = new ArrayList<>();
        SETUP.forEach(sql -> entries.add(log.entry(sql)));
        for (int i = 0; i < 60; i++) {
            if (random.nextInt(15) == 0) {
                entries.add(random.nextBoolean() ? memberChange(log, i) : log.empty(null));
                continue;
            }
            Command command = command(random);
            if (random.nextInt(10) == 0) {
                addInParts(log, entries, command, random);
            } else {
                entries.add(log.entry(command));
            }
        }
        return entries;
    }

    private static Command command(Random random) {
        if (random.nextInt(20) == 0) {
            return new Command.ChangeSettings(
                    Map.of("steps", 200_000L + random.nextInt(200_000), "foreignKeys", (long) random.nextInt(2)));
        }
        List<Statement> statements = new ArrayList<>();
        for (int j = random.nextInt(4); j >= 0; j--) {
            statements.add(Statement.of(statement(random)));
        }
        Long rowid = random.nextInt(3) == 0 ? Long.valueOf(random.nextInt(1000)) : null;
        return new Command.Write(
                statements,
                Mode.values()[random.nextInt(3)],
                new SessionValues(rowid, 0, Commands.settings(random)),
                random.nextInt(5) == 0 ? new IdempotencyKey("k" + random.nextInt(9), "same") : null);
    }

    /** Adds a command to the log in parts. Now and then a part is left out. */
    private static void addInParts(Log log, List<CommittedEntry> entries, Command command, Random random) {
        byte[] bytes = CommandCodec.encode(command);
        UUID id = new UUID(0, random.nextLong());
        int parts = 0;
        for (int from = 0; from < bytes.length; from += 40) {
            byte[] part = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + 40));
            if (random.nextInt(30) > 0) {
                entries.add(log.entry(new Command.Part(id, parts, part)));
            }
            parts++;
            if (random.nextInt(3) == 0) {
                entries.add(log.entry("INSERT INTO ai(v) VALUES('between')"));
            }
        }
        entries.add(log.entry(new Command.Assembled(id, parts)));
    }

    private static CommittedEntry memberChange(Log log, int id) {
        ConfState conf = ConfState.ofVoters(List.of((long) id));
        CommittedEntry place = log.empty(conf);
        List<Member> members = List.of(new Member(NodeId.of(id), "a:" + id, "b:" + id, "c:" + id));
        return new CommittedEntry(place.index(), place.term(), null, place.command(), conf, members);
    }

    private static String statement(Random random) {
        int n = random.nextInt(20);
        return switch (random.nextInt(29)) {
            case 0 -> "INSERT INTO t(b) VALUES(" + n + ")";
            case 1 -> "INSERT INTO t(b) VALUES(" + n + "),(" + random.nextInt(20) + ") RETURNING a, b";
            case 2 -> "INSERT OR ROLLBACK INTO t(b) VALUES(" + n + ")";
            case 3 -> "INSERT OR REPLACE INTO t(b) VALUES(" + n + ")";
            case 4 -> "INSERT OR FAIL INTO t(b) VALUES(100" + n + "),(" + n + ")";
            case 5 -> "UPDATE t SET b = b + 100 WHERE b = " + n;
            case 6 -> "DELETE FROM t WHERE a % 7 = " + n % 7;
            case 7 -> "INSERT INTO p VALUES(" + n + ")";
            case 8 -> "INSERT INTO c VALUES(" + n + ")";
            case 9 -> "INSERT INTO d VALUES(" + n + ")";
            case 10 -> "CREATE TABLE d(a REFERENCES p(a) DEFERRABLE INITIALLY DEFERRED)";
            case 11 -> "DROP TABLE d";
            case 12 -> "PRAGMA defer_foreign_keys = ON";
            case 13 -> "DELETE FROM p WHERE a = " + n;
            case 14 -> "SELECT last_insert_rowid(), changes()";
            case 15 -> "SELECT nonsense";
            case 16 -> "CREATE TABLE x" + n + "(a)";
            case 17 -> "DROP TABLE IF EXISTS x" + n;
            case 18 -> "WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) INSERT INTO p SELECT n FROM r";
            case 19 -> "WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) SELECT max(n) FROM r";
            case 20 -> "INSERT INTO ai VALUES(" + (n == 0 ? Long.MAX_VALUE : n) + ", 'x')";
            case 21 -> "INSERT INTO ai(v) VALUES(last_insert_rowid()), (changes())";
            case 23 -> "CREATE TEMP TABLE temporary AS SELECT b FROM t";
            case 24 -> "INSERT INTO temporary VALUES(" + n + ")";
            case 25 -> "INSERT INTO ai(v) SELECT count(*) FROM temporary";
            case 26 -> "CREATE TEMP TRIGGER tt AFTER INSERT ON p BEGIN INSERT INTO ai(v) VALUES(new.a || 'tt'); END";
            case 27 -> "PRAGMA recursive_triggers = " + n % 2;
            case 22 -> n == 0 ? "ANALYZE" : "PRAGMA user_version = " + n;
            default -> "SELECT a, b, hex(zeroblob(" + n * 4 + ")) FROM t";
        };
    }
}
