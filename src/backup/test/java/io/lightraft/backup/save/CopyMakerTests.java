package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.common.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests making copies with the real helper process that runs beside a node. */
@Tag("thorough")
class CopyMakerTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private SavedCluster cluster;
    private Path scratch;
    private PlaceSettings settings;

    @BeforeEach
    void begin() throws IOException {
        cluster = new SavedCluster(directory);
        cluster.write("CREATE TABLE t(a)");
        scratch = Files.createDirectory(directory.resolve("scratch"));
        settings = new PlaceSettings(directory.resolve("backup").toString(), null, null, null);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private CopyReport make(CopyMaker maker, CopyOrder order) {
        maker.make(order);
        await().atMost(TIMEOUT).until(() -> !maker.latest().underWay());
        return maker.latest();
    }

    @Test
    void aCopyIsStoredAndProvenAndLeavesNothingBehind() throws IOException {
        String folder = cluster.save().folder().toString();
        cluster.write("INSERT INTO t VALUES(1)");
        cluster.saveLog();
        try (CopyMaker maker = new CopyMaker(cluster.source(), cluster.place, settings, scratch, NodeId.of(0))) {
            CopyReport report = make(maker, new CopyOrder(1, folder, 0, 0));

            assertThat(report.failure()).isNull();
            assertThat(report.doubt()).isNull();
            assertThat(report.provenMillis()).isPositive();
        }
        Branch saved = Archive.read(cluster.place).branches().get(0);
        assertThat(saved.newestCopy()).hasValueSatisfying(copy -> {
            assertThat(copy.index()).isEqualTo(cluster.appliedIndex());
            assertThat(copy.clockMillis()).isEqualTo(cluster.now.toEpochMilli());
        });
        assertThat(saved.proofs()).hasSize(1);
        assertThat(scratch).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource(names = {"RIGHT", "REPLACED"})
    void theOtherNodesDecideAboutACopyThatTheLogContradicts(SecondOpinion.Answer answer) throws Exception {
        String folder = cluster.save().folder().toString();
        cluster.write("INSERT INTO t VALUES(1)");
        cluster.saveLog();
        cluster.changeFile("UPDATE t SET a = 9");
        boolean isWrong = answer == SecondOpinion.Answer.REPLACED;

        try (CopyMaker maker = new CopyMaker(cluster.source(answer), cluster.place, settings, scratch, NodeId.of(0))) {
            CopyReport report = make(maker, new CopyOrder(1, folder, 0, 0));
            assertThat(isWrong ? report.failure() : report.doubt()).contains("table t");
        }

        Branch saved = Archive.read(cluster.place).branches().get(0);
        assertThat(saved.isRefuted(saved.newestCopy().orElseThrow())).isEqualTo(isWrong);
    }

    @Test
    void aRestoreAloneIsTriedWithoutANewCopy() throws IOException {
        Branch branch = cluster.save();
        cluster.write("INSERT INTO t VALUES(1)");
        cluster.saveLog();
        long copy = cluster.copy(branch).index();
        try (CopyMaker maker = new CopyMaker(cluster.source(), cluster.place, settings, scratch, NodeId.of(0))) {
            CopyReport report = make(maker, new CopyOrder(1, branch.folder().toString(), 0, copy));

            assertThat(report.doubt()).isNull();
            assertThat(report.provenMillis()).isPositive();
        }
        Branch saved = Archive.read(cluster.place).branches().get(0);
        assertThat(saved.copies()).hasSize(2);
        assertThat(saved.proofs())
                .singleElement()
                .satisfies(proof -> assertThat(proof.index()).isEqualTo(copy));
    }

    /** An application server, for example, loads Lightraft from somewhere else than the class path. */
    @Test
    @ResourceLock(Resources.GLOBAL) // changes the class path
    void copiesAndVerifiesInThisProcessIfAChildCannotStart() throws IOException {
        String folder = cluster.save().folder().toString();
        String classPath = System.setProperty("java.class.path", scratch.toString());
        try (CopyMaker maker = new CopyMaker(cluster.source(), cluster.place, settings, scratch, NodeId.of(0))) {
            CopyReport report = make(maker, new CopyOrder(1, folder, 0, 0));

            assertThat(report.isStored()).isTrue();
            assertThat(report.provenMillis()).isPositive();
        } finally {
            System.setProperty("java.class.path", classPath);
        }
    }

    @Test
    void itsProcessEndsWithTheNode() throws Exception {
        Path file = Files.writeString(scratch.resolve("copy"), "as if it took long");
        Process process = CopyProcess.start(
                192,
                new CopyProcess.Job(
                        settings, cluster.origin(), "20261201T120000Z-00000001", file, cluster.now.toEpochMilli()));
        process.getOutputStream().close(); // as when the node is killed
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isEqualTo(1);
    }
}
