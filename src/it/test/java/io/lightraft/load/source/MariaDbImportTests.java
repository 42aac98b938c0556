package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class MariaDbImportTests extends MySqlFamilyImportTestBase {

    private static SourceServer server;

    @BeforeAll
    static void start(@TempDir Path files) throws Exception {
        server = SourceServer.mariaDb(files);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    @Override
    String newDatabase() throws SQLException {
        return server.newDatabase();
    }

    @Test
    void ownTypesTakeTheDriversForms() throws SQLException {
        assertStored("""
                uuid  | '123E4567-e89b-12d3-a456-426614174000' | '123e4567-e89b-12d3-a456-426614174000'
                inet6 | '::1'                                  | '::1'
                json  | '1.10'                                 | '1.10'
                text  | '👍'                                   | '👍'""");
    }

    @Test
    void reportNamesWhatIsLeftOut() throws SQLException {
        inSource("""
                CREATE TABLE a(id int unsigned AUTO_INCREMENT PRIMARY KEY, n int, KEY(n), body text, FULLTEXT words(body),
                  twice int AS (n * 2), changed timestamp DEFAULT now() ON UPDATE now()) AUTO_INCREMENT = 30;
                CREATE TABLE b(n int, KEY(n), CONSTRAINT loose FOREIGN KEY(n) REFERENCES a(n));
                CREATE TABLE c(id int PRIMARY KEY) WITH SYSTEM VERSIONING;
                CREATE TABLE d(id int) ENGINE = MyISAM;
                CREATE PROCEDURE tidy() SELECT 1;
                CREATE TRIGGER touched BEFORE UPDATE ON a FOR EACH ROW SET NEW.n = 1""");

        assertThat(imported())
                .contains("index words (fulltext)", "procedure tidy")
                .contains("loose to a (the columns there are not unique)", "in c: the history", "MyISAM")
                .contains("trigger touched", "index_b_n")
                .doesNotContain("hides");

        assertThat(rows("INSERT INTO a(n) VALUES(4) RETURNING id, twice, changed > '2020'"))
                .containsExactly("30|8|1");
    }

    @Test
    void listOfTablesChoosesSequences() throws SQLException {
        assertListOfTablesChoosesSequences();
    }

    @Test
    void idsContinueAfterASequenceOfAnotherSchema() throws SQLException {
        assertIdsContinueAfterASequenceOfAnotherSchema("nextval(common.numbers)");
    }
}
