package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.Database;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request gets plain SQLite's answers and leaves its rows, whichever way it runs. */
class EveryWayTests {

    private static final int REQUESTS = 40;
    private static final long ROWID = 77;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String VIOLATION = "INSERT INTO late VALUES(2)";
    private static final String VIOLATED = Answer.FAILED + SqlErrors.FOREIGN_KEY + " FOREIGN KEY constraint failed";

    private static final List<String> MORE_SCHEMA = List.of(
            "CREATE TABLE ballast(id INTEGER PRIMARY KEY, v)",
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 9000) INSERT INTO ballast SELECT i, 0 FROM n",
            "CREATE TABLE fixed(id INTEGER PRIMARY KEY)",
            "CREATE TABLE late(fixed REFERENCES fixed DEFERRABLE INITIALLY DEFERRED)");

    /** A request's first statement decides how it runs. Its effect is always the same. */
    private enum Size {
        LIGHT("id = 7"),
        HEAVY("+id = 7"),
        IN_PARTS("id = 7 AND '" + "x".repeat(Command.PART_BYTES) + "' > ''"),
        HEAVY_IN_PARTS("+id = 7 AND '" + "x".repeat(Command.PART_BYTES) + "' > ''");

        final Statement first;

        Size(String condition) {
            first = Statement.of("UPDATE ballast SET v = v + 1 WHERE " + condition);
        }
    }

    private enum Route {
        LEADER,
        FOLLOWER,
        /** Between BEGIN CONCURRENT and COMMIT, if the request is atomic. */
        TRANSACTION
    }

    private record Way(Size size, Route route) {}

    /** @param mayBeLong whether to send it in parts too, which takes a hundred times as long */
    private record Request(
            Mode mode, List<Statement> body, @Nullable String key, boolean mayBeLong) {
        List<Statement> statements(Size size) {
            Statement first =
                    mayBeLong || size.first.sql().length() < Command.PART_BYTES ? size.first : Size.HEAVY.first;
            return Stream.concat(Stream.of(first), body.stream()).toList();
        }
    }

    private static final List<Way> WAYS = List.of(
            new Way(Size.LIGHT, Route.LEADER),
            new Way(Size.HEAVY, Route.LEADER),
            new Way(Size.HEAVY, Route.FOLLOWER),
            new Way(Size.LIGHT, Route.TRANSACTION),
            new Way(Size.IN_PARTS, Route.LEADER),
            new Way(Size.HEAVY_IN_PARTS, Route.FOLLOWER));

    @TempDir
    Path directory;

    private final Map<Way, ScriptedLeader> clusters = new LinkedHashMap<>();

    @Tag("thorough")
    @Test
    void everyWayGivesTheAnswersAndRowsOfPlainSqlite() throws Exception {
        for (long seed : Seeds.upTo(25)) {
            try {
                play(seed);
            } catch (AssertionError | RuntimeException found) {
                throw new AssertionError("Run it again: ./mvnw test -Dtest=EveryWayTests -Dseeds=" + seed, found);
            } finally {
                clusters.values().forEach(ScriptedLeader::close);
            }
        }
    }

    private void play(long seed) throws Exception {
        Random random = new Random(new Random(seed).nextLong());
        Workload workload = new Workload(random);
        // Statements that share an entry may repair each other's deferred keys, so only those of "late" are deferred.
        List<String> schema = Stream.concat(
                        workload.schema().stream().map(sql -> sql.replace(" DEFERRABLE INITIALLY DEFERRED", "")),
                        MORE_SCHEMA.stream())
                .toList();
        for (Way way : WAYS) {
            ScriptedLeader cluster =
                    new ScriptedLeader(directory.resolve(seed + "-" + way.size + way.route + ".sqlite"));
            clusters.put(way, cluster);
            cluster.create(schema.toArray(String[]::new));
        }
        Path plainFile = directory.resolve(seed + "-plain.sqlite");
        try (PlainSession plain = new PlainSession(plainFile)) {
            schema.forEach(plain::ask);
            Map<Request, List<String>> keyed = new LinkedHashMap<>();
            for (int i = 0; i < REQUESTS; i++) {
                Request request = request(workload, random, "key " + i);
                List<String> expected = inPlainSqlite(plain, request);
                expectEverywhere(request, expected);
                if (request.key != null) {
                    keyed.put(request, expected);
                }
            }
            for (Map.Entry<Request, List<String>> earlier : keyed.entrySet()) {
                expectEverywhere(earlier.getKey(), earlier.getValue()); // whatever has changed since
            }
        }
        String rows = PlainSqlite.content(plainFile, "table");
        for (Way way : WAYS) {
            assertThat(PlainSqlite.content(clusters.get(way).machine.file(), "table"))
                    .as("%s", way)
                    .isEqualTo(rows);
        }
        assertThat(clusters.get(new Way(Size.HEAVY, Route.LEADER)).log.entries())
                .as("the heavy requests ran on the leader first")
                .filteredOn(entry -> CommandCodec.decode(entry.command()) instanceof Command.Transaction)
                .hasSizeGreaterThan(REQUESTS / 4);
    }

    private static Request request(Workload workload, Random random, String key) {
        Mode mode = Mode.values()[random.nextInt(Mode.values().length)];
        boolean withoutInserts = random.nextInt(3) == 0;
        List<Statement> body = new ArrayList<>();
        if (random.nextInt(5) == 0) {
            body.add(Statement.of(VIOLATION));
        }
        for (int size = 1 + random.nextInt(4); body.size() < size; ) {
            Statement write = workload.write();
            boolean fitsScript =
                    mode != Mode.UNTIL_FAILURE || write.positional().isEmpty();
            if (fitsScript && write.sql().matches(withoutInserts ? "(UPDATE|DELETE).*" : "(?!CREATE|DROP).*")) {
                body.add(write);
            }
        }
        return new Request(mode, body, random.nextBoolean() ? key : null, random.nextInt(15) == 0);
    }

    private static List<String> inPlainSqlite(PlainSession plain, Request request) {
        List<Statement> statements = request.statements(Size.LIGHT);
        boolean violates = request.body.contains(Statement.of(VIOLATION));
        if (violates && request.key != null && request.mode != Mode.ATOMIC) {
            // With a key, the statements are one write.
            return Collections.nCopies(request.mode == Mode.EACH ? statements.size() : 1, VIOLATED);
        }
        plain.setLastRowid(ROWID);
        if (request.mode == Mode.ATOMIC) {
            return inTransaction(plain::ask, "BEGIN", statements);
        }
        List<String> answers = new ArrayList<>();
        for (Statement statement : statements) {
            String answer = plain.ask(statement);
            answers.add(answer);
            if (request.mode == Mode.UNTIL_FAILURE && answer.startsWith(Answer.FAILED)) {
                break;
            }
        }
        return request.mode == Mode.EACH ? answers : answers.subList(answers.size() - 1, answers.size());
    }

    private static List<String> inTransaction(
            Function<Statement, String> session, String begin, List<Statement> statements) {
        Function<Statement, String> ask =
                session.andThen(answer -> answer.replace(" (the transaction was rolled back)", ""));
        List<String> answers = new ArrayList<>();
        assertThat(ask.apply(Statement.of(begin))).isEqualTo(Answer.OK);
        for (Statement statement : statements) {
            String answer = ask.apply(statement);
            answers.add(answer);
            if (answer.startsWith(Answer.FAILED)) {
                rollBackIfOpen(ask);
                return answers;
            }
        }
        String commit = ask.apply(Statement.of("COMMIT"));
        rollBackIfOpen(ask); // in plain SQLite, a deferred key leaves it open
        return commit.equals(Answer.OK) ? answers : Collections.nCopies(answers.size(), commit);
    }

    private static void rollBackIfOpen(Function<Statement, String> ask) {
        assertThat(ask.apply(Statement.of("ROLLBACK"))).containsAnyOf(Answer.OK, "no transaction is active");
    }

    private void expectEverywhere(Request request, List<String> expected) throws IOException {
        for (Way way : WAYS) {
            assertThat(send(way, request)).as("%s, %s", way, request).isEqualTo(expected);
        }
    }

    private List<String> send(Way way, Request request) throws IOException {
        ScriptedLeader cluster = clusters.get(way);
        Database node = way.route == Route.FOLLOWER ? cluster.follower : cluster.database;
        Session session =
                new Session(new Session.State(ROWID, 0, cluster.machine.limits().settings(), false));
        List<Statement> statements = request.statements(way.size);
        if (way.route == Route.TRANSACTION && request.mode == Mode.ATOMIC && request.key == null) {
            return inTransaction(new Client(node, session)::ask, "BEGIN CONCURRENT", statements);
        }
        if (request.mode == Mode.UNTIL_FAILURE) {
            statements =
                    List.of(Statement.of(statements.stream().map(Statement::sql).collect(Collectors.joining("; "))));
        }
        Answers answers = new Answers();
        node.execute(session, statements, new WriteOptions(request.mode == Mode.ATOMIC, TIMEOUT, request.key), answers);
        return answers.all;
    }

    private static final class Answers extends ForwardingSink {
        final List<String> all = new ArrayList<>();
        private Answer next = new Answer();

        @Override
        protected ResultSink target() {
            return next;
        }

        @Override
        protected void answered() {
            all.add(next.toString());
            next = new Answer();
        }
    }
}
