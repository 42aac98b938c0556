package io.lightraft.raft;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Snapshot;
import java.util.List;

/**
 * The contents of etcd's Ready, as its test data prints them. Our core carries the same data only in its messages to
 * the workers.
 *
 * @param roleChange the change as text; empty if neither role nor leader has changed
 * @param answers without asynchronous storage writes: what the workers answer when all of this is done
 */
record InteractionReady(
        String roleChange,
        HardState hardState,
        List<ReadState> readStates,
        List<Entry> entries,
        Snapshot snapshot,
        List<Entry> committed,
        List<Message> messages,
        boolean mustSync,
        List<Message> answers) {}
