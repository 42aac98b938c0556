package io.lightraft.raft.api;

/**
 * The answer to {@code Raft.readIndex(context)}: the read may run as soon as {@code index} is applied on this node
 * (thesis §6.4).
 */
public record ReadState(long index, String context) {}
