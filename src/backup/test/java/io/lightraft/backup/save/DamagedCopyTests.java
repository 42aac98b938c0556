package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoredState;
import io.lightraft.backup.restore.Target;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node stores a copy whose content is not what the log gives. */
class DamagedCopyTests {

    @TempDir
    Path directory;

    private SavedCluster cluster;
    private String folder;
    private String rightContent;

    @BeforeEach
    void saveASoundCopyAndSomeLog() throws IOException {
        cluster = new SavedCluster(directory);
        cluster.write("CREATE TABLE account(iban)");
        folder = cluster.save().folder().toString();
        cluster.write("INSERT INTO account VALUES(1000)");
        cluster.saveLog();
        rightContent = cluster.content();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Branch branch() throws IOException {
        return Archive.read(cluster.place).branches().get(0);
    }

    private void copyAndProve() throws IOException {
        cluster.saveLog();
        new CopyUpload(cluster.place, cluster.origin(), folder).prove(cluster.copy(folder), directory.resolve("trial"));
    }

    private void storeDamagedCopy() throws SQLException {
        cluster.changeFile("UPDATE account SET iban = 9000");
        assertThatThrownBy(this::copyAndProve).hasMessageContaining("differ in table account");
    }

    private String restore() throws IOException {
        Path file = directory.resolve("restored");
        RestoredState restored =
                new Restore(cluster.place, cluster.origin(), (what, done, of) -> {}).run(null, Target.NEWEST, file);
        return DetachedState.contentHash(file) + " " + restored.remarks();
    }

    @Test
    void aRestoreAvoidsDamagedCopiesAndOneDoesNotProveTheNext() throws Exception {
        storeDamagedCopy();
        cluster.verify();
        storeDamagedCopy();

        assertThat(restore()).startsWith(rightContent).contains("It was not used");
    }

    @Test
    void aDamagedCopyDoesNotDisplaceASoundOneAtTheSameIndex() throws Exception {
        copyAndProve();
        storeDamagedCopy();

        assertThat(restore()).startsWith(rightContent);
    }

    @Test
    void aSoundCopyAfterADamagedOneIsProven() throws Exception {
        storeDamagedCopy();
        cluster.changeFile("UPDATE account SET iban = 1000");
        cluster.verify();
        copyAndProve();

        assertThat(branch().proofs()).hasSize(1);
    }

    @Test
    void aDamagedCopyIsTheLastResortAndTheRestoreSaysSo() throws Exception {
        storeDamagedCopy();
        cluster.place.delete(branch().copies().get(0).path());

        assertThat(restore()).startsWith(cluster.content()).contains("check the data");
    }

    @Test
    void theSoundCopyAndItsLogDoNotExpireInFavourOfADamagedOne() throws Exception {
        storeDamagedCopy();
        for (String path : Retention.obsolete(
                branch(), List.of(branch()), Duration.ofDays(1), cluster.now.plus(Duration.ofDays(3)))) {
            cluster.place.delete(path);
        }

        assertThat(restore()).startsWith(rightContent);
    }

    @Test
    void statisticsOnTheMembersAreNoDifference() throws Exception {
        cluster.changeFile("INSERT INTO _lightraft_members VALUES(1, 'a', 'b', 'c', 0)");
        cluster.write("ANALYZE");
        copyAndProve();

        assertThat(branch().proofs()).hasSize(1);
    }
}
