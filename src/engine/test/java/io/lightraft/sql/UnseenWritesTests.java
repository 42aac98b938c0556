package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction takes its snapshot while two nodes apply a long write. Waiting for that write applies it. */
@ParameterizedClass
@ValueSource(strings = {"BEGIN", "BEGIN READONLY", "BEGIN CONCURRENT"})
class UnseenWritesTests {

    @Parameter
    private String begin;

    private SingleNode node;
    private SingleNode peer;
    private SqlSession session;

    @BeforeEach
    void open(@TempDir Path directory) {
        node = new SingleNode(directory.resolve("node"), 4);
        peer = new SingleNode(directory.resolve("peer"), 4);
        for (SingleNode each : List.of(node, peer)) {
            each.commitElsewhere(
                    "CREATE TABLE small(n)",
                    "CREATE TABLE large(n)",
                    "INSERT INTO small VALUES(7)",
                    "INSERT INTO large VALUES(0)");
            each.catchUp();
            each.otherMembers = List.of(1);
            each.commitElsewhere("UPDATE large SET n = 1");
        }
        node.appliesSlowly = true;
        node.peer = (id, question, timeout) -> peer.transactions.unseenWrites().answer();
        session = new SqlSession(node.database, ReadOptions.DEFAULT);
        session.run(begin);
    }

    @AfterEach
    void close() {
        session.close();
        node.close();
        peer.close();
    }

    @Tag("thorough")
    @Test
    void itDoesNotWaitForAWriteThatNobodyHasSeen() {
        assertThat(value("small")).isEqualTo(7L);
        assertThat(node.unapplied).hasSize(1);

        node.catchUp();

        assertThat(value("large")).as("its snapshot stays").isEqualTo(0L);
    }

    @Test
    void itsLaterWriteBuildsOnThatOne() {
        session.run("ROLLBACK");
        session.run(begin.replace(" READONLY", ""));
        node.commitElsewhere("ALTER TABLE large ADD COLUMN note");
        value("small");
        node.catchUp();

        session.run("UPDATE large SET n = n + 10");
        session.run("COMMIT");

        assertThat(value("large")).isEqualTo(11L);
    }

    /** Its client may be checking a write whose outcome it doesn't know. */
    @Test
    void itWaitsIfItsFirstQueryReadsThatTable() {
        assertThat(value("large")).isEqualTo(1L);
    }

    @Test
    void itWaitsIfAnotherNodeHasAppliedTheWrite() {
        peer.catchUp();

        assertSeesTheWrite();
    }

    @Test
    void orIfThatNodeHasGoneBackToAnOlderCopy(@TempDir Path directory) throws IOException {
        peer.machine.copyTo(directory.resolve("older"));
        peer.catchUp();
        peer.machine.replaceWith(directory.resolve("older"));

        assertSeesTheWrite();
    }

    @Test
    void orIfItHasNotCaughtUpSinceARestart() {
        peer.ready = false;

        assertSeesTheWrite();
    }

    @Test
    void orIfThisNodeHasNot() {
        node.ready = false;

        assertSeesTheWrite();
    }

    @Test
    void orIfANodeDoesNotAnswer() {
        node.peer = (id, question, timeout) -> {
            throw new IOException("it is down, or runs an older release");
        };

        assertSeesTheWrite();
    }

    @Test
    void orIfANodeKnowsOfAnotherMember() {
        peer.otherMembers = List.of(1, 2);

        assertSeesTheWrite();
    }

    @Test
    void aSilentNodeDelaysItNoLongerThanTheWriteDoes() {
        CompletableFuture<byte[]> silence = new CompletableFuture<>();
        node.peer = (id, question, timeout) -> silence.join();
        Supplier<CompletableFuture<Long>> inVain = node.shortWaits;
        node.shortWaits = () -> {
            node.shortWaits = () -> node.readIndex(Duration.ZERO);
            return inVain.get();
        };

        try {
            assertSeesTheWrite();
        } finally {
            silence.complete(new byte[0]);
        }
    }

    private void assertSeesTheWrite() {
        assertThat(value("small")).isEqualTo(7L);
        assertThat(value("large")).isEqualTo(1L);
    }

    private Object value(String table) {
        return session.rows("SELECT n FROM " + table).get(0).get(0);
    }
}
