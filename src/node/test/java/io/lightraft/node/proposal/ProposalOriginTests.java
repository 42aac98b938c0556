package io.lightraft.node.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.transport.frame.Frame.ProposalReplies;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import io.lightraft.node.transport.frame.Frame.Proposals;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The origin's side: what it may report as a command's fate, and when. */
class ProposalOriginTests {

    private static final UUID SELF = new UUID(0, 1);
    private static final long LEADER = 2;
    private static final LoopDeadline DEADLINE = new LoopDeadline(1000);
    private static final long APPLY_MILLIS = 5000;

    private final List<Proposals> sent = new ArrayList<>();
    private final ProposalOrigin<String> origin =
            new ProposalOrigin<>(SELF, 100, 1 << 20, (to, frame) -> sent.add(frame), () -> "no leader known");

    @Test
    void whatIsNotAnsweredIsSentAgainFromTheLowestNumberOn() {
        propose("a");
        propose("b");
        propose("c");
        leads(5);
        replies(5, 1, ProposalReply.APPENDED);
        sent.clear();
        origin.resend(0);
        assertThat(sent).singleElement().satisfies(frame -> {
            assertThat(frame.firstNumber()).isEqualTo(2);
            assertThat(frame.commands()).hasSize(2);
            assertThat(frame.settled()).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "5, 5", "60, 32"})
    void proposalsWaitUntilTheyAreAsManyAsThoseInFlightOrFillABatch(int inFlight, int batch) {
        IntStream.range(0, inFlight).forEach(i -> propose("sent"));
        leads(5);

        int waiting = 0;
        do {
            propose("waiting");
            waiting++;
        } while (!origin.hasBatch());

        assertThat(waiting).isEqualTo(batch);
    }

    @Test
    void aProposalStopsWaitingWhenThoseInFlightAreDecided() {
        propose("a");
        propose("b");
        leads(5);
        propose("c");
        assertThat(origin.hasBatch()).isFalse();

        replies(5, 1, ProposalReply.BUSY);

        assertThat(origin.hasBatch()).isTrue();
    }

    @Test
    void aLargeProposalDoesNotWaitForOthers() {
        propose("a");
        propose("b");
        leads(5);

        propose("c".repeat(300_000));

        assertThat(origin.hasBatch()).isTrue();
    }

    @Test
    void theLeaderIsSentTheTimeThatIsLeft() {
        propose("a");
        origin.leaderIs(5, LEADER);
        origin.flush(300);
        origin.resend(1200);
        assertThat(sent).flatExtracting(Proposals::timeoutMillis).containsExactly(700L, 0L);
    }

    @Test
    void anAnswerOfAnotherTermOrIncarnationProvesNothing() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        replies(4, 1, ProposalReply.BUSY);
        origin.replies(new ProposalReplies(new UUID(0, 9), 5, 1, List.of(ProposalReply.BUSY)));
        assertThat(write).isNotDone();
    }

