package io.lightraft.sql.command;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Appends an encoded command of any length to the log: as one entry, or as parts followed by an entry that assembles
 * them. So no send window, cache or small node ever has to handle a huge entry.
 */
public final class LongCommand {

    private static final int MAX_PARTS_IN_FLIGHT = 4;
    private static final long POLL_MILLIS = 100;

    private LongCommand() {}

    /** The log, to which entries are appended in order. */
    public interface Log<R> {

        /**
         * Appends one entry.
         *
         * @param last whether this is the entry that runs the command
         */
        CompletableFuture<R> append(byte[] command, boolean last);

        /** Whether the log accepts no more entries, so that there is no point in waiting for pending ones. */
        default boolean isOver() {
            return false;
        }
    }

    /** Appends a command that is in memory. Reading a short one as a stream would cost 16 KB of buffers. */
    public static <R> CompletableFuture<R> append(byte[] command, Log<R> log, Deadline deadline) {
        return command.length <= Command.PART_BYTES
                ? log.append(command, true)
                : append(new ByteArrayInputStream(command), log, deadline);
    }

    /**
     * Appends a command. Blocks while its parts are on their way, but doesn't wait for the result.
     *
     * @throws ReplicaException if a part did not get through; nothing was done
     */
    public static <R> CompletableFuture<R> append(InputStream command, Log<R> log, Deadline deadline) {
        byte[] part = next(command);
        byte[] following = next(command);
        if (following.length == 0) {
            return log.append(part, true);
        }
        UUID id = UUID.randomUUID();
        Deque<CompletableFuture<R>> underWay = new ArrayDeque<>();
        int count = 0;
        try {
            while (part.length > 0) {
                underWay.add(log.append(CommandCodec.encode(new Command.Part(id, count++, part)), false));
                if (underWay.size() == MAX_PARTS_IN_FLIGHT) {
                    await(underWay.remove(), log, deadline);
                }
                part = following;
                following = next(command);
            }
            underWay.forEach(last -> await(last, log, deadline));
        } catch (RuntimeException e) {
            // Nobody waits for this entry.
            log.append(CommandCodec.encode(Command.Assembled.dropping(id)), false);
            throw e;
        }
        return log.append(CommandCodec.encode(new Command.Assembled(id, count)), true);
    }

    private static byte[] next(InputStream command) {
        try {
            return command.readNBytes(Command.PART_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(CompletableFuture<?> part, Log<?> log, Deadline deadline) {
        for (boolean wait = true; wait && !deadline.hasPassed(); ) {
            if (log.isOver()) {
                throw new ReplicaException.NoLeader("the leader changed. Nothing was done; try again.");
            }
            wait = !isAnswered(part);
        }
        try {
            deadline.await(
                    part,
                    () -> new ReplicaException.Busy(
                            "timed out while sending a large write. Nothing was done; retry with a"
                                    + " longer timeout."),
                    () -> new ReplicaException.Stopped("this node is shutting down. Nothing was done."));
        } catch (ReplicaException.OutcomeUnknown e) {
            throw new ReplicaException.Busy(
                    "part of a large write may not have reached the leader. Nothing was done; try again.");
        }
    }

    /** Waits briefly and returns whether the part is done. Also true after an interrupt, whose flag stays set. */
    private static boolean isAnswered(CompletableFuture<?> part) {
        try {
            part.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
