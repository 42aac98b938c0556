package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.lightraft.LockingExamples.Example;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** FOR UPDATE is taken out of a statement, and nothing that SQLite understands is mistaken for it. */
class LockingClauseTests {

    @ParameterizedTest
    @MethodSource("io.lightraft.LockingExamples#all")
    void readsTheClauseAsTheServerDoes(Example example) {
        assertThat(LockingClause.removeFrom(example.sql())).isEqualTo(example.rest());
        assertThat(LockingClause.isIn(example.sql())).isEqualTo(!example.lock().equals("NONE"));
        assertThat(LockingClause.isNoWait(example.sql()))
                .isEqualTo(example.lock().equals("NOWAIT"));
    }

    @Test
    void aQueryWithTheClauseIsALockingRead() {
        assertThat(SqlKind.of("SELECT * FROM t FOR UPDATE LIMIT 1")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t FOR SHARE;")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t FOR SHARE OF t WAIT 0.25")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t AS for")).isEqualTo(SqlKind.READ);
        assertThat(SqlKind.of("INSERT INTO u SELECT * FROM t FOR SHARE")).isEqualTo(SqlKind.WRITE);
    }

    /** As objects, its tokens would take over 100 bytes each for as long as the text is read. */
    @Test
    void theClauseOfALongQueryIsFoundWithoutKeepingItsTokens() {
        String query = "SELECT * FROM t WHERE a IN (" + "1,".repeat(200_000) + "1)";
        String locking = query + " FOR UPDATE OF t NOWAIT";
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long start = threads.getCurrentThreadAllocatedBytes();
        assertThat(new Tokens(locking).size()).isGreaterThan(400_000);
        long ofTokens = threads.getCurrentThreadAllocatedBytes() - start;
        String rest = LockingClause.removeFrom(locking);
        long ofClause = threads.getCurrentThreadAllocatedBytes() - start - ofTokens;

        assertThat(rest).isEqualTo(query);
        assertThat(ofClause).isLessThan(ofTokens / 2);
    }
}
