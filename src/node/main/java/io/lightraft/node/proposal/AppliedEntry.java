package io.lightraft.node.proposal;

import io.lightraft.node.api.state.EntryHeader;
import org.jspecify.annotations.Nullable;

/**
 * An entry that the state machine has applied, with its result. Header and result are null if it carried no command.
 */
public record AppliedEntry<R>(
        long index,
        long term,
        @Nullable EntryHeader header,
        @Nullable R result) {}
