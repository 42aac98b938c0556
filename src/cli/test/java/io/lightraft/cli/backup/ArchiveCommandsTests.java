package io.lightraft.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import picocli.CommandLine;

/** Tests what {@code backups} and {@code restore} report when backup files were changed or deleted. */
class ArchiveCommandsTests {

    @TempDir
    Path directory;

    private Path backup;
    private Path restored;
    private Branch branch;

    /** Saves copies at indexes 2 and 5, and one piece of the log for each entry from 2 to 8. */
    @BeforeEach
    void save() throws IOException {
        backup = directory.resolve("backup");
        restored = directory.resolve("out.db");
        try (SavedCluster cluster = new SavedCluster(directory)) {
            cluster.write("CREATE TABLE t(a)");
            branch = cluster.save();
            for (int i = 3; i <= 8; i++) {
                cluster.write("INSERT INTO t VALUES(" + i + ")");
                cluster.save();
                if (i == 5) {
                    cluster.copy(branch);
                }
            }
            branch = Archive.read(cluster.place).branches().get(0);
        }
    }

    private record Said(int exitCode, String text) {}

    private static Said run(String command, Object... words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        String[] arguments = Stream.concat(
                        Stream.of(command), Arrays.stream(words).map(String::valueOf))
                .toArray(String[]::new);
        int exitCode = Commands.run(out, out, key -> null, arguments);
        return new Said(exitCode, said.toString(UTF_8));
    }

    private Path truncate(String name) throws IOException {
        Path file = backup.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        return Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    }

    @Test
    void aWholeBackupIsGood() {
        assertThat(run("backups", backup, "--check"))
                .satisfies(said -> assertThat(said.exitCode()).isZero())
                .satisfies(said -> assertThat(said.text()).contains("good: " + branch.id(), "at index 5"));
    }

    @Test
    void aPieceThatWasDeletedIsMissedInTheList() throws IOException {
        Files.delete(backup.resolve(branch.pieces().get(5).path()));

        assertThat(run("backups", backup).text()).contains("index 2 to 6", "missing from the log: entry 7");
        assertThat(run("restore", backup, restored).text())
                .contains("entry 7 of the log", "--index 6 restores the state");
        assertThat(run("restore", backup, "--index", 6, restored).exitCode()).isZero();
        assertThat(run("backups", backup, "--check").exitCode()).isEqualTo(1);
    }

    /** The check must also cover the newest part of the log, which is in no copy yet. */
    @Test
    void aPieceThatWasCutIsNamedWithWhatIsLeft() throws IOException {
        String last = branch.pieces().get(6).path();
        truncate(last);

        Said checked = run("backups", backup, "--check");
        assertThat(checked.exitCode()).isEqualTo(1);
        assertThat(checked.text()).contains("NOT GOOD", last + " can't be read: it is truncated", "index 2 to 7");
        assertThat(run("restore", backup, restored).text()).contains(last, "--index 7 restores the state");
    }

    @Test
    void aCopyThatWasCutIsNamedAndTheOneBeforeServes() throws IOException {
        String newest = branch.copies().get(1).path();
        truncate(newest);

        assertThat(run("backups", backup, "--check").text()).contains(newest + " can't be read", "index 2 to 8");
        assertThat(run("restore", backup, restored))
                .satisfies(said -> assertThat(said.exitCode()).isZero())
                .satisfies(said -> assertThat(said.text())
                        .contains(newest + " can't be read", "An earlier database copy", "the state of index 8"));
    }

    @Test
    void withoutAnyCopyNothingIsGood() throws IOException {
        for (var copy : branch.copies()) {
            Files.delete(backup.resolve(copy.path()));
        }
        assertThat(run("backups", backup, "--check").exitCode()).isEqualTo(1);
        assertThat(run("restore", backup, restored).text()).contains("no database copy");
        assertThat(restored).doesNotExist();
    }

    @Test
    void anEmbeddedRestoreNeedsALocationAndAValidNode() {
        assertThat(run("restore", "--embedded", directory).text()).contains("needs the backup's location");
        assertThat(run("restore", backup, "--embedded", directory, "--node", "x")
                        .text())
                .contains("--node x is invalid");
        assertThat(run("restore", backup, "--embedded", directory).text()).contains("no backup of cluster embedded");
    }

