package io.lightraft.node.poison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.poison.StuckEntry.Remedy;
import io.lightraft.node.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a node does, across restarts, about an entry that it fails to apply. Uses the real attempt files. */
class EntryAttemptsTests {

    @TempDir
    Path directory;

    /** Simulates a start of the node's process, with a log that ends at {@code logEnd}. */
    private EntryAttempts start(long logEnd, String boot) throws IOException {
        return new EntryAttempts(new AttemptFiles(SnapshotFiles.open(directory), logEnd, boot), logEnd);
    }

    private static @Nullable Remedy remedy(@Nullable StuckEntry stuck) {
        return stuck == null ? null : stuck.remedy();
    }

    @Test
    void whatEndsTheProcessTwiceIsGivenUpForGood() throws IOException {
        start(10, "boot");
        assertThat(start(17, "boot").begin(17)).isNull(); // and the process ends

        EntryAttempts second = start(17, "boot");
        assertThat(remedy(second.begin(17))).as("first it asks the others").isEqualTo(Remedy.TRIES_AGAIN);
        assertThat(second.begin(17)).isNull();

        assertThat(remedy(start(17, "boot").begin(17))).isEqualTo(Remedy.GIVEN_UP);
        assertThat(remedy(start(17, "boot").begin(17))).isEqualTo(Remedy.GIVEN_UP);
    }

    @Test
    void whatFailsTwiceIsGivenUp() throws IOException {
        start(10, "boot");
        EntryAttempts attempts = start(17, "boot");
        assertThat(attempts.begin(17)).isNull();
        assertThat(remedy(attempts.failed(17, "no memory"))).isEqualTo(Remedy.TRIES_AGAIN);
        assertThat(attempts.begin(17)).isNull();
        assertThat(remedy(attempts.failed(17, "no memory"))).isEqualTo(Remedy.GIVEN_UP);
    }

    @Test
    void whatTheLogHeldWhenTheMachineWasStartedIsGivenUpByAnOperatorOnly() throws IOException {
        start(10, "boot");
        EntryAttempts attempts = start(17, "next-boot");
        assertThat(remedy(attempts.exhausted(17, "it ends", false))).isEqualTo(Remedy.IN_DOUBT);
        assertThat(remedy(attempts.exhausted(17, "it ends", true))).isEqualTo(Remedy.GIVEN_UP);
        assertThat(remedy(attempts.exhausted(18, "it ends", false))).isEqualTo(Remedy.GIVEN_UP);
    }

    @Test
    void anEntryThatIsGivenUpAheadIsNotAppliedWithOthersWhenItComes() throws IOException {
        EntryAttempts attempts = start(10, "boot");
        assertThat(attempts.isAlone(17)).isFalse();
        assertThat(remedy(attempts.giveUpAhead(17, 12, false))).isEqualTo(Remedy.GIVEN_UP_AHEAD);
        assertThat(attempts.isAlone(17)).isTrue();
        assertThat(remedy(attempts.begin(17))).isEqualTo(Remedy.GIVEN_UP);
        assertThat(attempts.giveUpAhead(20, 12, true))
                .as("another promise while one is owed")
                .isNull();
        assertThat(start(12, "boot").isAlone(17)).isTrue();
    }

    /** The other nodes rely for ever on a node's promise to give up an entry. */
    @Test
    void aPromiseIsKeptWhereAnEarlierEntryFailsForGood() throws IOException {
        EntryAttempts attempts = start(10, "boot");
        assertThat(remedy(attempts.giveUpAhead(17, 12, false))).isEqualTo(Remedy.GIVEN_UP_AHEAD);
        assertThat(attempts.begin(15)).isNull();
        assertThat(remedy(attempts.failed(15, "no memory"))).isEqualTo(Remedy.TRIES_AGAIN);
        assertThat(attempts.begin(15)).isNull();
        assertThat(remedy(attempts.failed(15, "no memory")))
                .as("those who stand at 17 have it, and one gives this node its state")
                .isEqualTo(Remedy.IN_DOUBT);
        assertThat(remedy(attempts.exhausted(15, "no memory", true))).isEqualTo(Remedy.IN_DOUBT);
        assertThat(remedy(attempts.begin(17))).isEqualTo(Remedy.GIVEN_UP);
        assertThat(remedy(start(17, "boot").begin(17))).isEqualTo(Remedy.GIVEN_UP);
    }

    @Test
    void nothingIsPromisedThatCantBeWritten() throws IOException {
        EntryAttempts attempts = start(10, "boot");
        Files.createDirectory(directory.resolve(SnapshotFiles.GIVEN_UP)); // as on a full disk
        assertThat(attempts.giveUpAhead(17, 12, false)).isNull();
        assertThat(remedy(attempts.exhausted(17, "no memory", false))).isEqualTo(Remedy.TRIES_AGAIN);
    }

    @Test
    void anAttemptThatWasNoneDoesNotCount() throws IOException {
        start(10, "boot");
        EntryAttempts attempts = start(17, "boot");
        for (int stop = 0; stop < 3; stop++) {
            assertThat(attempts.begin(17)).isNull();
            attempts.forget(17);
        }
    }

    @Test
    void whatALossOfPowerLeavesOfAnAttemptIsNoObstacle() throws IOException {
        start(10, "boot");
        for (String left : new String[] {"", "\0\0\0\0", "1 00000000"}) {
            Files.writeString(directory.resolve("attempt"), left);
            assertThat(start(17, "next-boot").begin(17)).isNull();
        }
    }

    /** Nothing closes the attempt files when an embedded node stops. */
    @Test
    void noFileIsKeptOpenBetweenAttempts() throws IOException {
        EntryAttempts attempts = start(10, "boot");
        attempts.begin(17);
        Files.delete(directory.resolve("attempt"));
        attempts.begin(18);
        assertThat(directory.resolve("attempt")).hasContent("1 0000000000000000018 1");
    }

    @Test
    void theFilesAreWhatTheyWereAndNewerOnesAreRefused() throws IOException {
        EntryAttempts attempts = start(10, "boot");
        attempts.begin(17);
        attempts.exhausted(17, "it ends", false);
        assertThat(directory.resolve("attempt")).hasContent("1 0000000000000000017 1");
        assertThat(directory.resolve("given-up")).hasContent("1 17");
        assertThat(directory.resolve("machine")).hasContent("1 boot 10");
        Files.writeString(directory.resolve("given-up"), "2 17\n");
        assertThatThrownBy(() -> start(17, "boot"))
                .hasRootCauseMessage(
                        "the file " + directory.resolve("given-up")
                                + " has format version 2, which is not known to this release (it knows 1); start a newer release");
    }
}
