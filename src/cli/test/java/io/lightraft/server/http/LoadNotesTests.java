package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warnings about a database that was loaded in spite of them. */
class LoadNotesTests extends HttpApiTestBase {

    @TempDir
    Path directory;

    @Test
    void theyComeInAHeaderAndAreShown() throws Exception {
        Path file = directory.resolve("app.db");
        try (Connection application = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = application.createStatement()) {
            statement.execute("CREATE TABLE \"größe\"(a)");
            for (int i = 0; i < 100; i++) {
                statement.execute(
                        "CREATE TRIGGER \"größe" + i + "\" AFTER INSERT ON \"größe\" BEGIN SELECT app(new.a); END");
            }
        }
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        PrintStream errors = new PrintStream(shown, true, StandardCharsets.UTF_8);

        assertThat(Commands.run(
                        errors, errors, name -> null, "load", "--replace", "127.0.0.1:" + port, file.toString()))
                .isZero();

        assertThat(shown.toString(StandardCharsets.UTF_8).lines().dropWhile(line -> !line.startsWith("note:")))
                .startsWith("note: the trigger \"größe0\" needs the function app(), which no node has: statements that"
                        + " use it fail")
                .last()
                .asString()
                .matches("note: \\d+ more; see the log .*");
    }
}
