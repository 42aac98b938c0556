package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.FlippedBits;
import io.lightraft.node.api.state.StateDamage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every kind of statement, in every kind of transaction, meets a damaged page of the leader's file. */
class DamagedLeaderTests {

    @TempDir
    Path directory;

    static Stream<Arguments> statements() {
        return Stream.of("BEGIN", "BEGIN IMMEDIATE", "BEGIN CONCURRENT", "BEGIN ISOLATION LEVEL READ COMMITTED")
                .flatMap(begin -> Stream.of(
                                "SELECT a FROM t",
                                "SELECT a FROM t WHERE id = 1 FOR UPDATE",
                                "INSERT INTO t(a) VALUES('new')",
                                "UPDATE t SET a = 'new' WHERE id = 1",
                                "DELETE FROM t WHERE a > ''")
                        .map(sql -> Arguments.of(begin, sql)));
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}; {1}")
    @MethodSource("statements")
    void theTransactionMayBeRetriedAndTheDamageIsFound(String begin, String sql) throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader.sqlite"))) {
            leader.client("CREATE TABLE t(id INTEGER PRIMARY KEY, a)", "INSERT INTO t VALUES(1, 'needle')");
            Path copy = directory.resolve("copy.sqlite");
            leader.machine.copyTo(copy);
            FlippedBits.inPageHeader(copy, "needle");
            leader.machine.replaceWith(copy);
            leader.machine.damage().setRemedy(StateDamage.Remedy.OTHER_NODE);

            assertThat(leader.client(begin).askBriefly(sql)).contains("SQLITE_BUSY");
            await().until(() -> leader.machine.damage().finding().isPresent());
        }
    }
}
