package io.lightraft.sql.watchdog;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of this process beyond Java's heap, which is where SQLite's is. The driver's SQLite doesn't count its
 * allocations, and its own limit would fail the apply worker too, so the whole process is measured. Thread-safe.
 */
final class NativeMemory {

    static final long UNKNOWN = Long.MIN_VALUE;

    static final NativeMemory OF_PROCESS = new NativeMemory();

    private static final Logger log = LoggerFactory.getLogger(NativeMemory.class);

    private static final List<MemoryPoolMXBean> HEAP_POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .toList();
    private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    /** Less than this above the lowest size is not worth returning to the system. */
    private static final long MIN_EXCESS_BYTES = 96L << 20;

    /** Growth by this much is checked at once. Otherwise memory that was in use may have been freed since. */
    private static final long STEP_BYTES = 32L << 20;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long lowestBytes = Long.MAX_VALUE;
    private long trimmedBytes;
    private long trimmedNanos = System.nanoTime();
    private boolean canTrim = true;

    private NativeMemory() {}

    /** Estimates the resident size, of which only the changes count. {@link #UNKNOWN} except on Linux. */
    static long bytes() {
        try (InputStream status = new FileInputStream("/proc/self/status")) {
            Matcher resident = RESIDENT.matcher(new String(status.readAllBytes(), StandardCharsets.ISO_8859_1));
            if (!resident.find()) {
                return UNKNOWN;
            }
            long residentBytes = Long.parseLong(resident.group(1)) << 10;
            return residentBytes - residentHeapBytes();
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    /** A page of the heap is resident once it was used. With -Xms that is far less than the heap's size. */
    private static long residentHeapBytes() {
        long used = HEAP_POOLS.stream()
                .mapToLong(pool -> pool.getPeakUsage().getUsed())
                .sum();
        return Math.min(used, Runtime.getRuntime().totalMemory());
    }

    /** Calls {@link #trim} if the process has grown enough for that to matter. */
    synchronized void trimIfGrown() {
        long bytes = bytes();
        if (bytes == UNKNOWN) {
            return;
        }
        lowestBytes = Math.min(lowestBytes, bytes);
        boolean isDue = bytes - trimmedBytes > STEP_BYTES || System.nanoTime() - trimmedNanos > RETRY_NANOS;
        if (isDue && bytes - lowestBytes > MIN_EXCESS_BYTES) {
            trim();
        }
    }

    /**
     * Returns freed memory to the system. Otherwise glibc keeps it, and only for the threads of the same arena, so each
     * thread's largest statement would add to the size of the process.
     */
    synchronized void trim() {
        if (!canTrim) {
            return;
        }
        try {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(commands, "systemTrimNativeHeap", new Object[0], new String[0]);
        } catch (JMException e) {
            canTrim = false;
            log.debug("This Java runtime can't return freed native memory to the system", e);
        }
        trimmedBytes = bytes();
        trimmedNanos = System.nanoTime();
    }
}
