package io.lightraft.sql.transaction.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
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
 * <p>The locks on unknown rows cover more than their statements need, and only spare them a failed replay. So
 * they are <em>soft</em>: where waiting for one would be a deadlock, the waiter passes it. That includes a deadlock which
 * closes in the client, between a transaction and one that is nested in it.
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

    /** What holders and waiters have in common. */
    private abstract class Claim {
        final Owner owner;
        final Space space;
        final LockMode mode;
        final Scope scope;

        Claim(Owner owner, Space space, LockMode mode, Scope scope) {
            this.owner = owner;
            this.space = space;
            this.mode = mode;
            this.scope = scope;
        }

        boolean waitsFor(Claim other) {
            return (scope == Scope.WHOLE || other.scope == Scope.WHOLE)
                    && owner != other.owner
                    && mode.waitsFor(other.mode);
        }

        boolean isSoft() {
            return mode == LockMode.UNKNOWN_ROWS || mode == LockMode.READ_ROWS;
        }
    }

    /** All that one transaction holds in one space and mode. A lock is only a number in it. */
    private final class Holding extends Claim {
        final LongSet ids = new LongSet();

        Holding(Claim request) {
            super(request.owner, request.space, request.mode, request.scope);
        }
    }

    private final class Request extends Claim {
        final long id;
        boolean passesWaiters;

        /** The transactions whose locks it doesn't wait for, if either side is soft. */
        final List<Owner> passed = new ArrayList<>(0);

        Request(Owner owner, Space space, long id, LockMode mode, Scope scope) {
            super(owner, space, mode, scope);
            this.id = id;
        }

        boolean passes(Owner holder) {
            return passed.contains(holder) || owner.outer.contains(holder);
        }
    }

    /** The locks whose keys differ only in their ids. */
    private final class Space {
        final LockKey key;
        final List<Holding> holdings = new ArrayList<>();
        final List<Request> waiters = new ArrayList<>(0);

        /** How many of the holdings are not intents. */
        private int wholeHoldings;

        /** No holding has a higher id. The rowid of a new row is mostly higher. */
        long highestId = Long.MIN_VALUE;

        Space(LockKey key) {
            this.key = key;
        }

        void add(Holding holding) {
            holdings.add(holding);
            wholeHoldings += holding.scope == Scope.WHOLE ? 1 : 0;
        }

        void remove(Holding holding) {
            holdings.remove(holding);
            wholeHoldings -= holding.scope == Scope.WHOLE ? 1 : 0;
        }

        /** Returns the holdings that a request has to look at. Each transaction that uses the space has some. */
        List<Holding> rivalsOf(long id, Scope scope) {
            boolean isFree = id > highestId || (scope == Scope.INTENT && wholeHoldings == 0);
            return isFree ? List.of() : holdings;
        }
    }

    private final class Owner {
        final T transaction;
        final List<Holding> holdings = new ArrayList<>();

        /** The holding of each lock, in the order in which they were granted. */
        final List<Holding> granted = new ArrayList<>();

        /** Those that it may be nested in, and that wait for them. It passes them in all its requests; see {@link Request#passed}. */
        final Set<Owner> outer = new HashSet<>(0);

        @Nullable
        Request waiting;

        Owner(T transaction) {
            this.transaction = transaction;
        }
    }

    private final Map<LockKey, Space> spaces = new HashMap<>();
    private final Map<T, Owner> owners = new HashMap<>();
    private final Set<Request> waiting = new LinkedHashSet<>();
    private final Consumer<T> wake;
    private int size;
    private long passes;

    /** Creates a table that passes each waiter to {@code wake} once it has its lock. That must not call the table. */
    public LockTable(Consumer<T> wake) {
        this.wake = wake;
    }

    /** Takes locks in their order, up to the first that is taken. The earlier ones are kept in any case. */
    public Answer<T> acquire(T transaction, LockSet wanted, IfTaken ifTaken) {
        Owner owner = owners.computeIfAbsent(transaction, Owner::new);
        stopWaiting(owner);
        for (LockSet.Lock lock : wanted) {
            LockKey key = lock.key();
            if (holds(owner, key, mode -> mode == lock.mode())) {
                continue;
            }
            Answer<T> answer = key.isTable()
                    ? new Granted<>()
                    : acquire(owner, LockKey.ofTable(key.table()), lock.mode(), Scope.INTENT, ifTaken);
            if (answer instanceof Granted) {
                answer = acquire(owner, key, lock.mode(), Scope.WHOLE, ifTaken);
            }
            if (!(answer instanceof Granted)) {
                return answer;
            }
        }
        return new Granted<>();
    }

    private boolean holds(Owner owner, LockKey key, Predicate<LockMode> modes) {
        for (Holding own : owner.holdings) {
            if (own.scope == Scope.WHOLE
                    && modes.test(own.mode)
                    && own.space.key.hasSpaceOf(key)
                    && own.ids.contains(key.id())) {
                return true;
            }
        }
        return false;
    }

    private Answer<T> acquire(Owner owner, LockKey key, LockMode mode, Scope scope, IfTaken ifTaken) {
        Space space = spaces.computeIfAbsent(key.space(), Space::new);
        Request request = new Request(owner, space, key.id(), mode, scope);
        boolean isHolder = !space.waiters.isEmpty()
                && owner.holdings.stream().anyMatch(own -> own.space == space && own.ids.contains(key.id()));
        request.passesWaiters = isHolder || !key.isTable() || !owner.outer.isEmpty();
        if (blockers(request).isEmpty()) {
            grant(request);
            return new Granted<>();
        }
        if (ifTaken == IfTaken.REFUSE) {
            return new Refused<>(describe(request));
        }
        space.waiters.add(isHolder ? 0 : space.waiters.size(), request);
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
            if (!cycle.stream().allMatch(member -> member.passesWaiters)) {
                cycle.forEach(member -> member.passesWaiters = true);
            } else if (!passSoftLock(cycle)) {
                Deadlock<T> deadlock =
                        new Deadlock<>(cycle.stream().map(this::describe).toList());
                stopWaiting(request.owner);
                return deadlock;
            }
            cycle.forEach(member -> serve(member.space, id -> id == member.id));
        }
        return new Granted<>();
    }

    /**
     * Lets one member of a cycle pass the next one. Returns false if each waits for a lock that is really needed. Whoever
     * holds a soft lock that is passed will probably fail, and a holder of rows only if they are changed.
     */
    private boolean passSoftLock(List<Request> cycle) {
        return passFirst(cycle, (member, held) -> member.isSoft() && !held.isSoft())
                || passFirst(cycle, (member, held) -> member.isSoft() || held.isSoft());
    }

    private boolean passFirst(List<Request> cycle, BiPredicate<Request, Claim> mayPass) {
        for (int i = 0; i < cycle.size(); i++) {
            Request member = cycle.get(i);
            Owner next = cycle.get((i + 1) % cycle.size()).owner;
            if (blockers(member).stream().allMatch(held -> held.owner != next || mayPass.test(member, held))) {
                member.passed.add(next);
                passes++;
                return true;
            }
        }
        return false;
    }

    private boolean findPath(Request from, Owner to, Set<Owner> visited, List<Request> path) {
        path.add(from);
        for (Claim blocker : blockers(from)) {
            Request next = blocker.owner.waiting;
            if (blocker.owner == to
                    || (next != null && visited.add(blocker.owner) && findPath(next, to, visited, path))) {
                return true;
            }
        }
        path.remove(path.size() - 1);
        return false;
    }

    private List<Claim> blockers(Request request) {
        List<Claim> blockers = new ArrayList<>(0);
        for (Holding held : request.space.rivalsOf(request.id, request.scope)) {
            if (isBlockedBy(request, held)) {
                blockers.add(held);
            }
        }
        if (!request.passesWaiters) {
            for (Request earlier : request.space.waiters) {
                if (earlier == request) {
                    break;
                } else if (request.waitsFor(earlier)) {
                    blockers.add(earlier);
                }
            }
        }
        return blockers;
    }

    /** Looks at the latest holder first: in a long queue for one row, that one blocks all the others. */
    private boolean isBlockedByHolder(Request request) {
        List<Holding> holdings = request.space.holdings;
        for (int i = holdings.size() - 1; i >= 0; i--) {
            if (isBlockedBy(request, holdings.get(i))) {
                return true;
            }
        }
        return false;
    }

    private boolean isBlockedBy(Request request, Holding held) {
        return request.waitsFor(held)
                && held.ids.contains(request.id)
                && !((request.isSoft() || held.isSoft()) && request.passes(held.owner));
    }

    private void grant(Request request) {
        Holding holding = holdingFor(request);

        request.space.highestId = Math.max(request.space.highestId, request.id);

        if (holding.ids.add(request.id)) {
            request.owner.granted.add(holding);
            size++;
        }
    }

    private Holding holdingFor(Request request) {
        for (Holding own : request.owner.holdings) {
            if (own.space == request.space && own.scope == request.scope && own.mode == request.mode) {
                return own;
            }
        }
        Holding added = new Holding(request);
        request.owner.holdings.add(added);
        request.space.add(added);
        return added;
    }

    /**
     * Grants what has become free. Checking a waiter means looking at every holder, so it leaves out those who wait only
     * for the holders of other ids.
     */
    private void serve(Space space, LongPredicate mayBeFree) {
        for (Request request : List.copyOf(space.waiters)) {
            boolean isAffected = !request.passesWaiters || mayBeFree.test(request.id);
            if (isAffected && !isBlockedByHolder(request) && blockers(request).isEmpty()) {
                dequeue(request);
                grant(request);
                wake.accept(request.owner.transaction);
            }
        }
        if (space.holdings.isEmpty() && space.waiters.isEmpty()) {
            spaces.remove(space.key, space);
        }
    }

    private void dequeue(Request request) {
        request.space.waiters.remove(request);
        request.owner.waiting = null;
        waiting.remove(request);
    }

    private void stopWaiting(Owner owner) {
        Request request = owner.waiting;
        if (request != null) {
            dequeue(request);
            serve(request.space, id -> false);
        }
    }

    /** Whether another transaction holds a row in a way that excludes this mode. Locks on its table don't count. */
    public boolean isTaken(T transaction, LockKey row, LockMode mode) {
        Space space = spaces.get(row.space());
        if (space != null) {
            for (Holding held : space.rivalsOf(row.id(), Scope.WHOLE)) {
                if (!held.owner.transaction.equals(transaction)
                        && mode.waitsFor(held.mode)
                        && held.ids.contains(row.id())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether another transaction that asked for these rows and keys would have to wait for this one. */
    public boolean excludes(T transaction, LockSet locks) {
        Owner owner = owners.get(transaction);
        for (LockSet.Lock lock : locks) {
            if (owner != null && holds(owner, lock.key(), lock.mode()::waitsFor)) {
                return true;
            }
        }
        return false;
    }

    /** Returns how many locks and intents a transaction holds. That is also its mark for {@link #releaseAfter}. */
    public int count(T transaction) {
        Owner owner = owners.get(transaction);
        return owner == null ? 0 : owner.granted.size();
    }

    /** Returns how many locks and intents all transactions hold. */
    public int size() {
        return size;
    }

    /** Ends a transaction's wait, and releases what it was granted after a mark, except for the locks to keep. */
    public void releaseAfter(T transaction, int mark, LockSet... keep) {
        Owner owner = owners.get(transaction);
        if (owner == null) {
            return;
        }
        stopWaiting(owner);
        List<Holding> later = owner.granted.subList(mark, owner.granted.size());
        List<Holding> candidates = List.copyOf(later);
        later.clear();
        long[] ids = new long[candidates.size()];
        for (int i = ids.length - 1; i >= 0; i--) {
            ids[i] = candidates.get(i).ids.removeLast();
        }
        Map<Holding, LongSet> released = new LinkedHashMap<>();
        for (int i = 0; i < ids.length; i++) {
            Holding holding = candidates.get(i);
            if (isKept(holding, ids[i], keep)) {
                holding.ids.add(ids[i]);
                owner.granted.add(holding);
            } else {
                released.computeIfAbsent(holding, first -> new LongSet()).add(ids[i]);
                size--;
            }
        }
        for (Holding holding : released.keySet()) {
            if (holding.ids.size() == 0) {
                owner.holdings.remove(holding);
                holding.space.remove(holding);
            }
        }
        released.forEach((holding, freed) -> serve(holding.space, freed::contains));
    }

    private boolean isKept(Holding holding, long id, LockSet[] keep) {
        LockKey key = holding.space.key.withId(id);
        for (LockSet locks : keep) {
            if (holding.scope == Scope.INTENT
                    ? locks.needsIntent(key.table(), holding.mode)
                    : locks.includes(key, holding.mode)) {
                return true;
            }
        }
        return false;
    }

    /** Ends a transaction's wait, releases all its locks, and forgets it. */
    public void releaseAll(T transaction) {
        Owner owner = owners.remove(transaction);
        if (owner != null) {
            stopWaiting(owner);
            size -= owner.granted.size();
            owner.holdings.forEach(holding -> holding.space.remove(holding));
            owner.holdings.forEach(holding -> serve(holding.space, holding.ids::contains));
        }
    }

    /** Assumes that an idle transaction waits for the nested ones that wait for it, directly or behind others. */
    public void giveWayToNested(T idle, Predicate<T> isNested) {
        Owner outer = owners.get(idle);
        if (outer == null) {
            return;
        }
        for (Request request : List.copyOf(waiting)) {
            List<Request> path = new ArrayList<>();
            if (isNested.test(request.owner.transaction)
                    && request.owner.waiting == request
                    && findPath(request, outer, new HashSet<>(), path)) {
                request.owner.outer.add(outer);
                if (path.size() > 1 && request.owner.outer.add(path.get(1).owner)) {
                    passes++; // that one waits for the outer one
                }
                request.passesWaiters = true;
                serve(request.space, id -> id == request.id);
            }
        }
    }

    /** Returns how often a soft lock was passed in order to avoid a deadlock, other than between a nested and its outer transaction. */
    public long passes() {
        return passes;
    }

    public int waiterCount() {
        return waiting.size();
    }

    /** Whether anybody waits for a lock that a transaction holds. */
    public boolean blocksOthers(T transaction) {

        Owner owner = owners.get(transaction);
        if (owner != null) {
            for (Holding held : owner.holdings) {
                for (Request request : held.space.waiters) {
                    if (isBlockedBy(request, held)) {
                        return true;
                    }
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
                .map(claim -> claim.owner.transaction)
                .distinct()
                .toList();
        return new Wait<>(request.owner.transaction, request.space.key.withId(request.id), request.mode, blockers);
    }
}
