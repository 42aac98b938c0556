package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which transactions wait for the write lock when they begin. */
class BeginModesTests {

    private static final String READ = "SELECT amount FROM account WHERE id = ?";

    private final BeginModes modes = new BeginModes(TimeUnit.MINUTES.toNanos(1));

    @Test
    void thoseOfAKindThatUsuallyWritesDo() {
        assertThat(modes.writesSoon(READ)).as("the first one").isFalse();
        modes.learn(READ, 1);
        assertThat(modes.writesSoon(READ)).isTrue();
        for (int i = 0; i < 5; i++) {
            modes.learn(READ, -1);
        }
        assertThat(modes.writesSoon(READ)).isFalse();
    }

    /** An ended transaction can't show any more whether its kind writes, whatever its first statement was. */
    @Test
    @Timeout(30)
    void nobodyWaitsForOneThatIsOver() {
        for (String first : List.of(READ, "PRAGMA user_version", "SAVEPOINT")) {
            Transaction transaction = new Transaction(modes);
            assertThat(modes.writesSoon(first)).isFalse();
            transaction.begin(first, true);
            transaction.end();
            assertThat(modes.writesSoon(first)).isFalse();
        }
        assertThat(modes.writesSoon("SELECT 1")).isFalse();
        modes.forget("SELECT 1"); // the transaction never began
        assertThat(modes.writesSoon("SELECT 1")).isFalse();
    }

    /** This happens when ten requests arrive at once at an application that has just started. */
    @Test
    void thoseThatBeginTogetherWithTheFirstOfAKindFollowItsExample() {
        assertThat(modes.writesSoon(READ)).isFalse();
        CompletableFuture<Boolean> second = CompletableFuture.supplyAsync(() -> modes.writesSoon(READ));
        assertThat(modes.writesSoon("SELECT 1")).as("another kind").isFalse();
        modes.learn(READ, 1);
        assertThat(second.join()).isTrue();
    }
}
