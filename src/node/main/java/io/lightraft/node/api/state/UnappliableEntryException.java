package io.lightraft.node.api.state;

/**
 * Thrown for a committed entry that this node can't apply. The node must stop, as skipping the entry would make its
 * state diverge.
 */
public final class UnappliableEntryException extends RuntimeException {

    /**
     * Creates the exception for the entry at {@code index}.
     *
     * @param reason why it can't be applied, without a final full stop
     */
    public UnappliableEntryException(long index, String reason, Throwable cause) {
        super(
                "the entry at index " + index + " can't be applied: " + reason
                        + ". If it stops every node, even with the newest release: stop all nodes, run java"
                        + " -jar lightraft.jar skip --index=" + index
                        + " --node.index=N for each, and restart them. The entry is then recorded as"
                        + " having no effect.",
                cause);
    }
}
