package io.lightraft.common;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps clients from taking the process's last file descriptors, as the log and the database must always be able to open
 * a file. It goes by what is really open, so nobody has to report a close. Thread-safe.
 */
public final class OpenFiles {

    private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d+)");

    /** For the log, the readers, snapshots, calls to other nodes, and the first few connections of each port. */
    static final int RESERVE = 128;

    /** Counting takes long if there are many, so a count serves for this long. */
    static final long COUNT_LIFETIME_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A full process would otherwise count with every request. */
    static final long REFUSAL_LIFETIME_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    public static final OpenFiles OF_PROCESS = ofProcess();

    private final LongSupplier free;
    private final LongSupplier nanoTime;

    /** How many may be taken before they are counted again. */
    private long allowance;

    private long countedNanos;

    /** @param free counts the descriptors that the process may still open */
    OpenFiles(LongSupplier free, LongSupplier nanoTime) {
        this.free = free;
        this.nanoTime = nanoTime;
    }

    private static OpenFiles ofProcess() {
        long limit = limit();
        return new OpenFiles(() -> limit == Long.MAX_VALUE ? limit : freeOf(limit), System::nanoTime);
    }

    /** Whether a client may have that many more descriptors. */
    public synchronized boolean tryTake(int descriptors) {
        long now = nanoTime.getAsLong();
        if (descriptors <= allowance && now - countedNanos < COUNT_LIFETIME_NANOS) {
            allowance -= descriptors;
            return true;
        }
        if (allowance < 0 && now - countedNanos < REFUSAL_LIFETIME_NANOS) {
            return false;
        }
        long spare = free.getAsLong() - RESERVE - descriptors;
        allowance = Math.floorDiv(spare, 2); // others open files too, such as the application around an embedded node
        countedNanos = now;
        return spare >= 0;
    }

    private static long freeOf(long limit) {
        String[] open = new File("/proc/self/fd").list();
        return open == null ? 0 : limit - open.length; // the listing itself needs one
    }

    /** Returns how many files this process may open, where the system tells. */
    private static long limit() {
        try {
            Matcher limit = LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            boolean canCount = Files.isReadable(Path.of("/proc/self/fd"));
            return canCount && limit.find() ? Long.parseLong(limit.group(1)) : Long.MAX_VALUE;
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }
}
