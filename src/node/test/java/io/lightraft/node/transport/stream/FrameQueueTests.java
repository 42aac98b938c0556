package io.lightraft.node.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Samples;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class FrameQueueTests {

    private static final int FOR_EVER_MILLIS = 60_000;

    private final FrameQueue queue = new FrameQueue(10, 1 << 20);

    @Test
    void givesWhatCanWaitSoonWhenNothingElseComes() throws Exception {
        CompletableFuture<Frame> taken = take();

        queue.offer(commit(7), true);

        assertThat(taken.get(10, TimeUnit.SECONDS)).isEqualTo(commit(7));
    }

    @Test
    void keepsTheOrderOfWhatCanWaitAndWhatCant() throws Exception {
        CompletableFuture<Frame> taken = take();

        queue.offer(commit(7), true);
        queue.offer(commit(8), false);

        assertThat(taken.get(10, TimeUnit.SECONDS)).isEqualTo(commit(7));
        assertThat(queue.poll()).isEqualTo(commit(8));
        assertThat(queue.poll()).isNull();
    }

    @Test
    void aFrameThatIsLeftAfterAQuietTimeGoesToTheSender() throws Exception {
        CompletableFuture<Frame> taken = take();
        queue.beginQuiet();
        queue.offer(commit(7), false);
        queue.endQuiet();
        assertThat(taken.get(10, TimeUnit.SECONDS)).isEqualTo(commit(7));
    }

    @Test
    void aWakeEndsTheWaitWithoutAFrame() throws Exception {
        CompletableFuture<Frame> taken = take();

        queue.wake();

        assertThat(taken.get(10, TimeUnit.SECONDS)).isNull();
    }

    /**
     * A new kind of frame counts as small and takes the control lane unless {@link FrameQueue} and {@link Lane} list
     * it.
     */
    @Test
    void eachKindOfFrameHasItsLaneAndItsDataCountsAgainstTheBound() {
        Set<Class<?>> neverSent = Set.of(
                Message.StorageAppend.class,
                Message.StorageAppendResponse.class,
                Message.StorageApply.class,
                Message.StorageApplyResponse.class);
        Stream<String> messages = Samples.ofEachKind(Message.class).stream()
                .filter(message -> !neverSent.contains(message.getClass()))
                .map(message -> describe(message.getClass(), new Frame.Raft(message)));
        Stream<String> others = Samples.ofEachKind(Frame.class).stream()
                .filter(frame -> !(frame instanceof Frame.Raft))
                .map(frame -> describe(frame.getClass(), frame));

        assertThat(Stream.concat(messages, others))
                .containsExactlyInAnyOrder(
                        "AppendEntries: bulk, data",
                        "InstallSnapshot: bulk, data",
                        "Propose: bulk, data",
                        "Proposals: bulk, data",
                        "Committed: bulk, small",
                        "AppendEntriesResponse: control, small",
                        "Heartbeat: control, small",
                        "HeartbeatResponse: control, small",
                        "RequestVote: control, small",
                        "RequestVoteResponse: control, small",
                        "RequestPreVote: control, small",
                        "RequestPreVoteResponse: control, small",
                        "ReadIndex: control, small",
                        "ReadIndexResponse: control, small",
                        "TimeoutNow: control, small",
                        "Progress: control, small",
                        "Trusted: control, small",
                        "TransferLeadership: control, small",
                        "ProposalReplies: control, small",
                        "Hash: control, small",
                        "StateWanted: control, small",
                        "NotMember: control, small",
                        "Presence: control, small",
                        "Join: control, small",
                        "Admission: control, small",
                        "Clock: control, small",
                        "Stamp: control, small",
                        "StampAnswer: control, small",
                        "LeaseRequest: control, small",
                        "LeaseAnswer: control, small",
                        "Receipt: control, small",
                        "EntryFate: control, small");
    }

    private static String describe(Class<?> kind, Frame frame) {
        boolean hasData = FrameQueue.approximateBytes(frame) > Samples.DATA_BYTES;
        return kind.getSimpleName() + ": " + Lane.of(frame).label() + ", " + (hasData ? "data" : "small");
    }

    private CompletableFuture<Frame> take() {
        CompletableFuture<Frame> taken = new CompletableFuture<>();
        Thread sender = new Thread(() -> {
            try {
                taken.complete(queue.await(FOR_EVER_MILLIS) ? queue.poll() : null);
            } catch (InterruptedException e) {
                taken.completeExceptionally(e);
            }
        });
        sender.setDaemon(true);
        sender.start();
        return taken;
    }

    private static Frame commit(long index) {
        return new Frame.Raft(new Message.Committed(1, 2, 3, 3, index));
    }
}
