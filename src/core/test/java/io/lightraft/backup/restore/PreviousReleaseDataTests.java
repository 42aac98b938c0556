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

/**
 * Opens the database and the backup of a node that ran the release with version 5 of the rules. It watched a table, and
 * ran a write with a key, transactions of both modes, and a REPLACE that version 6 records differently.
 */
class PreviousReleaseDataTests {

    private static final Path KEPT = Path.of("src/testing/test/resources/formats/rules-5");
    private static final List<List<Object>> SEATS = List.of(List.of(2L, 7L, "Taken"), List.of(3L, 9L, "ü€"));

    @TempDir
    Path directory;

    @Test
    void itsDatabaseOpensUnderItsRulesAndCanBeRaised() throws IOException {
        try (SqliteStateMachine node = openDatabase()) {
            assertThat(node.rules().inForce().getAsInt()).isEqualTo(5);
            assertThat(seats(node)).isEqualTo(SEATS);
            assertThat(feed(node)).containsExactly("reset", "c", "c", "c", "u");

            node.apply(List.of(new Log(node.appliedIndex()).entry(new Command.RaiseRules(Rules.NEWEST.version()))));

            assertThat(node.rules().inForce().getAsInt()).isEqualTo(Rules.NEWEST.version());
            assertThat(seats(node)).isEqualTo(SEATS);
        }
    }

    @Test
    void replayingItsBackupGivesTheStateThatItHad() throws IOException {
        Path file = directory.resolve("restored.sqlite");
        try (Place place = Places.open(new PlaceSettings(KEPT.resolve("backup").toString(), null, null, null))) {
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
        try (InputStream in = new GZIPInputStream(Files.newInputStream(KEPT.resolve("node.sqlite.gz")))) {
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
