package io.lightraft.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.JdbcWriters;
import io.lightraft.cluster.fixture.ProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills leaders with SIGKILL while programs write through the JDBC driver. */
@Tag("thorough")
class JdbcKillIT {

    private static final int KILLS = 2;
    private static final int WRITERS = 2;

    @Test
    void noCommitStaysUnknownNorAnyWriteWithAKey(@TempDir Path directory) throws Exception {
        ProcessCluster cluster = new ProcessCluster(directory);
        try {
            cluster.startAll();
            String url = cluster.files.jdbcUrl();
            try (JdbcWriters usual = new JdbcWriters(url, "usual");
                    JdbcWriters once = new JdbcWriters(url + "?once=true", "once")) {
                usual.start(WRITERS);
                once.start(WRITERS);
                for (int i = 0; i < KILLS; i++) {
                    JdbcFailOverTests.awaitMore(usual);
                    int leader = cluster.leader();
                    cluster.node(leader).kill();
                    JdbcFailOverTests.awaitMore(once);
                    cluster.startAll();
                }
                usual.check();
                once.check();
                assertThat(usual.unknown).as("%s", usual).noneMatch(JdbcWriters::isTransaction);
                assertThat(once.unknown).as("%s", once).isEmpty();
            }
        } finally {
            cluster.destroy();
        }
    }
}
