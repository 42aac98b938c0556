package io.lightraft.sql.transaction.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who holds which locks, and who waits for them. Not thread-safe.
 *
 * <p>Whoever locks a row or a key also gets an <em>intent</em> on its table, in the same mode. Intents exclude only locks
 * on the whole table. So rows, keys and tables share one wait-for graph.
 *
 * <p>Waiters are served in order, but a holder comes first. As in PostgreSQL, a request for a row that no holder excludes
 * is granted at once. A request for a table also waits for earlier waiters, unless that would be a deadlock: a busy
 * table is never free by chance.
 *
 * @param <T> identifies a transaction
 */
public final class LockTable<T> {

    /** What a request does if the lock is taken. */
    public enum IfTaken {
        WAIT,
        REFUSE
    }

    public sealed interface Answer<T> {}

    public record Granted<T>() implements Answer<T> {}

    /** The transaction must ask again once it was woken. */
    public record Queued<T>(Wait<T> pending) implements Answer<T> {}

    public record Refused<T>(Wait<T> avoided) implements Answer<T> {}

    /** The request was not queued. It is first in the cycle, where each waits for the next. */
    public record Deadlock<T>(List<Wait<T>> cycle) implements Answer<T> {}

    public record Wait<T>(T waiter, LockKey key, LockMode mode, List<T> blockers) {}

    private enum Scope {
        WHOLE,
        INTENT
    }

    /** A lock that is held or awaited. */
    private final class Request {
        final Owner owner;
        final Lock lock;
        final LockMode mode;
        final Scope scope;
        boolean passesWaiters;

        Request(Owner owner, Lock lock, LockMode mode, Scope scope) {
            this.owner = owner;
            this.lock = lock;
            this.mode = mode;
            this.scope = scope;
        }

        boolean waitsFor(Request other) {
            return (scope == Scope.WHOLE || other.scope == Scope.WHOLE)
                    && owner != other.owner
                    && mode.waitsFor(other.mode);
        }
    }

    private final class Lock {
        final LockKey key;
        final List<Request> holders = new ArrayList<>(1);
        final List<Request> waiters = new ArrayList<>(0);

        Lock(LockKey key) {
            this.key = key;
        }
    }

    private final class Owner {
        final T transaction;

        /** In the order in which they were granted. */
        final List<Request> held = new ArrayList<>();

        @Nullable
        Request waiting;

        Owner(T transaction) {
            this.transaction = transaction;
        }
    }

    private final Map<LockKey, Lock> locks = new HashMap<>();
    private final Map<T, Owner> owners = new HashMap<>();
    private final Set<Request> waiting = new LinkedHashSet<>();
    private final Consumer<T> wake;
    private int size;

    /** Creates a table that passes each waiter to {@code wake} once it has its lock. That must not call the table. */
    public LockTable(Consumer<T> wake) {
        this.wake = wake;
    }

    /** Takes locks in their order, up to the first that is taken. The earlier ones are kept in any case. */
    public Answer<T> acquire(T transaction, LockSet wanted, IfTaken ifTaken) {
        Owner owner = owners.computeIfAbsent(transaction, Owner::new);
        stopWaiting(owner);
        for (Map.Entry<LockKey, LockMode> one : wanted.entries()) {
            LockKey key = one.getKey();
            Answer<T> answer = key.isTable()
                    ? new Granted<>()
                    : acquire(owner, LockKey.ofTable(key.table()), one.getValue(), Scope.INTENT, ifTaken);
            if (answer instanceof Granted) {
                answer = acquire(owner, key, one.getValue(), Scope.WHOLE, ifTaken);
            }
            if (!(answer instanceof Granted)) {
                return answer;
            }
        }
        return new Granted<>();
    }

    private Answer<T> acquire(Owner owner, LockKey key, LockMode mode, Scope scope, IfTaken ifTaken) {
        Lock lock = locks.computeIfAbsent(key, Lock::new);
        Request request = new Request(owner, lock, mode, scope);
        boolean isHolder = !lock.waiters.isEmpty() && lock.holders.stream().anyMatch(held -> held.owner == owner);
        request.passesWaiters = isHolder || !key.isTable();
        if (blockers(request).isEmpty()) {
            grant(request);
            return new Granted<>();
        }
        if (ifTaken == IfTaken.REFUSE) {
            return new Refused<>(describe(request));
        }
        lock.waiters.add(isHolder ? 0 : lock.waiters.size(), request);
        owner.waiting = request;
        waiting.add(request);
        return queueUnlessDeadlocked(request);
    }

