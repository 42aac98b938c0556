package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.StatementScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the output of {@code .dump} and similar tools gives the same tables as in plain SQLite, however it is
 * sent. The same must hold on a node that applies it later all at once.
 */
class DumpTests {

    private enum Way {
        ONE_BY_ONE,
        /** All statements together, as if piped into nc. */
        TOGETHER,
        /** One string, like a file in the body of a request. */
        AS_ONE_STRING
    }

    @TempDir
    Path directory;

    static Stream<Arguments> dumps() throws IOException {
        Path folder = Path.of("src/it/test/resources/compatibility/both/dumps");
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> !Files.exists(Path.of(file.toString().replace(".sql", ".means.sql"))))
                    .filter(file -> !file.endsWith("older_shell.sql")) // its R-tree is too short for SQLite's own check
                    .sorted()
                    .toList();
        }
        return Stream.of(Way.values())
                .flatMap(way -> files.stream()
                        .map(file -> Arguments.of(way, file.getFileName().toString(), read(file))));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("dumps")
    void loadsWhole(Way way, String name, String dump) throws Exception {
        Path plain = directory.resolve("plain.sqlite");
        List<Statement> statements =
                StatementScanner.split(dump).stream().map(Statement::of).toList();
        try (PlainSqlite sqlite = new PlainSqlite(plain)) {
            statements.forEach(sqlite::result);
        }
        String expected = content(plain);

        Path later = directory.resolve("later.sqlite");
        Path file;
        try (SingleNode node = new SingleNode(directory, 2);
                SqliteStateMachine other = SqliteStateMachine.open(later, ClusterLimits.DEFAULT)) {
            assertThat(send(node.database, way, dump, statements).lines).noneMatch(line -> line.startsWith("failed"));
            file = node.machine.file();
            other.apply(node.committed);
            assertThat(other.runningHash()).isEqualTo(node.machine.runningHash());
        }
        assertThat(content(file)).isEqualTo(expected);
        assertThat(content(later)).isEqualTo(expected);
    }

    private static String content(Path file) throws SQLException {
        return PlainSqlite.content(file, "table", "shadow");
    }

    private static RecordingSink send(Database database, Way way, String dump, List<Statement> statements)
            throws IOException {
        RecordingSink sink = new RecordingSink();
        Session session = new Session();
        switch (way) {
            case ONE_BY_ONE -> {
                for (Statement statement : statements) {
                    database.run(session, statement, ReadOptions.DEFAULT, sink);
                }
            }
            case TOGETHER ->
                database.runQueued(
                        session,
                        RecordedStatement.ofLines(
                                statements.stream().map(ParsedStatement::parse).toList()),
                        ReadOptions.DEFAULT,
                        sink);
            case AS_ONE_STRING ->
                database.execute(
                        session, List.of(Statement.of(dump)), new WriteOptions(false, Duration.ofSeconds(30)), sink);
        }
        database.close(session);
        return sink;
    }
}
