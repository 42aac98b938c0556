package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class MySqlImportTests extends MySqlFamilyImportTestBase {

    private static SourceServer server;

    @BeforeAll
    static void start(@TempDir Path files) throws Exception {
        server = SourceServer.mySql(files);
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

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:mysql", "jdbc:mariadb"})
    void eitherDriverCopiesExpressionsAndTheNextId(String scheme) throws SQLException {
        inSource("""
                CREATE TABLE t(id int AUTO_INCREMENT PRIMARY KEY, name varchar(9), token char(36) DEFAULT (uuid()),
                  greeting varchar(20) AS (concat('¡', name)), UNIQUE by_name((trim(name))),
                  CONSTRAINT soft CHECK(name = 'x') NOT ENFORCED);
                CREATE VIEW v AS SELECT 1;
                INSERT INTO t(name) VALUES('x');
                SELECT auto_increment FROM information_schema.tables WHERE table_schema = database();
                INSERT INTO t(id) VALUES(29); DELETE FROM t""");
        sourceUrl = sourceUrl.replace("jdbc:mysql", scheme);

        assertThat(imported()).contains("soft (NOT ENFORCED)", "view v").doesNotContain("hides");

        assertThat(rows("INSERT INTO t(name) VALUES('Ann') RETURNING id, greeting, length(token)"))
                .containsExactly("30|¡Ann|36");
        assertViolates("UNIQUE", "INSERT INTO t(name) VALUES(' ANN')");
    }
}
