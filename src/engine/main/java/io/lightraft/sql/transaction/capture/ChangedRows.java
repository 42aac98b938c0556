package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the leader keeps in memory of a statement's changes. Names are in lower case.
 *
 * @param tables those whose rows or counters it has changed
 * @param withInsertions those to which it has added a row or a key
 * @param withRemovals those from which it has removed a row or a key
 * @param highestRowids of its new rows and counters, by their tables as the schema spells them
 * @param serialKeys the highest that it has generated, by their tables as the schema spells them
 * @param own the locks in the table that it names
 * @param otherRows the locks on rows that it has found in other tables
 * @param newKeys the locks on its remaining new rows and unique keys, and on their parents
 */
public record ChangedRows(
        Set<String> tables,
        Set<String> withInsertions,
        Set<String> withRemovals,
        Map<String, Long> highestRowids,
        Map<String, Long> serialKeys,
        OwnLocks own,
        LockSet otherRows,
        LockSet newKeys,
        Optional<Draw> draw) {

    /**
     * What its triggers have taken from the driver's sequences, to fill serial columns. As with {@code nextval}, that is no
     * part of its transaction, and is committed at once.
     *
     * @param locks are held until then
     */
    public record Draw(RowChanges changes, LockSet locks) {}

    /** Returns the changes that raise the counters of tables to these keys, unless they are higher. */
    public static RowChanges raising(Map<String, Long> serialKeys) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ChangeWriter changes = new ChangeWriter(out);
        List<String> tables = new ArrayList<>(List.of(WriteAccess.SEQUENCES));
        try {
            for (Map.Entry<String, Long> key : serialKeys.entrySet()) {
                changes.write(new RowChange.Sequence(key.getKey(), key.getValue()));
                tables.add(AsciiCase.lower(key.getKey()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't write to memory", e);
        }
        byte[] bytes = out.toByteArray();
        return new RowChanges(tables, StatementResult.NOTHING, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    static final ChangedRows NONE = new ChangedRows(
            Set.of(),
            Set.of(),
            Set.of(),
            Map.of(),
            Map.of(),
            new OwnLocks(),
            new LockSet(),
            new LockSet(),
            Optional.empty());

    /** Whether it has neither changed nor met a row. */
    public boolean isEmpty() {
        return tables.isEmpty() && own.found().isEmpty() && otherRows.isEmpty();
    }

    public List<LockSet> locks() {
        List<LockSet> all = new ArrayList<>(4);
        for (LockSet locks : List.of(own.found(), own.keys(), otherRows, newKeys)) {
            if (!locks.isEmpty()) {
                all.add(locks);
            }
        }
        return all;
    }
}
