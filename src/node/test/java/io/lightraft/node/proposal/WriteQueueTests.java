package io.lightraft.node.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which writes the leader lets through while transactions hold the write lock one after another. */
class WriteQueueTests {

    private static final UUID SOURCE = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);
    private static final long TERM = 7;
    private static final LoopDeadline DEADLINE = new LoopDeadline(10_000);

    private final List<String> log = new ArrayList<>();
    private final List<Frame.ProposalReplies> answers = new ArrayList<>();
    private boolean leads = true;
    private final WriteQueue<String> queue = new WriteQueue<>(
            new ProposalIntake((incarnation, first, commands) -> {
                commands.forEach(command -> log.add(new String(command, StandardCharsets.UTF_8)));
                return ProposalReply.APPENDED;
            }),
            (to, replies) -> answers.add(replies),
            log::size,
            term -> leads,
            0);
    private long nowMillis;

    private QueuedWriteLock<String> request(CompletableFuture<WriteLock<String>> granted) {
        QueuedWriteLock<String> lock = new QueuedWriteLock<>(
                TERM, DEADLINE, granted, (what, question) -> new CompletableFuture<>(), new Nobody());
        queue.request(lock);
        return lock;
    }

    private void send(UUID source, int first, String... commands) {
        List<byte[]> bytes = Stream.of(commands)
                .map(command -> command.getBytes(StandardCharsets.UTF_8))
                .toList();
        List<Long> patience = bytes.stream().map(command -> 1000L).toList();
        queue.accept(1, new Frame.Proposals(source, TERM, first, 0, patience, bytes), TERM, nowMillis);
    }

    @Test
    void theLockIsGrantedWhenEverythingBeforeIsApplied() {
        send(SOURCE, 1, "a", "b");
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        request(granted);
        queue.applied(1);
        assertThat(granted).isNotDone();
        queue.applied(2);
        assertThat(granted).isDone();
    }

    // The node may have learned of a newer term earlier in the same turn of the loop.
    @Test
    void nothingIsGrantedOrAppendedOnceThisNodeLeadsNoMore() {
        send(SOURCE, 1, "a");
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        QueuedWriteLock<String> lock = request(granted);
        send(OTHER, 1, "x");
        leads = false;
        queue.applied(1);
        assertThat(queue.isHeld(lock)).isFalse();
        queue.release(lock);
        assertThat(granted).isNotDone();
        assertThat(log).containsExactly("a");
        queue.onLeaderChanged();
        assertThat(lock.isOver()).isTrue();
    }

    @Test
    void othersWaitInOrderUntilTheLockIsReleased() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        send(SOURCE, 1, "a");
        send(OTHER, 1, "x");
        send(SOURCE, 1, "a", "b");
        assertThat(log).isEmpty();
        assertThat(lock.isContended()).isTrue();
        queue.release(lock);
        assertThat(log).containsExactly("a", "x", "b");
        assertThat(lock.isOver()).isTrue();
        assertThat(queue.isHeld(lock)).isFalse();
        send(SOURCE, 3, "c");
        assertThat(log).endsWith("c");
    }

    // If other writes were appended right after the commit, their fate would be unknown when their deadline comes.
    @Test
    void othersWaitUntilWhatATransactionCommittedIsApplied() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        log.add("commit");
        queue.releaseOnceApplied(lock);
        assertThat(queue.isHeld(lock)).isFalse();
        send(SOURCE, 1, "late");
        nowMillis = 500;
        send(OTHER, 1, "patient");
        queue.expire(950);
        assertThat(answers)
                .singleElement()
                .satisfies(replies -> assertThat(replies.replies()).containsExactly(ProposalReply.HELD));
        assertThat(log).containsExactly("commit");
        queue.applied(1);
        assertThat(log).containsExactly("commit", "patient");
    }

    @Test
    void whoWasRefusedTakesNoRoomFromOthers() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        String large = "x".repeat(1 << 20);
        for (int i = 1; i <= 64; i++) {
            send(SOURCE, i, large);
        }
        queue.expire(5_000);
        assertThat(answers).hasSize(64);
        nowMillis = 5_000;
        send(OTHER, 1, "patient");
        assertThat(answers).hasSize(64);
        queue.release(lock);
        assertThat(log).containsExactly("patient");
    }

    @Test
    void whoWantsTheLockWaitsForThoseWhoCameBefore() {
        QueuedWriteLock<String> first = request(new CompletableFuture<>());
        send(SOURCE, 1, "a");
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        request(granted);
        send(SOURCE, 2, "b");
        queue.release(first);
        assertThat(log).containsExactly("a");
        assertThat(granted).isNotDone();
        queue.applied(1);
        assertThat(granted).isCompletedWithValueMatching(WriteLock::isContended);
    }

    @Test
    void whoReachesItsDeadlineIsRefusedAndNeverAppended() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        send(SOURCE, 1, "a");
        nowMillis = 500;
        send(SOURCE, 2, "b", "c");
        queue.expire(950);
        assertThat(answers).hasSize(1);
        assertThat(answers.get(0).replies()).containsExactly(ProposalReply.HELD);
        queue.release(lock);
        assertThat(log).containsExactly("b", "c");
    }

    @Test
    void aRefusedCommandInTheMiddleLeavesNoGap() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        nowMillis = 500;
        send(SOURCE, 1, "a");
        nowMillis = 0;
        send(SOURCE, 2, "b");
        nowMillis = 500;
        send(SOURCE, 3, "c");
        queue.expire(950);
        queue.release(lock);
        assertThat(log).containsExactly("a", "c");
    }

    @Test
    void aLockThatIsNotGrantedInTimeIsBusy() {
        request(new CompletableFuture<>());
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        request(granted);
        queue.expire(DEADLINE.atMillis());
        assertThat(granted).isCompletedExceptionally();
    }

    @Test
    void aLockForWhichNobodyWaitsAnyMoreHoldsUpNobody() {
        send(SOURCE, 1, "a");
        CompletableFuture<WriteLock<String>> granted = new CompletableFuture<>();
        request(granted);
        send(SOURCE, 2, "b");
        granted.cancel(false);
        queue.applied(1);
        assertThat(log).containsExactly("a", "b");
    }

    @Test
    void whatHasLeftTheQueueMakesRoomInItThoughItIsNeverEmpty() {
        String large = "x".repeat(8 << 20);
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        for (int number = 1; number <= 20; number++) {
            send(SOURCE, number, large);
            QueuedWriteLock<String> next = request(new CompletableFuture<>());
            queue.release(lock);
            lock = next;
        }
        assertThat(answers).allSatisfy(replies -> assertThat(replies.replies()).containsOnly(ProposalReply.APPENDED));
        assertThat(log).hasSize(20);
    }

    @Test
    void allIsOverWhenLeadershipIsLost() {
        QueuedWriteLock<String> lock = request(new CompletableFuture<>());
        CompletableFuture<WriteLock<String>> waiting = new CompletableFuture<>();
        request(waiting);
        send(SOURCE, 1, "a");
        queue.onLeaderChanged();
        assertThat(lock.isOver()).isTrue();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(log).isEmpty();
    }

    private static final class Nobody implements QueuedWriteLock.Owner<String> {
        @Override
        public boolean passOn(QueuedWriteLock<String> previous, QueuedWriteLock<String> next) {
            return false;
        }

        @Override
        public void append(
                QueuedWriteLock<String> lock,
                List<LongFunction<byte[]>> commands,
                boolean last,
                List<CompletableFuture<String>> results) {}

        @Override
        public void release(QueuedWriteLock<String> lock) {}
    }
}
