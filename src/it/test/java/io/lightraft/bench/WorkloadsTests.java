package io.lightraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark runs rarely, so this notices when the product no longer accepts its SQL. */
@Tag("thorough")
class WorkloadsTests {

    private static final String OPTION = "?compatibility=postgresql-15";

    @TempDir
    Path directory;

    @Test
    void everyTransactionCommitsWithTheRecommendedUrlAndLeavesTheRightSums() throws Exception {
        try (OneNode node = new OneNode(directory);
                Application application = new Application("Lightraft", node.url + OPTION);
                AppSession session = new AppSession(node.connect(OPTION), 0, 0)) {
            application.createTables();
            Shop.grow(session, /* tables= */ 3, /* invoices= */ 10);

            for (AppWorkload workload : AppWorkload.values()) {
                session.transact(workload.bodyOf(0), workload.ordinal());
            }

            assertThat(session.commits).isEqualTo(AppWorkload.values().length);
            application.checkSums();
        }
    }

    @Test
    void everyReportHasRowsWithTheRecommendedUrl() throws Exception {
        try (OneNode node = new OneNode(directory);
                Connection connection = node.connect(OPTION)) {
            Report.createTables(connection);
            Report.insertBatch(connection, 0);

            for (Report report : Report.values()) {
                assertThat(report.run(connection)).as("%s", report).isPositive();
            }
        }
    }

    @Test
    void everyWebRequestSucceedsWithTheRecommendedUrl() throws Exception {
        try (OneNode node = new OneNode(directory);
                AppSession session = new AppSession(node.connect(OPTION), 0, 0)) {
            WebRequest.createTables(session);

            for (WebRequest request : WebRequest.values()) {
                request.run(session, request.ordinal());
            }

            assertThat(session.commits).isEqualTo(WebRequest.values().length);
        }
    }
}
