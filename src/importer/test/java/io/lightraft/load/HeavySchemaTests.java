package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.sql.Session;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.function.LongTextFunctions;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConnection;

/** Tests files whose schema would take SQLite hours or gigabytes to process. */
@Timeout(60)
class HeavySchemaTests {

    private static final int LEVELS = 40;

    @TempDir
    Path directory;

    private Path file(String... statements) throws Exception {
        Path file = directory.resolve("app.db");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            LongTextFunctions.replaceAllButLike((SQLiteConnection) plain, 1_000_000);
            for (String sql : statements) {
                statement.executeUpdate(sql);
            }
        }
        return file;
    }

    private static List<String> prepare(Path file) {
        return new ForeignDatabase(file, new Session(), ClusterLimits.DEFAULT, Rules.NEWEST).prepare(false);
    }

    @Test
    void viewsThatMultiplyAreTakenAndGivenBack() throws Exception {
        StringBuilder views = new StringBuilder("CREATE VIEW v0 AS SELECT 'a' AS x;");
        for (int i = 1; i <= LEVELS; i++) {
            views.append("CREATE VIEW v" + i + " AS SELECT x || x AS x FROM v" + (i - 1) + ";");
        }
        Path file = file(views.toString(), "CREATE VIRTUAL TABLE f USING fts5(a)", "INSERT INTO f VALUES('found')");
        prepare(file);

        ByteArrayOutputStream dump = new ByteArrayOutputStream();
        SqlDump.write(file, List.of("f"), dump);
        assertThat(dump.toString(UTF_8)).contains("found");
    }

    @Test
    void anIndexWithLongTextsIsChecked() throws Exception {
        Path file = file(
                "CREATE TABLE t(a, b)",
                "INSERT INTO t VALUES(replace(hex(zeroblob(50000)), '0', 'a'),"
                        + " replace(hex(zeroblob(50000)), '0', 'b') || 'a')",
                "CREATE INDEX i ON t(trim(a, b))");
        assertThat(prepare(file)).isEmpty();
    }
}
