package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Golden;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.RecordedLog.Step;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.Position;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteConnection;

/**
 * Logs that efb3f3b6 and 0c51c8cd wrote have the same effect as they had there. Backups and lagging nodes hold such entries, so a
 * difference is a bug in the applier: the recordings are never renewed.
 */
class RecordedLogTests {

    private static final List<RecordedLog> LOGS = Stream.of("rules-8/generated", "rules-8/scripted", "rules-9/scripted")
            .flatMap(name -> RecordedLog.allIn(Golden.of(name + "-logs.txt.gz")))
            .toList();

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @FieldSource("LOGS")
    void aNodeThatKeepsUpGetsTheRecordedResultsHashesAndFeed(RecordedLog log) throws SQLException {
        assertApplies(log, log.groups());
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}")
    @FieldSource("LOGS")
    void aNodeThatCatchesUpInOneBatchGetsThemToo(RecordedLog log) throws SQLException {
        assertApplies(log, List.of(log.steps()));
    }

    private void assertApplies(RecordedLog log, List<List<Step>> batches) throws SQLException {
        try (SqliteStateMachine node = newNode(directory.resolve("node.sqlite"));
                SQLiteConnection reader = SqliteConnections.openReader(node.file(), node.limits())) {
            ContentHash.prepare(reader, node.limits(), new Rules(8));
            for (List<Step> batch : batches) {
                assertResultsAndRunningHashes(node, batch);
                assertThat(ContentHash.of(reader))
                        .as("the content hash after entry %d", node.appliedIndex())
                        .isEqualTo(batch.get(batch.size() - 1).contentHash());
            }
            assertThat(feed(node)).isEqualTo(log.feed());
        }
    }

    private static void assertResultsAndRunningHashes(SqliteStateMachine node, List<Step> batch) {
        List<List<StatementResult>> results =
                node.apply(batch.stream().map(Step::entry).toList());

        assertThat(results).hasSameSizeAs(batch);
        for (int i = 0; i < batch.size(); i++) {
            Step step = batch.get(i);
            long index = step.entry().index();
            assertThat(ResultCodec.encode(results.get(i))) // as blobs have no equals
                    .withFailMessage("entry %d gave %s instead of %s", index, results.get(i), step.results())
                    .isEqualTo(ResultCodec.encode(step.results()));
            assertThat(node.hashes().runningHash(index))
                    .as("the running hash after entry %d", index)
                    .isEqualTo(step.runningHash());
        }
    }

    private static SqliteStateMachine newNode(Path file) {
        SqliteStateMachine node = SqliteStateMachine.open(file, ClusterLimits.DEFAULT.withForeignKeys(true));
        node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        return node;
    }

    private static List<String> feed(SqliteStateMachine node) {
        return FeedText.changes(node, Position.START).stream()
                .map(RecordedLogTests::describe)
                .toList();
    }

    private static String describe(Change change) {
        Change.Layout layout = change.layout();
        return "%s %s %s %s %s %s"
                .formatted(
                        change.position(),
                        change.index(),
                        change.timeMillis(),
                        layout.key(),
                        layout.columns(),
                        FeedText.show(change));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kinds")
    void theRecordingsContain(Predicate<RecordedLog> kind) {
        assertThat(LOGS).anyMatch(kind);
    }

    static Stream<Named<Predicate<RecordedLog>>> kinds() {
        // A guard leaves no mark in an entry. Its write is logged as it was sent, where others begin with a comment.
        Predicate<RecordedLog> guarded = commits(recorded ->
                recorded.statement().sql().startsWith("INSERT INTO stock(sku, n) SELECT sku, n FROM delivery"));
        Predicate<RecordedLog> listed = commitsText("json_each(CAST(bytes AS TEXT))");
        Predicate<RecordedLog> reached = commits(statement -> !statement.reach().isEmpty());
        Predicate<RecordedLog> redone = commits(statement -> statement.overlay().isPresent());
        Predicate<RecordedLog> watched = log -> !log.feed().isEmpty();
        return Stream.of(
                Named.of("guarded writes", guarded),
                Named.of("listed rows", listed.and(redone.negate())),
                Named.of(
                        "listed rows in stored parts, which are dropped afterwards",
                        commitsText("_lightraft_parts")
                                .and(has(step -> step.command() instanceof Command.Part))
                                .and(has(step -> step.command() instanceof Command.Assembled end && end.onlyDrops()))),
                Named.of("pinned rowids", commits(statement -> !statement.pins().isEmpty())),
                Named.of("reached rows", reached),
                Named.of("redo logs with schema overlays", redone),
                Named.of("listed rows with a feed", listed.and(watched)),
                Named.of("reached rows with a feed", reached.and(watched)),
                Named.of("redo logs with a feed", redone.and(watched)),
                Named.of("write sets", commits(statement -> statement.rows().isPresent())),
                Named.of(
                        "write sets with a feed",
                        commits(statement -> statement.rows().isPresent()).and(watched)),
                Named.of("groups", has(step -> step.group() < step.entry().index() && isCommitted(step))),
                Named.of("commits that fail on a conflict", failsToCommit(SqlErrors.BUSY_SNAPSHOT)),
                Named.of("commits that fail on a deferred foreign key", failsToCommit(SqlErrors.FOREIGN_KEY)));
    }

    private static Predicate<RecordedLog> has(Predicate<Step> step) {
        return log -> log.steps().stream().anyMatch(step);
    }

    private static Predicate<RecordedLog> commitsText(String part) {
        return commits(recorded -> recorded.statement().sql().contains(part));
    }

    private static Predicate<RecordedLog> commits(Predicate<RecordedStatement> statement) {
        return has(step -> isCommitted(step)
                && step.command() instanceof Command.Transaction transaction
                && StreamSupport.stream(transaction.statements().spliterator(), false)
                        .anyMatch(statement));
    }

    private static boolean isCommitted(Step step) {
        return step.command() instanceof Command.Transaction
                && step.results().stream().noneMatch(StatementResult.Failed.class::isInstance);
    }

    private static Predicate<RecordedLog> failsToCommit(int code) {
        return has(step -> step.command() instanceof Command.Transaction
                && step.results().get(0) instanceof StatementResult.Failed failed
                && failed.code() == code);
    }
}
