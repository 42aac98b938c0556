package io.lightraft.sql.transaction.lock;

import static io.lightraft.sql.transaction.lock.LockMode.KEY_SHARE;
import static io.lightraft.sql.transaction.lock.LockMode.REMAINING_ROWS;
import static io.lightraft.sql.transaction.lock.LockMode.SERIALIZABLE;
import static io.lightraft.sql.transaction.lock.LockMode.SHARE;
import static io.lightraft.sql.transaction.lock.LockMode.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.transaction.lock.LockTable.Answer;
import io.lightraft.sql.transaction.lock.LockTable.Deadlock;
import io.lightraft.sql.transaction.lock.LockTable.Granted;
import io.lightraft.sql.transaction.lock.LockTable.IfTaken;
import io.lightraft.sql.transaction.lock.LockTable.Queued;
import io.lightraft.sql.transaction.lock.LockTable.Wait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockTableTests {

    private static final LockKey TABLE = LockKey.ofTable("t");

    private final List<String> woken = new ArrayList<>();
    private final LockTable<String> locks = new LockTable<>(woken::add);

    private static LockKey row(long rowid) {
        return LockKey.ofRow("t", rowid);
    }

    private Answer<String> ask(String who, LockKey key, LockMode mode) {
        return locks.acquire(who, new LockSet().add(key, mode), IfTaken.WAIT);
    }

    private void gets(String who, LockKey key, LockMode mode) {
        assertThat(ask(who, key, mode)).isInstanceOf(Granted.class);
    }

    private void waits(String who, LockKey key, LockMode mode) {
        assertThat(ask(who, key, mode)).isInstanceOf(Queued.class);
    }

    @ParameterizedTest
    @CsvSource({"KEY_SHARE, ...x", "SHARE, ..xx", "NO_KEY_UPDATE, .xxx", "UPDATE, xxxx"})
    void modesExcludeEachOtherAsInPostgresql(LockMode held, String excluded) {
        for (LockKey key : List.of(row(1), TABLE)) {
            gets("a", key, held);
            StringBuilder seen = new StringBuilder();
            for (LockMode wanted : EnumSet.range(KEY_SHARE, UPDATE)) {
                seen.append(ask("b", row(1), wanted) instanceof Granted ? '.' : 'x');
                locks.releaseAll("b");
            }
            assertThat(seen).hasToString(excluded);
            locks.releaseAll("a");
        }
    }

    @Test
    void waitersAreServedInOrderButAHolderComesFirst() {
        gets("a", row(1), SHARE);
        gets("b", row(1), SHARE);
        waits("c", row(1), UPDATE);
        waits("d", row(1), UPDATE);
        waits("b", row(1), UPDATE);
        List.of("a", "b", "c").forEach(locks::releaseAll);
        assertThat(woken).containsExactly("b", "c", "d");
    }

    @Test
    void theRequestThatClosesACycleGetsTheDeadlock() {
        LockKey key = LockKey.ofUniqueKey("u", "by_name", 7);
        gets("a", row(1), UPDATE);
        gets("b", key, UPDATE);
        waits("b", TABLE, SHARE);
        Wait<String> ofB = new Wait<>("b", TABLE, SHARE, List.of("a"));
        assertThat(ask("a", key, UPDATE))
                .isEqualTo(new Deadlock<>(List.of(new Wait<>("a", key, UPDATE, List.of("b")), ofB)));
        assertThat(locks.waits()).containsExactly(ofB);
    }

    @Test
    void newcomersQueueBehindATableLockUnlessThatIsADeadlock() {
        gets("a", row(1), UPDATE);
        gets("c", LockKey.ofRow("u", 1), UPDATE);
        waits("b", TABLE, UPDATE);
        gets("a", row(2), UPDATE);
        waits("c", row(3), UPDATE);
        waits("a", LockKey.ofRow("u", 1), UPDATE);
        assertThat(woken).containsExactly("c");
    }

    @Test
    void releasingAfterAMarkUndoesUpgradesAndKeepsWhatIsNeeded() {
        gets("a", row(1), SHARE);
        int mark = locks.count("a");
        List.of(1, 2, 3).forEach(id -> gets("a", row(id), UPDATE));
        locks.releaseAfter("a", mark, new LockSet().add(row(3), UPDATE));
        gets("b", row(1), SHARE);
        gets("b", row(2), UPDATE);
        assertThat(locks.isTaken("b", row(1), UPDATE)).isTrue();
        assertThat(locks.isTaken("b", row(3), KEY_SHARE)).isTrue();
        waits("b", TABLE, KEY_SHARE);
    }

    @Test
    void serializableTransactionsShareATableAndExcludeRowLocks() {
        gets("a", TABLE, SERIALIZABLE);
        gets("b", TABLE, SERIALIZABLE);
        waits("c", row(1), KEY_SHARE);
    }

    @Test
    void lockingTheRemainingRowsWaitsForNobodyAndStopsHoldersToo() {
        gets("a", row(1), UPDATE);
        gets("b", TABLE, REMAINING_ROWS);
        waits("a", row(2), UPDATE);
    }

    @Test
    void randomRequestsLeaveNobodyWaitingForever() {
        List<String> names = List.of("a", "b", "c", "d", "e");
        for (long seed : Seeds.exactly(500)) {
            Random random = new Random(seed);
            for (int step = 0; step < 40; step++) {
                String who = names.get(random.nextInt(names.size()));
                String table = "t" + random.nextInt(2);
                LockKey key = random.nextInt(5) == 0 ? LockKey.ofTable(table) : LockKey.ofRow(table, random.nextInt(3));
                LockMode mode = LockMode.values()[random.nextInt(key.isTable() ? 6 : 4)];
                if (!isWaiting(who) && ask(who, key, mode) instanceof Deadlock) {
                    locks.releaseAll(who);
                }
            }
            for (int round = 0; round < names.size(); round++) {
                names.stream().filter(who -> !isWaiting(who)).forEach(locks::releaseAll);
            }
            assertThat(locks.waits()).as("seed %d", seed).isEmpty();
            assertThat(locks.size()).as("seed %d", seed).isZero();
        }
    }

    @Test
    void aWaiterKeepsTheRowOfAHolderThatHadOtherRowsInOtherModes() {
        gets("a", row(1), SHARE);
        gets("a", row(2), UPDATE);
        assertThat(ask("b", row(2), UPDATE)).isInstanceOf(Queued.class);

        locks.releaseAll("a");

        assertThat(woken).containsExactly("b");
        assertThat(ask("c", row(2), UPDATE)).isInstanceOf(Queued.class);
    }

    @Test
    void whateverIsReleasedNobodyWaitsForAFreeLockAndHeldRowsStayTaken() {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        for (long seed : Seeds.exactly(500)) {
            Random random = new Random(seed);
            for (int step = 0; step < 60; step++) {
                String who = names.get(random.nextInt(names.size()));
                switch (random.nextInt(10)) {
                    case 0 -> locks.releaseAll(who);
                    case 1 -> locks.releaseAfter(who, random.nextInt(locks.count(who) + 1));
                    case 2, 3 -> ask(who, LockKey.ofTable("t"), LockMode.values()[random.nextInt(8)]);
                    default -> ask(who, LockKey.ofRow("t", random.nextInt(3)), LockMode.values()[random.nextInt(4)]);
                }
                assertThat(locks.waits())
                        .as("seed %d", seed)
                        .noneMatch(wait -> wait.blockers().isEmpty());
                LockKey row = row(random.nextInt(3));
                LockSet wanted = new LockSet().add(row, UPDATE);
                assertThat(locks.isTaken("stranger", row, UPDATE))
                        .as("seed %d", seed)
                        .isEqualTo(names.stream().anyMatch(name -> locks.excludes(name, wanted)));
            }
            names.forEach(locks::releaseAll);
        }
    }

    private boolean isWaiting(String who) {
        return locks.waits().stream().anyMatch(wait -> wait.waiter().equals(who));
    }
}
