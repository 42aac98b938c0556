package io.lightraft.raft.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Samples;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutboxTests {

    /**
     * A new kind of message is sent at once unless {@link Outbox} lists it. If the message makes a promise, a crash
     * could then break that promise.
     */
    @Test
    void eachKindOfMessageEitherWaitsForTheDiskOrIsKnownToPromiseNothing() {
        Outbox outbox = new Outbox(RaftConfig.production(1, 10, 1, 0, ConfState.EMPTY, 1));
        Samples.ofEachKind(Message.class).forEach(outbox::send);

        assertThat(kinds(outbox.takePromises()))
                .containsExactlyInAnyOrder(
                        "AppendEntriesResponse", "RequestVote", "RequestVoteResponse", "RequestPreVoteResponse");
        assertThat(kinds(outbox.takeMessages()))
                .containsExactlyInAnyOrder(
                        "AppendEntries",
                        "Heartbeat",
                        "HeartbeatResponse",
                        "RequestPreVote",
                        "InstallSnapshot",
                        "ReadIndex",
                        "ReadIndexResponse",
                        "TimeoutNow",
                        "Committed",
                        "TransferLeadership",
                        "Propose",
                        "StorageAppend",
                        "StorageAppendResponse",
                        "StorageApply",
                        "StorageApplyResponse");
    }

    private static List<String> kinds(List<Message> messages) {
        return messages.stream()
                .map(message -> message.getClass().getSimpleName())
                .toList();
    }
}
