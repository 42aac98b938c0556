package io.lightraft.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code backups --search}, {@code backups --around} and {@code undo} print. */
class UndoCommandTests {

    @TempDir
    static Path directory;

    private static long wrong;
    private static Instant end;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    /** Saves a wrong DELETE of two hours ago, followed by many ordinary writes. */
    @BeforeAll
    static void save() throws IOException {
        try (SavedCluster cluster = new SavedCluster(directory)) {
            cluster.now = Instant.now().minusSeconds(7200);
            cluster.write("CREATE TABLE customer(name)", "INSERT INTO customer VALUES('ann'), ('bob')");
            cluster.save();
            wrong = cluster.write("DELETE FROM customer");
            for (int i = 0; i < 250; i++) {
                cluster.write("INSERT INTO customer VALUES(" + i + ")");
            }
            cluster.save();
            end = cluster.now;
        }
    }

    private int run(String command, String... words) {
        out.reset();
        errors.reset();
        String[] arguments = Stream.concat(
                        Stream.of(command, directory.resolve("backup").toString()), Stream.of(words))
                .toArray(String[]::new);
        return Commands.run(
                new PrintStream(out, true, UTF_8), new PrintStream(errors, true, UTF_8), key -> null, arguments);
    }

    @Test
    void searchListsIndexTimeRowsAndStatementWithinThePeriod() {
        assertThat(run("backups", "--search", "delete from customer", "--since", "3h"))
                .isZero();
        assertThat(out.toString(UTF_8))
                .containsPattern("^" + wrong + "  \\S+Z +2 rows  DELETE FROM customer\\R")
                .contains("undo N");

        assertThat(run("backups", "--search", "delete from customer", "--since", "1h"))
                .isZero();
        assertThat(out.toString(UTF_8)).startsWith("found 0");

        assertThat(run("backups", "--search", "x", "--since", "lately")).isEqualTo(1);
        assertThat(errors.toString(UTF_8)).contains("--since lately");
    }

    @Test
    void searchCountsRowsFromTheOldestCopyOn() {
        assertThat(run("backups", "--search", "customer", "--since", "3h")).isZero();

        assertThat(out.toString(UTF_8)).contains("?  INSERT INTO customer VALUES('ann')", "2 rows  DELETE");
    }

    @Test
    @Tag("thorough")
    void undoRunsInAHeapThatIsSmallerThanTheLog(@TempDir Path other) throws Exception {
        long deleted;
        try (SavedCluster cluster = new SavedCluster(other)) {
            cluster.write("CREATE TABLE t(v)");
            cluster.save();
            for (int i = 0; i < 70; i++) {
                cluster.write(IntStream.range(0, 8)
                        .mapToObj(row -> "INSERT INTO t VALUES('" + "x".repeat(100_000) + "')")
                        .toArray(String[]::new));
            }
            deleted = cluster.write("DELETE FROM t");
            cluster.save();
        }
        Path script = other.resolve("undo.sql");
        Process undo = new ProcessBuilder(ChildJvm.java(
                        "-Xmx48m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.lightraft.Lightraft",
                        "undo",
                        other.resolve("backup").toString(),
                        "" + deleted))
                .redirectOutput(script.toFile())
                .start();

        assertThat(new String(undo.getErrorStream().readAllBytes(), UTF_8)).contains("560 rows to restore");
        assertThat(undo.waitFor()).isZero();
        assertThat(script.toFile().length()).isGreaterThan(48 << 20);
    }

    @Test
    void aroundSaysThatItsListIsCutAndKeepsUnusualStatements() {
        assertThat(run(
                        "backups",
                        "--around",
                        LocalTime.ofInstant(end, ZoneId.systemDefault()).toString()))
                .isZero();

        assertThat(out.toString(UTF_8))
                .contains("Z  " + wrong + "  DELETE FROM customer", "list is cut: of 253")
                .doesNotContain("VALUES(5)");
    }

    @Test
    void undoPrintsOnlyTheScriptToStandardOutput() {
        assertThat(run("undo", "" + wrong)).isZero();
        assertThat(out.toString(UTF_8)).contains("'ann'").endsWith("COMMIT;\n");
        assertThat(errors.toString(UTF_8)).contains("customer: 2 rows to restore", "load");

        assertThat(run("undo", "99999")).isEqualTo(1);
        assertThat(out.size()).isZero();
        assertThat(errors.toString(UTF_8)).contains("not in the backup");
    }
}
