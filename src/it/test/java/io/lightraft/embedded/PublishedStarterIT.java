package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.SqliteVersion;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other tests get this build's versions of all libraries, and applications get Spring Boot's. Keep it out of .ci/turns. */
@Tag("thorough")
class PublishedStarterIT {

    @Test
    void anApplicationWithSpringBootsParentMigratesOnTheTestedSqlite(@TempDir Path project) throws Exception {
        String tested = SqliteVersion.running().replaceFirst("\\.\\d+$", "");

        assertThat(MigratingShop.runIn(project, ""))
                .contains("books: 2", "SQLite: " + tested, "health: UP")
                .doesNotContain("untested");
    }
}
