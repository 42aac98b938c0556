package io.lightraft.node.health;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Times one step that every entry passes, such as being applied, against a reference that does the same work: usually
 * the other nodes. An entry is overdue once this node has needed {@value #SLOWER_BY} times as long as the reference. So
 * work that is slow everywhere is never overdue, however long it takes.
 */
final class Stage {

    private static final int SLOWER_BY = 4;

    /** Bounds the memory of a node that hangs for days. Later entries share the last mark. */
    private static final int MAX_MARKS = 4096;

    /** A time that holds for all entries after the previous mark, up to this index. */
    private record Mark(long index, long millis) {}

    /** When the entries became available that neither this node nor the reference has finished. */
    private final Deque<Mark> offered = new ArrayDeque<>();

    /** When the entries are due that only the reference has finished. */
    private final Deque<Mark> due = new ArrayDeque<>();

    private long nowMillis;
    private long doneIndex;
    private long stillSinceMillis;
    private boolean advanced;

    /** Records how far the entries are available, how far the reference has come, and how far this node has. */
    void observe(long millis, long offeredIndex, long referenceIndex, long newDoneIndex) {
        nowMillis = millis;
        advanced = newDoneIndex > doneIndex;
        doneIndex = newDoneIndex;
        keepBetween(offered, doneIndex, offeredIndex);
        keepBetween(due, doneIndex, offeredIndex);
        if (advanced || due.isEmpty()) {
            stillSinceMillis = millis;
        }
        long timedIndex = due.isEmpty() ? doneIndex : due.getLast().index();
        if (offeredIndex > (offered.isEmpty() ? timedIndex : offered.getLast().index())) {
            add(offered, offeredIndex, millis);
        }
        long finishedIndex = Math.min(referenceIndex, offeredIndex);
        if (finishedIndex > timedIndex) {
            long start = offered.getFirst().millis();
            long dueMillis = start + SLOWER_BY * (millis - start);
            // Entries that queue behind a long one get its time as well.
            add(
                    due,
                    finishedIndex,
                    due.isEmpty()
                            ? dueMillis
                            : Math.max(dueMillis, due.getLast().millis()));
            keepBetween(offered, finishedIndex, offeredIndex);
        }
    }

    private static void keepBetween(Deque<Mark> marks, long afterIndex, long lastIndex) {
        while (!marks.isEmpty() && marks.getFirst().index() <= afterIndex) {
            marks.removeFirst();
        }
        while (!marks.isEmpty() && marks.getLast().index() > lastIndex) {
            marks.removeLast();
        }
    }

    private static void add(Deque<Mark> marks, long index, long millis) {
        long kept = marks.size() < MAX_MARKS ? millis : marks.removeLast().millis();
        marks.addLast(new Mark(index, kept));
    }

    /** Keeps the pause up to now from counting as a stall. The node still falls behind. */
    void excusePause() {
        stillSinceMillis = nowMillis;
    }

    /** Forgets all entries, as there is nothing to compare with. */
    void clear() {
        offered.clear();
        due.clear();
    }

    /** How long ago this node should have finished its oldest entry. */
    long overdueMillis() {
        return due.isEmpty() ? 0 : Math.max(0, nowMillis - due.getFirst().millis());
    }

    /** If an entry is overdue, for how long this node has finished none while the reference was ahead. */
    long stalledMillis() {
        return overdueMillis() == 0 ? 0 : nowMillis - stillSinceMillis;
    }

    /** Whether this node finished an entry between the last two observations. */
    boolean hasAdvanced() {
        return advanced;
    }
}
