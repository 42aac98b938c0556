package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Statement;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated transactions that are parked after every statement, so that replays leave writes out, and plain SQLite. */
class GeneratedPartialReplayTests {

    private static final int TRANSACTIONS = 100;
    private static final int STATEMENTS = 8;

    /** What Lightraft adds to SQLite's message. */
    private static final String ROLLED_BACK = " (the transaction was rolled back)";

    @TempDir
    Path directory;

    @Tag("thorough")
    @Test
    void everyAnswerIsThatOfPlainSqlite() throws SQLException {
        for (long seed : Seeds.upTo(40)) {
            try {
                play(seed);
            } catch (AssertionError | RuntimeException found) {
                throw new AssertionError(
                        "Run it again: ./mvnw test -Dtest=GeneratedPartialReplayTests -Dseeds=" + seed, found);
            }
        }
    }

    private void play(long seed) throws SQLException {
        Random random = new Random(new Random(seed).nextLong());
        Workload workload = new Workload(random);
        List<String> schema = workload.schema();
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve(seed + ".sqlite"));
                PlainSession plain = new PlainSession(directory.resolve(seed + "-plain.sqlite"))) {
            leader.create(schema.toArray(String[]::new));
            schema.forEach(plain::ask);
            for (int i = 0; i < TRANSACTIONS; i++) {
                List<Statement> statements = Stream.generate(
                                () -> random.nextInt(4) == 0 ? workload.read() : workload.write())
                        .limit(STATEMENTS)
                        .toList();
                compare(leader, plain, statements);
            }
        }
    }

    private static void compare(ScriptedLeader leader, PlainSession plain, List<Statement> statements) {
        Client client = leader.client("BEGIN CONCURRENT");
        plain.reset();
        plain.ask("BEGIN");
        for (Statement statement : statements) {
            String answer = client.ask(statement);
            assertThat(answer.replace(ROLLED_BACK, ""))
                    .as("%s in %s", statement, statements)
                    .isEqualTo(plain.ask(statement));
            if (answer.startsWith(Answer.FAILED) || leader.log.isLocked()) {
                break; // no write is left out any more
            }
            leader.park();
        }
        client.ask("ROLLBACK");
        plain.ask("ROLLBACK");
    }
}
