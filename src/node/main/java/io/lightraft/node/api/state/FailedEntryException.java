package io.lightraft.node.api.state;

/**
 * An entry could not be applied for a reason specific to this machine, such as too little memory. Its changes were
 * rolled back. Another node may have applied the entry, so this failure is never the entry's result.
 */
public final class FailedEntryException extends RuntimeException {

    private final long index;

    /**
     * Creates the exception for the entry at {@code index}.
     *
     * @param reason what went wrong and what helps, without a final full stop
     */
    public FailedEntryException(long index, String reason, Throwable cause) {
        super(reason, cause);
        this.index = index;
    }

    /** The index of the entry that failed, or of a later one that was applied together with it. */
    public long index() {
        return index;
    }
}
