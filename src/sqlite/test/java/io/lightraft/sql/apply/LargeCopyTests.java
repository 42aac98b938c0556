package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConnection;

/** A database that is copied in many steps, with syncs between them. */
class LargeCopyTests {

    @TempDir
    Path directory;

    @Test
    void aCopyEndsWhileWritesContinueAndHasOneState() throws Exception {
        Path copy = directory.resolve("copy");
        ExecutorService copier = Executors.newSingleThreadExecutor();
        try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("x"), ClusterLimits.DEFAULT)) {
            Log.run(machine, "CREATE TABLE early(n)", "INSERT INTO early VALUES(0)", "CREATE TABLE filler(a)");
            for (int megabytes = 0; megabytes < 40; megabytes++) {
                Log.run(machine, "INSERT INTO filler VALUES(zeroblob(1000000))");
            }
            Log.run(machine, "CREATE TABLE late(n)", "INSERT INTO late VALUES(0)");
            long indexBefore = machine.appliedIndex();

            Future<Long> copied = copier.submit(() -> machine.copyTo(copy).index());
            Future<Void> deadline = new CompletableFuture<Void>().completeOnTimeout(null, 1, TimeUnit.MINUTES);
            while (!copied.isDone() && !deadline.isDone()) {
                Log.run(machine, "UPDATE early SET n = n + 1", "UPDATE late SET n = n + 1");
            }

            assertThat(copied).isDone();
            try (SQLiteConnection file = SqliteConnections.openCopy(copy)) {
                assertThat(SqliteConnections.jdbc(file)
                                .queryForList("SELECT n FROM early UNION ALL SELECT n FROM late", Long.class))
                        .hasSize(2)
                        .containsOnly(copied.get() - indexBefore);
            }
        } finally {
            copier.shutdownNow();
        }
    }
}
