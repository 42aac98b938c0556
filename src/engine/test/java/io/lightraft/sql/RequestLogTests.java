package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.TestOutput;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.RequestLog.Purpose;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class RequestLogTests {

    private static final Duration SHORT = Duration.ofMillis(10);

    @TempDir
    Path directory;

    private final Session session = new Session();
    private SingleNode node;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 1);
        node.commitElsewhere("CREATE TABLE t(a UNIQUE)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Runs a statement and returns what was counted for it, such as {@code WRITE DONE}. */
    private List<String> counted(String sql) {
        return counted(sql, Duration.ofSeconds(30));
    }

    private List<String> counted(String sql, Duration timeout) {
        List<String> before = counts();
        ReadOptions options = new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout);
        try {
            node.database.run(session, Statement.of(sql), options, new RecordingSink());
        } catch (ReplicaException | IOException e) {
            // Only the count matters here.
        }
        List<String> after = counts();
        before.forEach(after::remove);
        return after;
    }

    private List<String> counts() {
        List<String> counts = new ArrayList<>();
        for (Purpose purpose : Purpose.values()) {
            for (Outcome outcome : Outcome.values()) {
                long count = node.requests.durations(purpose, outcome).count();
                for (long i = 0; i < count; i++) {
                    counts.add(purpose + " " + outcome);
                }
            }
        }
        return counts;
    }

    @Test
    void requestsAreCountedByWhatTheyAreForAndHowTheyEnded() {
        assertThat(counted("INSERT INTO t VALUES(1)")).containsExactly("WRITE DONE");
        assertThat(counted("SELECT * FROM t")).containsExactly("READ DONE");
        assertThat(counted("SELECT * FROM t; INSERT INTO t VALUES(2)")).containsExactly("WRITE DONE");
        assertThat(counted("INSERT INTO t VALUES(1)")).containsExactly("WRITE FAILED");
        assertThat(counted("SELECT b FROM t")).containsExactly("READ FAILED");
        assertThat(counted("BEGIN")).containsExactly("OTHER DONE");
        assertThat(counted("COMMIT")).containsExactly("WRITE DONE");
    }

    @Test
    void withoutAMajorityTheyAreRefusedAndWithoutAnAnswerUnknown() {
        node.quorum = false;
        assertThat(counted("INSERT INTO t VALUES(1)")).containsExactly("WRITE REFUSED");
        assertThat(counted("SELECT * FROM t")).containsExactly("READ REFUSED");
        node.quorum = true;
        node.mute = true;
        assertThat(counted("INSERT INTO t VALUES(1)", SHORT)).containsExactly("WRITE UNKNOWN");
    }

    @Test
    void whatIsEndedAtItsDeadlineIsNoFaultOfTheStatement() {
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";
        assertThat(counted(endless, SHORT)).containsExactly("READ REFUSED");
    }

    @Test
    void whatTakesLongHasOneLineInTheLogWithoutTheValues(CapturedOutput output) throws IOException {
        session.usedBy(() -> "ann from 127.0.0.1");
        String sql = "INSERT INTO t\nVALUES(?, 'secret') RETURNING a AS " + "x".repeat(1000);

        run(new RequestLog(Duration.ofNanos(1), name -> false), new Statement(sql, List.of("secret"), Map.of()));

        assertThat(output.getOut().lines().filter(line -> line.contains("ann")))
                .singleElement()
                .asString()
                .contains("ms, done, for ann from 127.0.0.1: INSERT INTO t VALUES(?, ?) RETURNING a AS xxx")
                .endsWith("xxx…")
                .doesNotContain("secret")
                .hasSizeLessThan(400);
    }

    @Test
    void nothingIsLoggedThatIsFastOrWhereNobodyWantsIt(CapturedOutput output) throws IOException {
        run(new RequestLog(Duration.ofMinutes(1), name -> false), Statement.of("SELECT 'fast'"));
        run(new RequestLog(Duration.ZERO, name -> false), Statement.of("SELECT 'unwanted'"));

        assertThat(output.getOut()).doesNotContain("fast", "unwanted");
    }

    private void run(RequestLog log, Statement statement) throws IOException {
        List<ParsedStatement> parsed = ParsedStatement.parse(statement);
        log.measure(session, parsed, () -> Outcome.DONE);
    }

    @Test
    void whatExceedsItsUsersLimitIsCountedAsRefused() {
        AtomicInteger running = new AtomicInteger(1);
        session.limitTo(new UserLimits("ann", 0, 1, running));

        assertThat(counted("INSERT INTO t VALUES(1)")).containsExactly("WRITE REFUSED");
        assertThat(running).hasValue(1);
    }
}
