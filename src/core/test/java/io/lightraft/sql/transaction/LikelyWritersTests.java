package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.Database;
import io.lightraft.sql.Session;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A transaction that is expected to write begins without a read point. It commits only if it has read current data. */
@Timeout(60)
class LikelyWritersTests {

    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final String READ = "SELECT v FROM t";
    private static final String WRITE = "UPDATE t SET v = v + 1";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE t(v)", "INSERT INTO t VALUES(0)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private void readAndWriteOften(Database node) {
        for (int i = 0; i < LikelyWriters.MIN_STREAK; i++) {
            new Client(node).run(CONCURRENT, READ, WRITE, "COMMIT");
        }
    }

    /** Tries until a transaction begins soon enough after a commit. Its COMMIT is then no longer optional. */
    private Client readerWithoutReadPoint() {
        while (true) {
            readAndWriteOften(leader.database);
            Session session = new Session();
            Client client = new Client(leader.database, session).run(CONCURRENT, READ);
            if (!session.hasOnlyRead()) {
                return client;
            }
            client.run("ROLLBACK");
        }
    }

    private static boolean hasReadPoint(Database node, String begin, String read) {
        Session session = new Session();
        new Client(node, session).run(begin, read);
        return session.hasOnlyRead();
    }

    @Test
    void oneThatOnlyReadsCommitsWithoutAnEntryAndWithoutAConflict() {
        Client client = readerWithoutReadPoint();
        leader.client(WRITE);
        int entries = leader.log.entries().size();

        assertThat(client.commit()).isEqualTo(Answer.OK);
        assertThat(leader.log.entries()).hasSize(entries);
    }

    @Test
    void oneThatOnlyReadsFailsIfAnotherNodeMayHaveLedMeanwhile() {
        Client client = readerWithoutReadPoint();
        leader.log.beginNextTerm();

        assertThat(client.commit()).startsWith(Answer.FAILED).contains("the leader changed");
    }

    @Test
    void oneThatWritesInALaterTermHasItsReadsChecked() {
        Client client = readerWithoutReadPoint();
        leader.log.beginNextTerm();
        leader.client(WRITE);

        assertThat(client.ask(WRITE)).startsWith(Answer.CONFLICT);
    }

    @Test
    void oneWrongPredictionEndsThem() {
        readerWithoutReadPoint().run("ROLLBACK");
        leader.client(CONCURRENT, WRITE, "COMMIT");

        assertThat(hasReadPoint(leader.database, CONCURRENT, READ)).isTrue();
    }

    @Test
    void otherStatementsModesAndNodesKeepTheirReadPoint() {
        readAndWriteOften(leader.follower);
        readAndWriteOften(leader.database);

        assertThat(hasReadPoint(leader.follower, CONCURRENT, READ)).isTrue();
        assertThat(hasReadPoint(leader.database, "BEGIN", READ)).isTrue();
        assertThat(hasReadPoint(leader.database, CONCURRENT, "SELECT count(*) FROM t"))
                .isTrue();
    }
}
