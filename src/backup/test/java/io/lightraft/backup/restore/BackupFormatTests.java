package io.lightraft.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads a backup made by an earlier release. It is in {@code src/testing/test/resources/formats/backup-1}, with its key beside
 * it. {@link #main} wrote it. A newer format gets a folder of its own.
 */
class BackupFormatTests {

    private static final Path KEPT = Path.of("src/testing/test/resources/formats/backup-1");

    @TempDir
    Path directory;

    private static Place open(Path backup) throws IOException {
        return Places.open(new PlaceSettings(backup.toString(), null, null, KEPT.resolve("key")));
    }

    @Test
    void everyLaterReleaseRestoresIt() throws Exception {
        Path file = directory.resolve("restored.sqlite");
        try (Place place = open(KEPT.resolve("backup"))) {
            RestoredState restored =
                    new Restore(place, BackupOrigin.here("", ""), RestoreProgress.NONE).run(null, Target.NEWEST, file);
            assertThat(restored.index()).isEqualTo(5);
        }
        assertThat(rows(file)).isEqualTo("1 before the copy, 2 behind it, 3 ü€🙂, ");
    }

    @Test
    void aNewerFormatIsNamedWithTheReleaseThatIsNeeded() throws IOException {
        try (SavedCluster cluster = new SavedCluster(directory)) {
            cluster.write("CREATE TABLE t(a)");
            Branch branch = cluster.save();
            String copy = Archive.read(cluster.place)
                    .find(branch.id())
                    .orElseThrow()
                    .newestCopy()
                    .orElseThrow()
                    .path();
            Path stored = directory.resolve("backup").resolve(copy);
            byte[] bytes = Files.readAllBytes(stored);
            byte[] line = "Lightraft backup copy ".getBytes(StandardCharsets.US_ASCII);
            assertThat(Arrays.copyOf(bytes, line.length)).isEqualTo(line);
            bytes[line.length] = '2';
            Files.write(stored, bytes);

            assertThatThrownBy(() -> new Restore(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE)
                            .run(null, Target.NEWEST, directory.resolve("x")))
                    .hasMessageContaining("format 2, which this release does not support");
        }
    }

    private static String rows(Path file) throws SQLException {
        StringBuilder rows = new StringBuilder();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
                ResultSet row = database.createStatement().executeQuery("SELECT a, b FROM t ORDER BY a")) {
            while (row.next()) {
                rows.append(row.getInt(1)).append(' ').append(row.getString(2)).append(", ");
            }
        }
        return rows.toString();
    }

    /** Writes a backup in the current format. Pass a folder that holds only the key. */
    public static void main(String[] arguments) throws IOException {
        Path scratch = Files.createTempDirectory("backup-");
        try (SavedCluster cluster = new SavedCluster(scratch);
                Place place = open(Files.createDirectories(Path.of(arguments[0]).resolve("backup")))) {
            cluster.write("CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            cluster.write("INSERT INTO t VALUES(1, 'before the copy')");
            cluster.save();
            cluster.write("INSERT INTO t VALUES(2, 'behind it')");
            cluster.save();
            cluster.restart(); // what follows gets a folder of its own
            cluster.write("INSERT INTO t VALUES(3, 'ü€🙂')");
            cluster.save();
            for (Place.FileInfo stored : cluster.place.list("")) {
                byte[] content = cluster.place.read(stored.name()).readAllBytes();
                place.write(stored.name(), out -> out.write(content));
            }
        }
    }
}
