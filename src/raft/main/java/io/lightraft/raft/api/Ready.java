package io.lightraft.raft.api;

import java.util.List;

/**
 * What the node has to do next.
 *
 * @param readStates the reads that the leader has confirmed
 * @param messages the messages to send right away. Everything to store and to apply is among them, as {@link
 *     Message.StorageAppend} and {@link Message.StorageApply} to this node's own workers
 */
public record Ready(List<ReadState> readStates, List<Message> messages) {}
