package io.lightraft.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.OneNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Types examples into a new node, and compares the answers with what the page says. Each example has a session of its own. */
final class Reader implements AutoCloseable {

    /** A statement at nc's prompt, and the answer below it. */
    private static final Pattern TYPED = Pattern.compile("(?ms)^lightraft=# ([^\\n]*);\\n(.*?)(?=^lightraft=# |\\z)");

    /** A line that sends SQL to a local node without a login, and the answer if the next line has it as a comment. */
    private static final Pattern CURL = Pattern.compile(
            "(?m)^(curl (?!.*-u )[^|$\\n]*localhost:400\\d/db/(?:execute|query|request)[^|$\\n]*)$(?:\\n# (\\{.*))?");

    private static final Pattern COLOUR = Pattern.compile("\u001B\\[[\\d;]*m");

    private final Path directory;
    private final OneNode node;

    Reader(Path directory) throws IOException {
        this.directory = directory;
        node = new OneNode(directory);
    }

    static boolean canRun(Example example) {
        return !example.statements().isEmpty()
                || TYPED.matcher(example.code()).find()
                || CURL.matcher(example.code()).find();
    }

    /** Returns the script for the tables that a page takes for granted. It needn't exist. */
    static Path givenTables(Path page) {
        return Path.of(
                "src/it/test/resources/manual", page.getFileName().toString().replace(".md", ".sql"));
    }

    void createGivenTables(Path page) throws Exception {
        if (Files.exists(givenTables(page))) {
            run(SqlStatement.split(Files.readString(givenTables(page))), Example.NC);
        }
    }

    int httpPort() {
        return node.httpPort;
    }

    /** @param doors for its plain SQL; a transcript and a curl command have their own */
    void run(Example example, List<String> doors) throws Exception {
        for (String door : doors) {
            run(example.statements(), door);
        }
        type(example.code());
        for (MatchResult command : CURL.matcher(example.code()).results().toList()) {
            curl(command);
        }
    }

    private void run(List<SqlStatement> statements, String door) throws Exception {
        if (door.equals(Example.NC)) {
            try (NcClient nc = new NcClient(node.ncPort)) {
                for (SqlStatement statement : statements) {
                    assertThat(nc.ask(statement.sql().replace('\n', ' ').replace('?', '1')))
                            .as("over nc: %s", statement.sql())
                            .doesNotContain("Error");
                }
            }
        } else {
            try (Connection connection = node.connect("?" + door)) {
                for (SqlStatement statement : statements) {
                    checkRemark(statement, firstColumn(connection, statement.sql()));
                }
            }
        }
    }

    private static List<String> firstColumn(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 1; i <= statement.getParameterMetaData().getParameterCount(); i++) {
                statement.setBigDecimal(i, BigDecimal.ONE);
            }
            List<String> values = new ArrayList<>();
            if (statement.execute()) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    private static void checkRemark(SqlStatement statement, List<String> values) {
        if (statement.remark().matches("[\\d.]+")) {
            assertThat(values).as(statement.sql()).containsExactly(statement.remark());
        } else if (statement.remark().startsWith("finds nothing")) {
            assertThat(values).as(statement.sql()).isEmpty();
        }
    }

    private void type(String transcript) throws IOException {
        try (NcClient nc = new NcClient(node.ncPort)) {
            for (MatchResult typed : TYPED.matcher(transcript).results().toList()) {
                assertThat(COLOUR.matcher(nc.ask(typed.group(1))).replaceAll("").strip())
                        .isEqualToNormalizingNewlines(typed.group(2).strip());
            }
        }
    }

    private void curl(MatchResult command) throws Exception {
        String line = command.group(1)
                .replaceAll("localhost:400\\d", "127.0.0.1:" + node.httpPort)
                .replaceFirst("curl", "curl --silent --show-error --fail --max-time 60 --noproxy '*'");
        Process curl = new ProcessBuilder("sh", "-c", line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String answer = new String(curl.getInputStream().readAllBytes(), UTF_8).strip();

        assertThat(curl.waitFor()).as("%s: %s", line, answer).isZero();
        assertThat(answer).as(line).doesNotContain("\"error\"");
        if (command.group(2) != null) {
            assertThat(answer).as(line).isEqualTo(command.group(2));
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
