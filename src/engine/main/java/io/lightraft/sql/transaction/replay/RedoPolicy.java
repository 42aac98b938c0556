package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.rewrite.RedoLog;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides during one {@link RowListing} which writes a {@link RedoLog} may replace. Its values are final, so none may stem
 * from an earlier write whose replays can still differ. Not thread-safe.
 */
final class RedoPolicy {
    private final UnstableWrites unstable;

    /** The tables in which the writes so far may leave other rows or values. */
    private final Set<String> varying = new HashSet<>();

    /** Those in which their rows may get other rowids. */
    private final Set<String> floating = new HashSet<>();

    RedoPolicy(UnstableWrites unstable) {
        this.unstable = unstable;
    }

    /** Call it for each write in their order. */
    void pass(int position, boolean isRedone) {
        if (!isRedone) {
            varying.addAll(unstable.uncheckedAt(position));
        }
        unstable.at(position)
                .ifPresent(write -> write.plan().effects().numberedByTriggers().stream()
                        .filter(table -> !write.isFixedIn(table))
                        .forEach(floating::add));
    }

    boolean allows(WrittenRows write) {
        WriteEffects effects = write.plan().effects();
        // A rowid that a trigger may have copied can't change, which only a replay of a fixed write would notice.
        boolean keepsKeys = effects.numberedByTriggers().stream()
                .allMatch(table -> effects.ignoresRowidsIn(table) || write.isFixedIn(table));
        return keepsKeys
                && Collections.disjoint(varying, effects.used())
                && Collections.disjoint(floating, effects.dependsOnRowidsIn())
                && floating.stream().noneMatch(effects::mayMeetRowsOf);
    }
}
