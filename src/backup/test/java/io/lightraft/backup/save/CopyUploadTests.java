package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyUploadTests {

    @Test
    void findsTheLogEvenIfTheListingShowsNoCopy(@TempDir Path directory) throws IOException {
        try (SavedCluster cluster = new SavedCluster(directory)) {
            cluster.write("CREATE TABLE t(a)");
            Branch branch = cluster.save();
            cluster.write("INSERT INTO t VALUES(1)");
            cluster.saveLog();
            CopyName newest = cluster.copy(branch);
            for (CopyName copy :
                    Archive.read(cluster.place).branch(branch.folder()).copies()) {
                cluster.place.delete(copy.path());
            }
            CopyUpload upload = new CopyUpload(
                    cluster.place, cluster.origin(), branch.folder().toString());

            assertThatCode(() -> upload.awaitLog(newest)).doesNotThrowAnyException();
        }
    }
}
