package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While nothing is committed, a replay leaves out the writes that the next statement doesn't need. It must not show. */
class PartialReplayTests {

    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final String SELL = "UPDATE product SET sold = sold + 1";
    private static final String NOTE = "INSERT INTO note VALUES(7, 'a')";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE product(id INTEGER PRIMARY KEY, sold)",
                "CREATE TABLE note(id INTEGER PRIMARY KEY, text)",
                "CREATE TABLE line(product REFERENCES product)",
                "INSERT INTO product VALUES(1, 0)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private Client parked(String... writes) {
        Client client = leader.client(CONCURRENT).run(writes);
        leader.park();
        return client;
    }

    @Test
    void theNextStatementSeesTheWritesThatWereLeftOut() {
        Client client = parked(NOTE, SELL).run(SELL);

        assertThat(client.rows("SELECT text FROM note")).isEqualTo("'a'");
        assertThat(client.rows("SELECT sold FROM product")).isEqualTo("2");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void onALaterStateEveryWriteIsChecked() {
        Client client = parked(NOTE, SELL);
        leader.client("INSERT INTO note VALUES(7, 'b')");

        assertThat(client.ask(SELL)).startsWith(Answer.CONFLICT);
    }

    @Test
    void aWriteRunsAfterThoseThatItHasRead() {
        Client client = parked(NOTE, "UPDATE product SET sold = (SELECT max(id) FROM note)");

        assertThat(client.rows("SELECT sold FROM product")).isEqualTo("7");
    }

    @Test
    void aReadWhoseTablesAreUnknownSeesAllWrites() {
        Client client = parked(NOTE, SELL);

        assertThat(client.rows("SELECT text FROM note WHERE (SELECT count(*) FROM sqlite_schema) > 0"))
                .isEqualTo("'a'");
    }

    @Test
    void aForeignKeyFindsItsParent() {
        Client client = parked("INSERT INTO product VALUES(2, 0)", NOTE).run("INSERT INTO line VALUES(2)");

        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void theSessionsValuesComeFromTheLastWrite() {
        Client client = parked(SELL, "INSERT INTO note VALUES(7, 'a'), (8, 'b')");

        assertThat(client.rows("UPDATE product SET sold = last_insert_rowid() * 10 + changes() RETURNING sold"))
                .isEqualTo("82");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void aWriteThatWasRolledBackToASavepointStaysUndone() {
        Client client = parked(SELL, "SAVEPOINT a", NOTE, SELL, "ROLLBACK TO a");

        assertThat(client.rows("SELECT sold FROM product")).isEqualTo("1");
    }
}
