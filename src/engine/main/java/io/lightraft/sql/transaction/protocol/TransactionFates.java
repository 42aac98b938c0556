package io.lightraft.sql.transaction.protocol;

import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.StatementResult;
import java.util.List;

/** Finds out from this node's own state whether a COMMIT without an answer was applied. */
public interface TransactionFates {

    /** What the state says of a COMMIT. */
    sealed interface CommitFate {

        /** The COMMIT was applied, with these results. */
        record Applied(List<StatementResult> results) implements CommitFate {}

        /** The COMMIT is not in the log, and never will be. */
        record Never() implements CommitFate {}

        /** The COMMIT is not applied here yet, or this node could not check. */
        record Undecided() implements CommitFate {}

        /** The COMMIT may have been applied, but the state doesn't remember that far back. */
        record Forgotten() implements CommitFate {}
    }

    /**
     * Passed as the term when a COMMIT can no longer get into the log, and this node has applied every entry that could
     * hold it.
     */
    long ANY_TERM = -1;

    /** Returns the log's clock as applied on this node. The value may be somewhat outdated. */
    long clockMillis();

    /**
     * Looks up the fate of a COMMIT.
     *
     * @param term the term in which it had the write lock, the only one in which it can get into the log. So once an
     *     entry of a later term is applied here, the COMMIT either is in the state or never will be
     * @param sinceMillis what {@link #clockMillis} returned before the COMMIT left this node
     */
    CommitFate of(IdempotencyKey key, long term, long sinceMillis);

    /** Whether a key stored at that time of the log's clock, or later, would still be known. False if unsure. */
    boolean remembersSince(IdempotencyKey key, long sinceMillis);
}
