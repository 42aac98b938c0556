package io.lightraft.backup.save;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Detects the entries after which the backup needs a new copy: loads of whole databases, and new rules. A large load
 * comes in parts, and counts at the entry that completes them. If this node never saw the first part (another leader
 * may have saved it), it assumes a load.
 */
final class LoadWatch {

    private static final int MAX_UNDER_WAY = 100;

    /** By command id: whether a command that comes in parts is a load. */
    private final Map<UUID, Boolean> seen = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, Boolean> eldest) {
            return size() > MAX_UNDER_WAY;
        }
    };

    /** Whether one of these entries completes a load or raises the rules. May be called again with the same entries. */
    boolean isIn(List<Entry> entries) {
        boolean found = false;
        for (Entry entry : entries) {
            found |= ends(entry);
        }
        return found;
    }

    private boolean ends(Entry entry) {
        if (entry.type() != EntryType.NORMAL) {
            return false;
        }
        if (!CommandCodec.isOfParts(entry.data(), EntryHeader.BYTES)) {
            return CommandCodec.isLoad(entry.data(), EntryHeader.BYTES)
                    || CommandCodec.isRaiseRules(entry.data(), EntryHeader.BYTES);
        }
        Command command = CommandCodec.decode(CommittedEntry.of(entry, false).command());
        if (command instanceof Command.Part part && part.number() == 0) {
            seen.put(part.command(), CommandCodec.isLoad(part.bytes(), 0));
        }
        return command instanceof Command.Assembled whole
                && !whole.onlyDrops()
                && seen.getOrDefault(whole.command(), true);
    }
}
