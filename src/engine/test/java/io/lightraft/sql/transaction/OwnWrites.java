package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.Reference.Effect;
import io.lightraft.sql.transaction.Reference.RowId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a transaction has written or locked.
 *
 * @param isKnown false once it has written on top of rows that others had changed under it
 */
record OwnWrites(Map<RowId, Held> rows, boolean isKnown) {

    static final OwnWrites NONE = new OwnWrites(Map.of(), true);

    /** A row as it was committed when the transaction took it, and as it is now. Null if there is no such row. */
    record Held(@Nullable String committed, @Nullable String own) {}

    /** Returns what the transaction sees. */
    Map<RowId, String> over(Map<RowId, String> committed) {
        Map<RowId, String> seen = new HashMap<>(committed);
        rows.forEach((id, held) -> seen.compute(id, (same, old) -> held.own));
        return seen;
    }

    /** Returns the committed rows without the others of the tables that it has written. */
    Map<RowId, String> withoutNeighborsIn(Map<RowId, String> committed) {
        Set<String> tables = rows.keySet().stream().map(RowId::table).collect(Collectors.toSet());
        Map<RowId, String> left = new HashMap<>(committed);
        left.keySet().removeIf(id -> tables.contains(id.table()) && !rows.containsKey(id));
        return left;
    }

    /** Returns its rows that others have changed. Committing would lose their updates. */
    List<RowId> overwrittenIn(Map<RowId, String> committed) {
        return rows.keySet().stream()
                .filter(id -> !Objects.equals(rows.get(id).committed, committed.get(id)))
                .toList();
    }

    OwnWrites after(Effect effect, Map<RowId, String> committed) {
        Map<RowId, String> before = over(committed);
        Set<RowId> all = new HashSet<>(before.keySet());
        all.addAll(effect.rows().keySet());
        Map<RowId, Held> held = new HashMap<>(rows);
        for (RowId id : all) {
            String own = effect.rows().get(id);
            if (effect.locked().contains(id) || !Objects.equals(before.get(id), own)) {
                String taken = rows.containsKey(id) ? rows.get(id).committed : committed.get(id);
                held.put(id, new Held(taken, own));
            }
        }
        return new OwnWrites(held, isKnown);
    }

    OwnWrites unknown() {
        return new OwnWrites(rows, false);
    }
}
