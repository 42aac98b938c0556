package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request is admitted by a node that lags, and then waits for its user's removal and a later write. It sees no row. */
class RemovedLoginTests {

    @TempDir
    Path directory;

    private final Session session = new Session();
    private final RecordingSink client = new RecordingSink();
    private SingleNode node;

    @BeforeEach
    void lagBehindTheRemoval() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE note(id INTEGER PRIMARY KEY, text)", ReadLevel.LINEARIZABLE);
        client.lines.clear();
        node.commitElsewhere("INSERT INTO note(text) VALUES('later')");
        session.checkLoginWith(() -> !node.unapplied.isEmpty());
    }

    @AfterEach
    void close() {
        node.database.close(session);
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "SELECT text FROM note, LINEARIZABLE",
        "SELECT text FROM note, STRONG",
        "SELECT text FROM note; SELECT text FROM note, LINEARIZABLE",
        "BEGIN; SELECT text FROM note, LINEARIZABLE",
        "UPDATE note SET text = text RETURNING text, LINEARIZABLE"
    })
    void whicheverWayItReads(String sql, ReadLevel level) {
        assertThatThrownBy(() -> run(sql, level))
                .isInstanceOf(ReplicaException.class)
                .hasMessageContaining("the login is no longer valid");

        assertThat(client.lines).noneMatch(line -> line.contains("later"));
    }

    @Test
    void aWriteThatHasRunIsNotReportedAsRefused() {
        assertThatThrownBy(() -> run("DELETE FROM note RETURNING text", ReadLevel.LINEARIZABLE))
                .isInstanceOf(ReplicaException.OutcomeUnknown.class);
    }

    @Test
    void aReadThatDoesNotWaitIsAnsweredFromBeforeTheRemoval() throws IOException {
        run("SELECT count(*) FROM note", ReadLevel.NONE);

        assertThat(client.lines).contains("row [0]");
    }

    private void run(String sql, ReadLevel level) throws IOException {
        node.database.run(
                session, Statement.of(sql), new ReadOptions(level, null, ReadOptions.DEFAULT.timeout()), client);
    }
}
