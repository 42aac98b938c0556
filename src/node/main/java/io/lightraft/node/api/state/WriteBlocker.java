package io.lightraft.node.api.state;

/**
 * A transaction's statement that has kept all other writes on this node waiting for seconds.
 *
 * @param description for operators, without a final full stop
 * @param stuck whether it should have ended, but can't be interrupted. No entry is applied until it does
 */
public record WriteBlocker(String description, boolean stuck) {}
