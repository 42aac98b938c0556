package io.lightraft.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.backup.undo.StatementSearch.Match;
import io.lightraft.sql.command.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding and undoing the statements of a transaction that has logged its rows. */
@Tag("thorough")
class UndoRowsTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String CONTENT = "SELECT id, name FROM customer UNION ALL SELECT id, customer FROM purchase";

    private UndoFixture db;
    private long index;

    @BeforeEach
    void commit(@TempDir Path directory) throws IOException {
        db = new UndoFixture(directory);
        db.useNewestRules();
        index = db.run(
                "CREATE TABLE customer(id INTEGER PRIMARY KEY, name TEXT)",
                "CREATE TABLE purchase(id INTEGER PRIMARY KEY, customer REFERENCES customer ON DELETE CASCADE)",
                "INSERT INTO customer VALUES(1, 'ann'), (2, 'bob'), (3, 'cy')",
                "INSERT INTO purchase VALUES(10, 1), (20, 2)",
                BEGIN,
                "UPDATE customer SET name = upper(name) WHERE id > 1 RETURNING name",
                "DELETE FROM customer WHERE id = 1",
                "INSERT INTO purchase VALUES(30, 3)",
                "COMMIT");
        Command.Transaction logged =
                (Command.Transaction) BackupLog.command(db.log().entry(index));
        assertThat(logged.statements()).allMatch(recorded -> recorded.rows().isPresent());
    }

    @AfterEach
    void close() {
        db.close();
    }

    @Test
    void aSearchFindsTheStatementsAndTheirCounts() throws IOException {
        assertThat(db.search("where id"))
                .extracting(Match::index, Match::number, Match::of, Match::effect)
                .containsExactly(tuple(index, 1, 3, "2 rows"), tuple(index, 2, 3, "1 row"));
    }

    @Test
    void theWholeEntryIsUndone() throws IOException {
        assertThat(db.undo(index)).isEmpty();

        assertThat(db.rows(CONTENT)).isEqualTo("1,ann 2,bob 3,cy 10,1 20,2");
    }

    @Test
    void oneStatementIsUndoneWithItsCascade() throws IOException {
        db.load(db.script(index, 2));

        assertThat(db.rows(CONTENT)).isEqualTo("1,ann 2,BOB 3,CY 10,1 20,2 30,3");
    }

    @Test
    void aSearchFindsAStatementWhoseRowsCameInParts() throws IOException {
        long large = db.run(BEGIN, "UPDATE customer SET name = hex(randomblob(400000))", "COMMIT");

        assertThat(db.search("randomblob"))
                .extracting(Match::index, Match::effect)
                .containsExactly(tuple(large, "2 rows"));
    }
}
