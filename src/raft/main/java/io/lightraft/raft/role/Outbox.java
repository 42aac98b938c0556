package io.lightraft.raft.role;

import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Ready;
import io.lightraft.raft.log.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the messages for the next {@link Ready}. Promises (votes and acknowledgements, also to this node itself)
 * wait until all earlier writes are on disk. Everything else is sent at once (thesis §3.8, §10.2.1).
 *
 * <p>A vote request is a promise too: the candidate will never ask for votes in that term with another log. A candidate
 * that forgot its term in a crash could lead that term a second time, and write different entries at the same indexes.
 */
public final class Outbox {

    private final long selfId;
    private final boolean voteRequestsWait;
    private final List<Message> messages = new ArrayList<>();
    private final List<Message> afterPersisting = new ArrayList<>();
    private final List<ReadState> readStates = new ArrayList<>();

    Outbox(RaftConfig config) {
        selfId = config.id();
        voteRequestsWait = !config.has(Feature.CAMPAIGN_BEFORE_STORED);
    }

    public void send(Message message) {
        if (isPromise(message)) {
            afterPersisting.add(message);
            return;
        }
        Invariant.check(message.to() != selfId, "a node must not send a message to itself: ", message);
        messages.add(message);
    }

    /**
     * Whether a message must wait for the disk. Rejections do too: they may depend on a vote or entry that is not
     * stored yet.
     */
    private boolean isPromise(Message message) {
        return message instanceof Message.AppendEntriesResponse
                || message instanceof Message.RequestVote && voteRequestsWait
                || message instanceof Message.RequestVoteResponse
                || message instanceof Message.RequestPreVoteResponse;
    }

    void confirmRead(ReadState read) {
        readStates.add(read);
    }

    public boolean isEmpty() {
        return messages.isEmpty() && afterPersisting.isEmpty() && readStates.isEmpty();
    }

    public List<Message> takeMessages() {
        return take(messages);
    }

    public List<Message> takePromises() {
        return take(afterPersisting);
    }

    public List<ReadState> takeReadStates() {
        return take(readStates);
    }

    private static <T> List<T> take(List<T> all) {
        List<T> taken = new ArrayList<>(all);
        all.clear();
        return taken;
    }
}
