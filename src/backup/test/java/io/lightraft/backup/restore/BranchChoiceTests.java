package io.lightraft.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.backup.store.api.Place;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With several histories at one place, a restore returns the newest one, or says why it doesn't. */
class BranchChoiceTests {

    @TempDir
    Path directory;

    private SavedCluster old;
    private String oldId;

    /** A later cluster of the same name. */
    private SavedCluster live;

    private Path file;

    @BeforeEach
    void begin() throws IOException {
        file = directory.resolve("restored.sqlite");
        old = new SavedCluster(directory);
        old.write("CREATE TABLE t(a)");
        oldId = old.save().id();
        for (int i = 0; i < 4; i++) {
            old.write("INSERT INTO t VALUES('old')");
        }
        old.save();
        live = old.blank(directory.resolve("live"));
        live.write("CREATE TABLE t(a)");
        live.lineage = "restored";
    }

    @AfterEach
    void close() {
        old.close();
        live.close();
    }

    private RestoredState restore(Place place, @Nullable String branch, Target target) throws IOException {
        DatabaseCopies.delete(file);
        return new Restore(place, BackupOrigin.here("test", ""), RestoreProgress.NONE).run(branch, target, file);
    }

    private RestoredState restore(Target target) throws IOException {
        return restore(old.place, null, target);
    }

    /** The ways to ask for the live cluster's newest state. The old cluster has that index too. */
    private List<Target> newest() {
        return List.of(Target.NEWEST, Target.time(live.now.toEpochMilli()), Target.index(live.appliedIndex()));
    }

    private Path stored(String path) {
        return directory.resolve("backup").resolve(path);
    }

    private Branch listed(Branch branch) throws IOException {
        return Archive.read(old.place).branch(branch.folder());
    }

    @Test
    void noDamageToTheNewestHistoryBringsBackTheOlderOne() throws IOException {
        Branch branch = live.save();
        live.write("INSERT INTO t VALUES('live')");
        live.save();
        live.copy(branch);
        String content = live.content();
        List<Path> files = new ArrayList<>();
        listed(branch).copies().forEach(copy -> files.add(stored(copy.path())));
        listed(branch).pieces().forEach(piece -> files.add(stored(piece.path())));
        List<byte[]> intact = new ArrayList<>();
        for (Path each : files) {
            intact.add(Files.readAllBytes(each));
        }
        assertThat(files).hasSize(4);

        for (int damaged = 0; damaged < 16; damaged++) {
            for (int i = 0; i < files.size(); i++) {
                Files.write(files.get(i), (damaged >> i & 1) == 1 ? new byte[0] : intact.get(i));
            }
            boolean isRestorable = (damaged & 0b0010) == 0 || (damaged & 0b1001) == 0;
            for (Target target : newest()) {
                if (isRestorable) {
                    restore(target);
                    assertThat(DetachedState.contentHash(file))
                            .as("%d, %s", damaged, target)
                            .isEqualTo(content);
                } else {
                    assertThatThrownBy(() -> restore(target), "%d, %s", damaged, target)
                            .hasMessageContaining("can't be read");
                }
            }
        }
    }

    @Test
    void refusesIfTheNewestHistoryHasAnotherKey() throws IOException {
        live.changeKey();
        live.write("INSERT INTO t VALUES('live')");
        String liveId = live.save().id();

        for (Target target : newest()) {
            assertThatThrownBy(() -> restore(target))
                    .hasMessageContainingAll(liveId, "is encrypted", "--branch " + oldId);
        }
        restore(old.place, oldId, Target.NEWEST);
        assertThat(DetachedState.contentHash(file)).isEqualTo(old.content());
        restore(live.place, null, Target.NEWEST);
        assertThat(DetachedState.contentHash(file)).isEqualTo(live.content());
    }

    @Test
    void anotherClustersKeyIsNoObstacle() throws IOException {
        try (SavedCluster shop = new SavedCluster(directory.resolve("shop"), "shop", stored(""))) {
            shop.changeKey();
            shop.write("CREATE TABLE orders(a)");
            shop.save();
        }

        assertThat(restore(Target.NEWEST).remarks()).isEmpty();
        assertThat(DetachedState.contentHash(file)).isEqualTo(old.content());
    }

    @Test
    void refusesIfTheNewestHistoryHasNoCopy() throws IOException {
        live.saveLog();

        for (Target target : newest()) {
            assertThatThrownBy(() -> restore(target)).hasMessageContainingAll("no database copy", "--branch " + oldId);
        }
    }

    @Test
    void refusesIfAnEarlierCopyAndTheLogEndBeforeADamagedCopy() throws IOException {
        old.write("INSERT INTO t VALUES('only in the copy')");
        CopyName copy = old.copy(Archive.read(old.place).find(oldId).orElseThrow());
        Files.write(stored(copy.path()), new byte[0]);

        assertThatThrownBy(() -> restore(Target.NEWEST)).hasMessageContaining("--index " + (copy.index() - 1));
    }

    @Test
    void asksIfTheNewestHistoryBeganWithoutData() throws IOException {
        live.lineage = null;
        String liveId = live.save().id();

        for (Target target : newest()) {
            assertThatThrownBy(() -> restore(target))
                    .hasMessageContainingAll("without data", "--branch " + oldId, "--branch " + liveId);
        }
        restore(Target.time(old.now.toEpochMilli()));
        assertThat(DetachedState.contentHash(file)).isEqualTo(old.content());
        restore(old.place, liveId, Target.NEWEST);
        assertThat(DetachedState.contentHash(file)).isEqualTo(live.content());
    }

    @Test
    void saysIfOnlyAnOlderHistoryHasTheIndexOrTime() throws IOException {
        String liveId = live.save().id();

        for (Target target : List.of(Target.index(old.appliedIndex()), Target.time(old.now.toEpochMilli() - 1))) {
            assertThat(restore(target).remarks())
                    .singleElement()
                    .asString()
                    .contains(oldId, "not the newest history", liveId);
        }
    }

    @Test
    void saysIfTheNamedBranchWasContinued() throws IOException {
        old.restart();
        old.write("INSERT INTO t VALUES('after a restart')");
        String next = old.save().id();

        assertThat(restore(old.place, oldId, Target.NEWEST).remarks())
                .singleElement()
                .asString()
                .contains("--branch " + next);
    }
}
