package io.lightraft.node.api.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Applies entries to a copy of the state, outside of any replica. */
public interface StateCopy {

    /**
     * Applies entries to a copy, then makes it the first state of a new cluster. The copy must not be open elsewhere. When
     * this returns it is a single file, which is not synced.
     *
     * @param batches the entries that the copy lacks, in the order of the log
     * @param after the index, term and members that the copy gets
     * @param lineage the new cluster's lineage; nodes of different lineages refuse each other
     * @throws IOException when that failed; the copy is unusable then
     */
    void applyAndStartCluster(
            Path copy, Iterable<List<CommittedEntry>> batches, StateMachine.AppliedPosition after, UUID lineage)
            throws IOException;
}
