package io.lightraft.jdbc.transaction;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Finds out whose monitor or {@link ReentrantLock} a thread is waiting for. */
final class JavaLocks {

    private static final boolean HAS_MANAGEMENT =
            ModuleLayer.boot().findModule("java.management").isPresent();

    private JavaLocks() {}

    /**
     * Whether the thread waits for a lock that one of the others owns, directly or through further threads. The JVM
     * doesn't report owners for virtual threads; then waiting for any lock counts.
     */
    static boolean isBlockedByAny(Thread thread, List<Thread> others) {
        Object blocker = LockSupport.getBlocker(thread);
        boolean blocked = thread.getState() == Thread.State.BLOCKED
                || blocker != null && blocker.getClass().getName().startsWith("java.util.concurrent.locks.Reentrant");
        if (!blocked || !HAS_MANAGEMENT) {
            return blocked;
        }
        Set<Long> chain = new HashSet<>();
        for (long id = thread.threadId(); id > 0 && chain.add(id); ) {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(id);
            if (info == null) {
                return true;
            }
            id = info.getLockOwnerId();
        }
        return others.stream().anyMatch(other -> chain.contains(other.threadId()));
    }
}