    @Test
    void checkPassesWithTheCurrentKeyAfterAKeyChange() throws IOException {
        Path other = Files.createDirectory(directory.resolve("encrypted"));
        try (SavedCluster cluster = new SavedCluster(directory.resolve("2"), "test", other)) {
            Path oldKey = cluster.changeKey();
            cluster.write("CREATE TABLE t(a)");
            String old = cluster.save().id();
            Path newKey = cluster.changeKey();
            cluster.write("INSERT INTO t VALUES(1)");
            String live = cluster.save().id();

            Said current = run("backups", other, "--check", "--key-file", newKey);
            assertThat(current.text()).contains("not checked: " + old, "good: " + live);
            assertThat(current.exitCode()).isZero();

            Said stale = run("backups", other, "--check", "--key-file", oldKey);
            assertThat(stale.text()).contains("NOT GOOD", "the newest history, " + live, "different key");
            assertThat(stale.exitCode()).isOne();
            assertThat(run("backups", other, "--check", "--key-file", oldKey, "--branch", old)
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void checkFailsWhileTheNewestWritesHaveNoCopy() throws IOException {
        try (SavedCluster later = new SavedCluster(directory.resolve("2"), "test", backup)) {
            later.now = later.now.plusSeconds(60);
            later.lineage = "recovered";
            later.write("CREATE TABLE t(a)");
            later.saveLog();
        }

        Said checked = run("backups", backup, "--check");

        assertThat(checked.text()).contains("NOT GOOD", "no database copy");
        assertThat(checked.exitCode()).isOne();
    }

    /** Each cluster saves to a place that another cluster uses too. */
    @Test
    void ofSeveralClustersTheRightOneIsRestored() throws Exception {
        String other;
        try (SavedCluster shop = new SavedCluster(directory.resolve("shop"), "shop", backup)) {
            shop.now = shop.now.plusSeconds(60);
            shop.write("CREATE TABLE orders(a)");
            other = shop.save().id();
        }
        Path config = config("test");

        for (String command : List.of("restore", "backups")) {
            Object[] words = command.equals("restore")
                    ? new Object[] {restored}
                    : new Object[] {"--around", "2026-12-01T12:00Z"};
            List<Object> place = new ArrayList<>(List.of(backup));
            place.addAll(List.of(words));
            assertThat(run(command, place.toArray()).text())
                    .contains(
                            "several clusters",
                            "--branch " + other + " belongs to cluster shop",
                            branch.id() + " belongs to cluster test");
        }
        assertThat(run("restore", "--lightraft.config=" + config, restored).exitCode())
                .isZero();
        assertThat(tables(restored)).containsExactly("t");
        Path orders = directory.resolve("orders.db");
        assertThat(run("restore", backup, "--branch", other, orders).exitCode()).isZero();
        assertThat(tables(orders)).containsExactly("orders");
    }

    @Test
    void theBackupOfAnotherClusterIsOnlyRestoredWhereItIsNamed() throws IOException {
        Path config = config("shop");
        for (Object[] words : new Object[][] {{restored}, {"--node", 0}}) {
            List<Object> arguments = new ArrayList<>(List.of("--lightraft.config", config));
            arguments.addAll(List.of(words));
            Said refused = run("restore", arguments.toArray());
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.text())
                    .contains("no backup of cluster shop", "--branch " + branch.id() + " belongs to cluster test");

            arguments.addAll(List.of("--branch", branch.id()));
            assertThat(run("restore", arguments.toArray()).exitCode()).isZero();
        }
    }

    @Test
    void eachOptionOfAPlaceReplacesItsKeyInTheFileAndNoOther() throws IOException {
        Path config = config("test");
        Files.writeString(config, "endpoint = 'e'\nregion = 'r'\nkeyFile = 'k'\n", StandardOpenOption.APPEND);
        String to = backup.toString();

        assertThat(place(config, "--endpoint=x")).isEqualTo(new PlaceSettings(to, "x", "r", Path.of("k")));
        assertThat(place(config, "--region=x")).isEqualTo(new PlaceSettings(to, "e", "x", Path.of("k")));
        assertThat(place(config, "--key-file=x")).isEqualTo(new PlaceSettings(to, "e", "r", Path.of("x")));
        Path key = directory.resolve("old.key");
        assertThat(run("restore", "--lightraft.config", config, "--key-file", key, restored)
                        .text())
                .contains(key.toString());
    }

    private static PlaceSettings place(Path config, String option) {
        return CommandLine.populateCommand(new BackupsCommand(), "--lightraft.config=" + config, option)
                .place(null);
    }

    private Path config(String cluster) throws IOException {
        return Files.writeString(
                directory.resolve("lightraft.toml"), """
                [cluster]
                name = "%s"
                [[nodes]]
                clientBindPort = 6453
                rpcBindPort = 56453
                [driver]
                name = "sqlite"
                pathPrefix = '%s/lightraft'
                [backup]
                to = '%s'
                """.formatted(cluster, directory.resolve("data"), backup));
    }

    private static List<String> tables(Path file) {
        SingleConnectionDataSource database = new SingleConnectionDataSource("jdbc:sqlite:" + file, true);
        try (database) {
            return new JdbcTemplate(database).queryForList("SELECT name FROM sqlite_schema", String.class);
        }
    }
}