    /** Only a new wait can close a cycle, as whoever is granted a lock waits for nobody. */
    private Answer<T> queueUnlessDeadlocked(Request request) {
        while (request.owner.waiting == request) {
            List<Request> cycle = new ArrayList<>();
            if (!findPath(request, request.owner, new HashSet<>(), cycle)) {
                return new Queued<>(describe(request));
            }
            if (cycle.stream().allMatch(member -> member.passesWaiters)) {
                Deadlock<T> deadlock =
                        new Deadlock<>(cycle.stream().map(this::describe).toList());
                stopWaiting(request.owner);
                return deadlock;
            }
            cycle.forEach(member -> member.passesWaiters = true);
            cycle.forEach(member -> serve(member.lock));
        }
        return new Granted<>();
    }

    private boolean findPath(Request from, Owner to, Set<Owner> visited, List<Request> path) {
        path.add(from);
        for (Owner blocker : blockers(from)) {
            Request next = blocker.waiting;
            if (blocker == to || (next != null && visited.add(blocker) && findPath(next, to, visited, path))) {
                return true;
            }
        }
        path.remove(path.size() - 1);
        return false;
    }

    private List<Owner> blockers(Request request) {
        List<Owner> blockers = new ArrayList<>(0);
        for (Request held : request.lock.holders) {
            if (request.waitsFor(held)) {
                blockers.add(held.owner);
            }
        }
        if (!request.passesWaiters) {
            for (Request earlier : request.lock.waiters) {
                if (earlier == request) {
                    break;
                } else if (request.waitsFor(earlier)) {
                    blockers.add(earlier.owner);
                }
            }
        }
        return blockers;
    }

    private void grant(Request request) {
        for (Request held : request.lock.holders) {
            if (held.owner == request.owner && held.scope == request.scope && held.mode == request.mode) {
                return;
            }
        }
        request.lock.holders.add(request);
        request.owner.held.add(request);
        size++;
    }

    private void serve(Lock lock) {
        for (Request request : List.copyOf(lock.waiters)) {
            if (blockers(request).isEmpty()) {
                dequeue(request);
                grant(request);
                wake.accept(request.owner.transaction);
            }
        }
        if (lock.holders.isEmpty()) {
            locks.remove(lock.key);
        }
    }

    private void dequeue(Request request) {
        request.lock.waiters.remove(request);
        request.owner.waiting = null;
        waiting.remove(request);
    }

    private void stopWaiting(Owner owner) {
        Request request = owner.waiting;
        if (request != null) {
            dequeue(request);
            serve(request.lock);
        }
    }

    /** Whether another transaction holds a row in a way that excludes this mode. Locks on its table don't count. */
    public boolean isTaken(T transaction, LockKey row, LockMode mode) {
        Lock lock = locks.get(row);
        if (lock != null) {
            for (Request held : lock.holders) {
                if (!held.owner.transaction.equals(transaction) && mode.waitsFor(held.mode)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns how many locks and intents a transaction holds. That is also its mark for {@link #releaseAfter}. */
    public int count(T transaction) {
        Owner owner = owners.get(transaction);
        return owner == null ? 0 : owner.held.size();
    }

    /** Returns how many locks and intents all transactions hold. */
    public int size() {
        return size;
    }

    /** Ends a transaction's wait, and releases what it was granted after a mark, except for the locks to keep. */
    public void releaseAfter(T transaction, int mark, LockSet keep) {
        Owner owner = owners.get(transaction);
        if (owner == null) {
            return;
        }
        stopWaiting(owner);
        List<Request> later = owner.held.subList(mark, owner.held.size());
        List<Request> candidates = List.copyOf(later);
        later.clear();
        LockSet intents = keep.escalated();
        List<Lock> freed = new ArrayList<>();
        for (Request held : candidates) {
            if ((held.scope == Scope.INTENT ? intents : keep).includes(held.lock.key, held.mode)) {
                owner.held.add(held);
            } else {
                held.lock.holders.remove(held);
                freed.add(held.lock);
                size--;
            }
        }
        freed.forEach(this::serve);
    }

    /** Ends a transaction's wait, releases all its locks, and forgets it. */
    public void releaseAll(T transaction) {
        releaseAfter(transaction, 0, new LockSet());
        owners.remove(transaction);
    }

    public int waiterCount() {
        return waiting.size();
    }

    /** Whether anybody waits for a lock that a transaction holds. */
    public boolean blocksOthers(T transaction) {
        Owner owner = owners.get(transaction);
        for (Request request : waiting) {
            for (Request held : request.lock.holders) {
                if (held.owner == owner && request.waitsFor(held)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns all waits, oldest first. */
    public List<Wait<T>> waits() {
        return waiting.stream().map(this::describe).toList();
    }

    private Wait<T> describe(Request request) {
        List<T> blockers = blockers(request).stream()
                .distinct()
                .map(owner -> owner.transaction)
                .toList();
        return new Wait<>(request.owner.transaction, request.lock.key, request.mode, blockers);
    }
}
