package io.lightraft.sql.watchdog;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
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

    static final long UNKNOWN = -1;

    static final NativeMemory OF_PROCESS = new NativeMemory();

    private static final Logger log = LoggerFactory.getLogger(NativeMemory.class);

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

    /** Returns the resident size, or {@link #UNKNOWN} except on Linux. */
    static long bytes() {
        try (InputStream status = new FileInputStream("/proc/self/status")) {
            Matcher resident = RESIDENT.matcher(new String(status.readAllBytes(), StandardCharsets.ISO_8859_1));
            if (!resident.find()) {
                return UNKNOWN;
            }
            long residentBytes = Long.parseLong(resident.group(1)) << 10;
            return Math.max(0, residentBytes - Runtime.getRuntime().totalMemory());
        } catch (IOException e) {
            return UNKNOWN;
        }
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