    @Test
    void busyFromTheLeaderOfItsTermMeansNotDone() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        replies(5, 1, ProposalReply.BUSY);
        assertFailed(write, ReplicaException.Busy.class);
    }

    // A leader whose disk is full hands leadership over at once.
    @Test
    void aRefusalNamesTheNodeThatRefused() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        origin.leaderIs(6, 0);
        replies(5, 1, ProposalReply.DISK_FULL);
        assertThatThrownBy(write::get).hasMessageContaining("disk full on node 1,");
    }

    @Test
    void refusedForATransferItIsProposedAgainUnderTheNextNumber() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        replies(5, 1, ProposalReply.TRANSFERRING);
        origin.flush(0);
        assertThat(sent).hasSize(1);
        origin.leaderIs(6, 3);
        origin.flush(0);
        assertThat(sent.get(1).term()).isEqualTo(6);
        assertThat(sent.get(1).firstNumber()).isEqualTo(1);
        apply(6, 1, "done");
        assertThat(write).isCompletedWithValue("done");
    }

    @Test
    void aNewLeaderAloneIsNoReasonToProposeAgain() {
        propose("a");
        leads(5);
        origin.leaderIs(6, 3);
        origin.flush(0);
        origin.resend(0);
        assertThat(sent).hasSize(1);
    }

    @Test
    void onceALaterTermIsAppliedItIsProposedAgainInOrder() {
        propose("a");
        propose("b");
        leads(5);
        origin.leaderIs(6, 3);
        CompletableFuture<String> later = propose("c");
        origin.flush(0);
        origin.applied(6, null, null);
        origin.flush(0);
        assertThat(sent.stream().filter(frame -> frame.term() == 6).flatMap(frame -> frame.commands().stream()))
                .extracting(command -> new String(command, StandardCharsets.UTF_8))
                .containsExactly("c", "a", "b");
        apply(6, 1, "done");
        assertThat(later).isCompletedWithValue("done");
    }

    @Test
    void appliedUnderTheOldTermItIsDoneAndNotProposedAgain() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        origin.leaderIs(6, 3);
        apply(5, 1, "done");
        origin.applied(6, null, null);
        origin.flush(0);
        assertThat(write).isCompletedWithValue("done");
        assertThat(sent).hasSize(1);
    }

    @Test
    void anotherNodesCommandWithTheSameNumberIsNotItsOwn() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        origin.applied(5, new EntryHeader(1, 0, 0, new UUID(0, 9), 1), "theirs");
        assertThat(write).isNotDone();
    }

    @Test
    void aSnapshotThatPassedItLeavesTheOutcomeUnknown() {
        CompletableFuture<String> sentOne = propose("a");
        leads(5);
        origin.leaderIs(5, 0);
        CompletableFuture<String> waiting = propose("b");
        origin.snapshotInstalled();
        assertFailed(sentOne, ReplicaException.OutcomeUnknown.class);
        assertThat(waiting).isNotDone();
    }

    @Test
    void aRepeatableCommandIsProposedAgainAfterASnapshotThatPassedIt() {
        CompletableFuture<String> write = proposeRepeatable("a");
        leads(5);
        origin.snapshotInstalled();
        assertThat(write).isNotDone();
        origin.flush(0);
        apply(5, 1, "under its old number, whose result is not to be trusted after a snapshot");
        assertThat(write).isNotDone();
        apply(5, 2, "done");
        assertThat(write).isCompletedWithValue("done");
        replies(5, 1, ProposalReply.APPENDED, ProposalReply.APPENDED);
        assertThat(origin.isIdle()).isTrue();
    }

    @Test
    void whatIsRefusedAfterItMayHaveBeenDoneUnderAnEarlierNumberHasAnUnknownOutcome() {
        CompletableFuture<String> write = proposeRepeatable("a");
        leads(5);
        origin.snapshotInstalled();
        origin.flush(0);
        replies(5, 1, ProposalReply.APPENDED, ProposalReply.BUSY);
        assertFailed(write, ReplicaException.OutcomeUnknown.class);

        CompletableFuture<String> late = proposeRepeatable("b");
        origin.flush(0);
        origin.leaderIs(6, 0);
        origin.snapshotInstalled();
        origin.expire(1_000_000);
        assertFailed(late, ReplicaException.OutcomeUnknown.class);
    }

    @Test
    void anExpiredCommandKeepsItsNumberSoThatLaterOnesAreNoGap() {
        CompletableFuture<String> write = propose("a");
        leads(5);
        origin.expire(1_000_000);
        assertFailed(write, ReplicaException.OutcomeUnknown.class);
        propose("b");
        sent.clear();
        origin.flush(0);
        assertThat(sent.get(0).firstNumber()).isEqualTo(2);
        sent.clear();
        origin.resend(0);
        assertThat(sent.get(0).firstNumber()).isEqualTo(1);
        assertThat(sent.get(0).commands()).hasSize(2);
    }

    @Test
    void anExpiredCommandThatCanNeverCommitIsNotProposedAgain() {
        propose("a");
        leads(5);
        origin.expire(1_000_000);
        origin.leaderIs(6, 3);
        origin.applied(6, null, null);
        origin.flush(0);
        assertThat(sent).hasSize(1);
        assertThat(origin.isIdle()).isTrue();
    }

    @Test
    void aSlowCommandGetsItsExtraTimeOnceAndOnlyWhileItIsApplied() {
        CompletableFuture<String> applied = proposeSlow("a");
        CompletableFuture<String> behindIt = proposeSlow("b");
        leads(5);
        origin.applying(5, new EntryHeader(1, 0, 0, SELF, 1));
        origin.applying(5, new EntryHeader(1, 0, 0, SELF, 1));
        origin.applying(4, new EntryHeader(1, 0, 0, SELF, 2));
        origin.applying(5, new EntryHeader(1, 0, 0, new UUID(7, 7), 2));

        origin.expire(DEADLINE.atMillis() + APPLY_MILLIS - 1);
        assertThat(applied).isNotDone();
        assertFailed(behindIt, ReplicaException.OutcomeUnknown.class);

        origin.expire(DEADLINE.atMillis() + APPLY_MILLIS);
        assertFailed(applied, ReplicaException.OutcomeUnknown.class);
    }

    @Test
    void nobodyWaitsForAWriteWhoseDeadlineHasPassed() {
        propose("a");
        leads(5);
        assertThat(origin.isIdle()).isFalse();
        origin.expire(1_000_000);
        assertThat(origin.isIdle()).as("though its fate is open").isTrue();
    }

    @Test
    void largeCommandsGoInSeveralFrames() {
        ProposalOrigin<String> roomy =
                new ProposalOrigin<>(SELF, 100, 16 << 20, (to, frame) -> sent.add(frame), () -> "");
        for (int i = 0; i < 5; i++) {
            roomy.propose(new PendingProposal<>(new byte[600_000], false, new CompletableFuture<>(), DEADLINE));
        }
        roomy.leaderIs(5, LEADER);
        roomy.flush(0);
        assertThat(sent).extracting(Proposals::firstNumber).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void whatTheLeaderIsStillWorkingOnIsNotSentAgain() {
        propose("a");
        propose("b");
        leads(5);
        sent.clear();
        origin.resendIfStuck(0);
        replies(5, 1, ProposalReply.APPENDED);
        origin.resendIfStuck(0);
        assertThat(sent).isEmpty();
        origin.resendIfStuck(0);
        assertThat(sent).singleElement().extracting(Proposals::firstNumber).isEqualTo(2L);
    }

    @Test
    void aLeaderThatSaysNothingIsAskedMoreAndMoreRarely() {
        propose("a");
        leads(5);
        sent.clear();
        for (int i = 0; i <= 64; i++) {
            origin.resendIfStuck(0);
        }
        // Resent after 1, 2, 4, 8, 16, 32, 48 and 64 checks.
        assertThat(sent).hasSize(8);
    }

    @Test
    void moreThanTheTransportQueuesIsSentOnlyAsAnswersComeBack() {
        ProposalOrigin<String> roomy =
                new ProposalOrigin<>(SELF, 1000, 64 << 20, (to, frame) -> sent.add(frame), () -> "");
        for (int i = 0; i < 40; i++) {
            roomy.propose(new PendingProposal<>(new byte[1 << 20], false, new CompletableFuture<>(), DEADLINE));
        }
        roomy.leaderIs(5, LEADER);
        roomy.flush(0);
        assertThat(sent).extracting(Proposals::firstNumber).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        sent.clear();
        roomy.replies(new ProposalReplies(SELF, 5, 1, List.of(ProposalReply.APPENDED, ProposalReply.APPENDED)));
        roomy.flush(0);
        assertThat(sent).extracting(Proposals::firstNumber).containsExactly(9L, 10L);
        sent.clear();
        roomy.resend(0);
        assertThat(sent).extracting(Proposals::firstNumber).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
    }

    private CompletableFuture<String> propose(String command) {
        CompletableFuture<String> future = new CompletableFuture<>();
        origin.propose(new PendingProposal<>(command.getBytes(StandardCharsets.UTF_8), false, future, DEADLINE));
        return future;
    }

    private CompletableFuture<String> proposeRepeatable(String command) {
        CompletableFuture<String> future = new CompletableFuture<>();
        origin.propose(new PendingProposal<>(command.getBytes(StandardCharsets.UTF_8), true, future, DEADLINE));
        return future;
    }

    private CompletableFuture<String> proposeSlow(String command) {
        PendingProposal<String> pending = new PendingProposal<>(
                command.getBytes(StandardCharsets.UTF_8), false, new CompletableFuture<>(), DEADLINE);
        pending.applyMillis = APPLY_MILLIS;
        origin.propose(pending);
        return pending.future;
    }

    private void leads(long term) {
        origin.leaderIs(term, LEADER);
        origin.flush(0);
    }

    private void replies(long term, long first, ProposalReply... replies) {
        origin.replies(new ProposalReplies(SELF, term, first, List.of(replies)));
    }

    private void apply(long term, long number, String result) {
        origin.applied(term, new EntryHeader(1, 0, 0, SELF, number), result);
    }

    private static void assertFailed(CompletableFuture<?> future, Class<? extends Throwable> with) {
        assertThat(future).isCompletedExceptionally();
        assertThatThrownBy(future::join).isInstanceOf(CompletionException.class).hasCauseInstanceOf(with);
    }
}
