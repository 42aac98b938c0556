package io.lightraft.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters whose disks were copied, and which save to the same place by mistake. */
class ClonedClustersTests {

    @TempDir
    Path directory;

    private int files;

    /** How many points in time were restored. */
    private int moments;

    private String restored(SavedCluster cluster, Branch branch, Target target) throws IOException {
        Path file = directory.resolve("restored-" + files++);
        new Restore(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE)
                .run(branch.folder().toString(), target, file);
        return DetachedState.contentHash(file);
    }

    @Test
    void eachIsRestoredAsItWasHoweverTheyWereCopiedAndRestarted() throws IOException {
        for (long seed : Seeds.upTo(20)) {
            run(seed, directory.resolve("seed-" + seed));
        }
        assertThat(moments).isPositive();
    }

    private void run(long seed, Path disks) throws IOException {
        Random random = new Random(seed);
        List<SavedCluster> clusters = new ArrayList<>();
        Map<SavedCluster, Map<Long, String>> contents = new HashMap<>();
        SavedCluster first = new SavedCluster(disks.resolve("0"), "test", disks.resolve("backup"));
        first.write("CREATE TABLE t(a)");
        first.save();
        clusters.add(first);
        contents.put(first, new HashMap<>());
        try {
            for (int i = 0; i < 30; i++) {
                SavedCluster one = clusters.get(random.nextInt(clusters.size()));
                one.now = one.now.plusSeconds(random.nextInt(3));
                switch (random.nextInt(6)) {
                    case 0 -> {
                        if (clusters.size() < 3) {
                            SavedCluster clone = one.cloned(disks.resolve("" + clusters.size()));
                            clusters.add(clone);
                            contents.put(clone, new HashMap<>(contents.get(one)));
                        }
                    }
                    case 1 -> {
                        one.restart();
                        one.writeNothing(i);
                    }
                    case 2 -> one.copy(one.save());
                    case 3 -> one.save();
                    default -> {
                        long index = one.write("INSERT INTO t VALUES(" + clusters.indexOf(one) + ")");
                        contents.get(one).put(index, one.content());
                    }
                }
            }
            for (SavedCluster one : clusters) {
                Branch branch = one.save();
                assertThat(restored(one, branch, Target.NEWEST))
                        .as("cluster %d, seed %d", clusters.indexOf(one), seed)
                        .isEqualTo(one.content());
                long begins = Archive.read(one.place)
                        .find(branch.folder().toString())
                        .orElseThrow()
                        .copies()
                        .get(0)
                        .index();
                for (Map.Entry<Long, String> moment : contents.get(one).entrySet()) {
                    if (moment.getKey() < begins) {
                        continue; // saved in the folder of another cluster, which continued their shared history
                    }
                    moments++;
                    assertThat(restored(one, branch, Target.index(moment.getKey())))
                            .as("cluster %d, index %d, seed %d", clusters.indexOf(one), moment.getKey(), seed)
                            .isEqualTo(moment.getValue());
                }
            }
        } finally {
            clusters.forEach(SavedCluster::close);
        }
    }
}
