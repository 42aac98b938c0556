package io.lightraft.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.log.RaftLog;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The log as the core sees it, while the storage thread works on it. */
class RaftLogTests {

    @Test
    void anEntryThatIsCompactedWhileItIsLookedForHasNoKnownTerm() {
        MemoryLogStorage storage = new MemoryLogStorage() {
            @Override
            public long firstIndex() {
                long first = super.firstIndex();
                compactTo(3);
                return first;
            }
        };
        storage.append(List.of(Entry.empty(1, 1), Entry.empty(1, 2), Entry.empty(2, 3), Entry.empty(2, 4)));
        RaftLog log = new RaftLog(storage, 1 << 20, false);
        assertThat(log.termAt(1)).isEqualTo(RaftLog.UNKNOWN_TERM);
        assertThat(log.termAt(4)).isEqualTo(2);
    }

    /** The apply worker compacts entries that it has applied, maybe before the core learns that they are applied. */
    @Test
    void whatIsCompactedHasNoChangeThatIsStillToBeApplied() {
        MemoryLogStorage storage = new MemoryLogStorage();
        storage.append(
                List.of(Entry.empty(1, 1), Entry.empty(1, 2), new Entry(1, 3, EntryType.CONF_CHANGE, new byte[0])));
        RaftLog log = new RaftLog(storage, 1 << 20, false);
        log.start(3, 0);
        storage.compactTo(2);
        assertThat(log.unappliedConfChanges(4)).extracting(Entry::index).containsExactly(3L);
    }
}
