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
                        + ". If it stops every node, whatever their release, stop all of them, give each the same"
                        + " command, java -jar lightraft.jar skip --index=" + index + " --node.index=N, and start them:"
                        + " the entry is then recorded as one that did nothing.",
                cause);
    }
}
