package io.lightraft.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.sql.apply.FeedText;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.feed.Position;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the database and the backup of nodes that ran earlier releases. Each watched a table, and ran a write with a key,
 * transactions of both modes, and a write that the next version of the rules applies differently.
 */
@ParameterizedClass(name = "rules {0}")
@CsvSource({"5, reset c c c u", "6, reset c c u"})
class PreviousReleaseDataTests {

    private static final List<List<Object>> SEATS = List.of(List.of(2L, 7L, "Taken"), List.of(3L, 9L, "ü€"));

    @TempDir
    Path directory;

    private final int rules;
    private final Path kept;
    private final List<String> changes;

    PreviousReleaseDataTests(int rules, String changes) {
        this.rules = rules;
        this.changes = List.of(changes.split(" "));
        kept = Path.of("src/testing/test/resources/formats/rules-" + rules);
    }

    @Test
    void itsDatabaseOpensUnderItsRulesAndCanBeRaised() throws IOException {
        try (SqliteStateMachine node = openDatabase()) {
            assertThat(node.rules().inForce().getAsInt()).isEqualTo(rules);
            assertThat(seats(node)).isEqualTo(SEATS);
            assertThat(feed(node)).isEqualTo(changes);

            node.apply(List.of(new Log(node.appliedIndex()).entry(new Command.RaiseRules(Rules.NEWEST.version()))));

            assertThat(node.rules().inForce().getAsInt()).isEqualTo(Rules.NEWEST.version());
            assertThat(seats(node)).isEqualTo(SEATS);
        }
    }

    @Test
    void replayingItsBackupGivesTheStateThatItHad() throws IOException {
        Path file = directory.resolve("restored.sqlite");
        try (Place place = Places.open(new PlaceSettings(kept.resolve("backup").toString(), null, null, null))) {
            new Restore(place, BackupOrigin.here("", ""), RestoreProgress.NONE).run(null, Target.NEWEST, file);
        }

        try (SqliteStateMachine original = openDatabase();
                SqliteStateMachine restored = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            assertThat(restored.runningHash()).isEqualTo(original.runningHash());
            assertThat(feed(restored)).isEqualTo(feed(original));
            assertThat(seats(restored)).isEqualTo(SEATS);
        }
    }

    private SqliteStateMachine openDatabase() throws IOException {
        Path file = directory.resolve("node.sqlite");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(kept.resolve("node.sqlite.gz")))) {
            Files.copy(in, file);
        }
        return SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
    }

    private static List<?> seats(SqliteStateMachine node) {
        return ((StatementResult.Rows)
                        Log.run(node, "SELECT * FROM seat ORDER BY id").get(0))
                .rows();
    }

    private static List<String> feed(SqliteStateMachine node) {
        return FeedText.changes(node, Position.START).stream()
                .map(change -> change.op().code())
                .toList();
    }
}
