package io.lightraft.jdbc.transaction;

import static io.lightraft.jdbc.transaction.BeginMode.CONCURRENT;
import static io.lightraft.jdbc.transaction.BeginMode.DEFERRED;
import static io.lightraft.jdbc.transaction.BeginMode.IMMEDIATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.transaction.AutoBeginPolicy.Choice;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests how the driver chooses the mode of a transaction from what earlier ones did. */
class AutoBeginPolicyTests {

    private static final String READ = "SELECT amount FROM account WHERE id = ?";
    private static final String WRITE = "UPDATE account SET amount = 0";

    private final AtomicLong now = new AtomicLong();
    private final AutoBeginPolicy modes = new AutoBeginPolicy(now::get);

    private Choice auto(String firstSql) {
        return modes.chooseAuto(firstSql);
    }

    private Choice concurrent(String firstSql) {
        return modes.chooseConcurrent(firstSql);
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    /** Runs a transaction a millisecond, retries those that conflict, and returns how many took the lock at first. */
    private int locked(int transactions, int conflictEvery) {
        int locked = 0;
        for (int i = 1; i <= transactions; i++) {
            pass(Duration.ofMillis(1));
            Choice choice = concurrent(READ);
            if (choice.mode == IMMEDIATE) {
                locked++;
            } else if (i % conflictEvery == 0) {
                choice.failed(true);
                choice = concurrent(READ);
            }
            choice.committed();
        }
        return locked;
    }

    @Test
    void autoLocksAtOnceForKindsThatUsuallyWriteSoon() {
        Choice first = auto(READ);
        assertThat(first.mode).isEqualTo(DEFERRED);
        first.kind.wroteAfter(1);
        assertThat(auto(READ).mode).isEqualTo(IMMEDIATE);
        for (int i = 0; i < 5; i++) {
            first.kind.wroteAfter(-1);
        }
        assertThat(auto(READ).mode).isEqualTo(DEFERRED);
    }

    @Test
    void autoLocksAtOnceIfTheFirstStatementNeedsTheLock() {
        assertThat(auto(WRITE).mode).isEqualTo(IMMEDIATE);
        assertThat(auto(READ + " FOR UPDATE").mode).isEqualTo(IMMEDIATE);
    }

    /** This happens when ten requests arrive at once at an application that has just started. */
    @Test
    void transactionsThatBeginTogetherWithTheFirstOfAKindFollowItsExample() {
        Choice first = auto(READ);
        CompletableFuture<Choice> second = CompletableFuture.supplyAsync(() -> auto(READ));
        assertThat(auto("SELECT 1").mode).as("another kind").isEqualTo(DEFERRED);
        first.kind.wroteAfter(1);
        assertThat(second.join().mode).isEqualTo(IMMEDIATE);
    }

    @Test
    void aRetryTakesTheLockOnce() {
        for (Function<String, Choice> begin : List.<Function<String, Choice>>of(this::auto, this::concurrent)) {
            begin.apply(READ).failed(true);
            assertThat(CompletableFuture.supplyAsync(() -> concurrent(READ)).join().mode)
                    .as("another thread")
                    .isEqualTo(CONCURRENT);
            assertThat(begin.apply(READ).mode).isEqualTo(IMMEDIATE);
            assertThat(begin.apply(READ).mode).isNotEqualTo(IMMEDIATE);
        }
    }

    @Test
    void kindsThatRarelyConflictStayConcurrent() {
        assertThat(locked(10_000, 10)).isZero();
    }

    @Test
    void kindsThatAlwaysConflictTakeTheLockExceptForAFewProbes() {
        assertThat(locked(10_000, 1)).isGreaterThan(9_975);
        assertThat(concurrent(WRITE).mode).as("another kind").isEqualTo(CONCURRENT);
    }

    @Test
    void aKindIsConcurrentAgainOnceItsConflictsAreOver() {
        locked(10_000, 1);
        pass(Duration.ofMinutes(1));
        assertThat(locked(1_000, Integer.MAX_VALUE)).isZero();
    }

    @Test
    void autoStillTakesTheLockForAKindThatHasNested() {
        auto(WRITE).releasedLock();

        assertThat(auto(WRITE).mode).isEqualTo(IMMEDIATE);
    }

    @Test
    void aFloodOfDistinctStatementsDisplacesOnlyUnusedKinds() {
        TransactionKind used = concurrent(READ).kind;
        TransactionKind unused = concurrent(WRITE).kind;
        for (int i = 0; i < 5_000; i++) {
            concurrent("SELECT " + i);
            assertThat(concurrent(READ).kind).isSameAs(used);
        }
        assertThat(concurrent(WRITE).kind).isNotSameAs(unused);
    }
}
