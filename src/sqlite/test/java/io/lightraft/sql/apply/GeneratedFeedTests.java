package io.lightraft.sql.apply;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Over generated schemas and statements, the feed rebuilds the tables, and is the same on every node. */
class GeneratedFeedTests {

    private static final int ENTRIES = 120;

    @TempDir
    Path directory;

    private final Log log = new Log(0);
    private final List<CommittedEntry> entries = new ArrayList<>();
    private final List<String> results = new ArrayList<>();

    /** A consumer's copy: by table and key, each column's value. */
    private final Map<String, Map<String, Map<String, String>>> copy = new HashMap<>();

    private Position position = Position.START;
    private List<String> schema = List.of();
    private int rowChanges;

    static long[] seeds() {
        return Seeds.upTo(5);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void rebuildsTheTablesAndIsTheSameInAnyBatches(long seed) throws Exception {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        FeedWorkload workload = new FeedWorkload(random);
        String expected;
        try (SqliteStateMachine node = open("reference")) {
            if (seed % 3 == 0) {
                apply(node, new Command.ChangeSettings(Map.of("changeBytes", 12_000L, "changeKeepMs", 40L)), "");
            }
            List<String> setup = new ArrayList<>(workload.schema());
            FeedWorkload.TABLES.forEach(table -> setup.add("PRAGMA watch = '" + table + "'"));
            apply(node, Log.command(false, setup.toArray(String[]::new)), "seed " + seed);
            for (int i = 0; i < ENTRIES; i++) {
                applyNext(node, workload, random, "seed " + seed + ", " + setup);
            }
            expected = state(node);
        }
        assertThat(rowChanges).as("seed %d", seed).isPositive();

        for (int longestBatch : List.of(8, ENTRIES)) {
            assertThat(replay(random, longestBatch)).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private SqliteStateMachine open(String name) {
        return SqliteStateMachine.open(directory.resolve(name), ClusterLimits.DEFAULT);
    }

    private void applyNext(SqliteStateMachine node, FeedWorkload workload, Random random, String context)
            throws Exception {
        if (random.nextInt(100) == 0) {
            Path file = directory.resolve("load" + entries.size());
            node.exportTo(file);
            apply(node, Log.command(false, workload.write(), workload.write()), context);
            apply(node, Log.load(file), context);
            return;
        }
        boolean interactive = random.nextInt(3) == 0;
        List<String> sql = new ArrayList<>();
        for (int i = random.nextInt(interactive ? 8 : 3); i >= 0; i--) {
            if (random.nextInt(30) == 0) {
                sql.addAll(workload.migration());
            } else {
                sql.add(interactive && random.nextInt(3) == 0 ? workload.savepoint() : workload.write());
            }
        }
        Command.Write write = new Command.Write(
                sql.stream().map(Statement::of).toList(),
                Command.Mode.values()[random.nextInt(3)],
                new SessionValues(0L, 0, Commands.settings(random)),
                null);
        Command command = interactive ? Log.recorded(node, write, random) : write;
        if (command instanceof Command.Transaction || !interactive) {
            apply(node, command, context + ", " + write.mode() + " " + write.session() + " " + sql);
        }
    }

    /** Applies a command, follows its changes, and compares the copy with the tables. */
    private void apply(SqliteStateMachine node, Command command, String context) throws SQLException {
        entries.add(log.entry(command));
        List<StatementResult> outcome =
                node.apply(List.of(entries.get(entries.size() - 1))).get(0);
        assertThat(outcome).as("the leader saw other results; %s", context).doesNotContain(Replay.CONFLICT);
        results.add(show(outcome));

        Set<String> outdated = new HashSet<>();
        Set<String> keysOfTransaction = new HashSet<>();
        for (Change change : FeedText.changes(node, position)) {
            assertThat(change.position().number()).isEqualTo(position.number() + 1);
            position = change.position();
            String table = change.layout().table();
            if (change.op() == Change.Op.RESET || change.op() == Change.Op.SCHEMA) {
                assertThat(mayReset(command))
                        .as("a needless reset; %s", context)
                        .isTrue();
                outdated.add(table);
            } else if (!outdated.contains(table)) {
                assertThat(keysOfTransaction.add(table + follow(change, context)))
                        .as(context)
                        .isTrue();
            }
            if (change.last()) {
                keysOfTransaction.clear();
            }
        }
        try (Connection reader = SqliteConnections.openReader(node.file(), node.limits())) {
            for (String table : FeedWorkload.TABLES) {
                Map<String, Map<String, String>> content = content(reader, table);
                if (outdated.contains(table)) {
                    copy.put(table, content);
                }
                assertThat(copy.getOrDefault(table, Map.of()))
                        .as("%s; %s", table, context)
                        .isEqualTo(content);
            }
            schema = Queries.list(
                    reader, "SELECT sql FROM sqlite_schema WHERE tbl_name GLOB 't?'", row -> "" + row.getString(1));
        }
    }

    /** Only a change to the schema may give a reset, or a REPLACE of NULL whose effect is not known beforehand. */
    private boolean mayReset(Command command) {
        List<String> statements = new ArrayList<>();
        command.forEachStatement(statement -> statements.add(statement.sql()));
        List<String> definitions =
                Stream.concat(schema.stream(), statements.stream()).toList();
        return command instanceof Command.Load
                || statements.stream().anyMatch(sql -> sql.contains(" TABLE "))
                || schema.stream()
                        .anyMatch(table -> table.matches(".*(random|NOT NULL.* g AS \\(.{5}\\)( STORED)? UNIQUE).*"))
                || FeedWorkload.TABLES.stream().anyMatch(table -> indexComputesWithDefault(table, definitions));
    }

    /** Only storing a default gives it the column's type, so such an index's conflicts are not known beforehand. */
    private static boolean indexComputesWithDefault(String table, List<String> definitions) {
        String definition = "CREATE TABLE \"?" + table + ".* a NOT NULL DEFAULT .*";
        String index = "CREATE UNIQUE INDEX .* ON \"?" + table + ".*(lower\\(a\\)|WHERE a ).*";
        return Stream.of(definition, index)
                .allMatch(pattern -> definitions.stream().anyMatch(sql -> sql.matches(pattern)));
    }

    /** Applies a change to the copy, and returns its key. */
    private String follow(Change change, String context) {
        Map<String, String> before = named(change.layout().columns(), change.before());
        Map<String, String> after = named(change.layout().columns(), change.after());
        Map<String, Map<String, String>> rows =
                Objects.requireNonNull(copy.get(change.layout().table()));
        String key = key(change.layout().key(), Objects.requireNonNull(after != null ? after : before));
        assertThat(after == null ? rows.remove(key) : rows.put(key, after))
                .as("%s; %s; %s", FeedText.show(change), context, schema)
                .isEqualTo(before)
                .isNotEqualTo(after);
        assertThat(change.op().code()).isEqualTo(before == null ? "c" : after == null ? "d" : "u");
        rowChanges++;
        return key;
    }

    private static @Nullable Map<String, String> named(List<String> columns, @Nullable List<@Nullable Object> values) {
        if (values == null) {
            return null;
        }
        Map<String, String> row = new TreeMap<>();
        for (int i = 0; i < columns.size(); i++) {
            Object value = values.get(i);
            byte[] text = value instanceof Change.InvalidText invalid
                    ? invalid.bytes()
                    : value instanceof String valid ? valid.getBytes(UTF_8) : null;
            row.put(columns.get(i), FeedText.literal(text == null ? value : new String(text, ISO_8859_1)));
        }
        return row;
    }

    private static String key(List<String> columns, Map<String, String> row) {
        return columns.stream()
                .map(column -> column + "=" + row.get(column))
                .toList()
                .toString();
    }

    /** Reads a table without any of the feed's code. */
    private static Map<String, Map<String, String>> content(Connection reader, String table) throws SQLException {
        String info = "SELECT name FROM pragma_table_xinfo(?) WHERE ";
        List<String> columns = Queries.list(reader, info + "hidden <> 2", row -> row.getString(1), table);
        List<String> key = Queries.list(reader, info + "pk ORDER BY pk", row -> row.getString(1), table);
        Map<String, Map<String, String>> rows = new TreeMap<>();
        if (columns.isEmpty()) {
            return rows;
        }
        boolean hasRowid = Queries.list(reader, "PRAGMA index_info(" + table + ")", row -> 1)
                .isEmpty();
        Queries.forEach(reader, "SELECT " + (hasRowid ? "rowid" : "0") + " AS r, * FROM " + table, row -> {
            Map<String, String> values = new TreeMap<>();
            for (String column : columns) {
                Object value = row.getObject(column);
                boolean isText = value instanceof String text && !text.isEmpty();
                values.put(column, FeedText.literal(isText ? new String(row.getBytes(column), ISO_8859_1) : value));
            }
            boolean byRowid = key.isEmpty() || key.stream().map(values::get).anyMatch("null"::equals);
            if (byRowid) {
                values.put("rowid", row.getString("r"));
            }
            rows.put(key(byRowid ? List.of("rowid") : key, values), values);
        });
        return rows;
    }

    /** Applies the log to another node, in random batches and with restarts. */
    private String replay(Random random, int longestBatch) {
        SqliteStateMachine node = open("other" + longestBatch);
        try {
            for (int from = 0, to; from < entries.size(); from = to) {
                to = Math.min(entries.size(), from + 1 + random.nextInt(longestBatch));
                assertThat(node.apply(entries.subList(from, to)))
                        .map(GeneratedFeedTests::show)
                        .isEqualTo(results.subList(from, to));
                if (random.nextInt(4) == 0) {
                    node.close();
                    node = open("other" + longestBatch);
                }
            }
            return state(node);
        } finally {
            node.close();
        }
    }

    private static String show(List<StatementResult> outcome) {
        return outcome.toString().replaceAll("\\[B@\\w+", "blob");
    }

    private static String state(SqliteStateMachine node) {
        StringBuilder state = new StringBuilder().append(node.runningHash());
        for (Change change : FeedText.changes(node, FeedText.read(node, StoredChanges::oldest))) {
            state.append("\n%s %d %d %s %s"
                    .formatted(
                            change.position(),
                            change.index(),
                            change.timeMillis(),
                            change.layout(),
                            FeedText.show(change)));
        }
        return state.toString();
    }
}
