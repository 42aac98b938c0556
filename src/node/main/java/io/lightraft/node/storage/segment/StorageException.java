package io.lightraft.node.storage.segment;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.jspecify.annotations.Nullable;

/** The log can't be used. The message is one clear sentence for the operator, and names the file or directory. */
public abstract sealed class StorageException extends RuntimeException {

    private StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Another process, or another log in this one, holds the lock of the data directory. */
    public static final class InUse extends StorageException {
        public InUse(String message) {
            super(message, null);
        }
    }

    /** The data directory belongs to another cluster or another node. */
    public static final class Foreign extends StorageException {
        public Foreign(String message) {
            super(message, null);
        }
    }

    /** A newer release has written the data, in a format that this one can't read. */
    public static final class UnknownFormat extends StorageException {
        UnknownFormat(String message) {
            super(message, null);
        }
    }

    /** What is on disk is not what was written. The node must not start or go on. */
    public static final class Damaged extends StorageException {
        private Damaged(String message) {
            super(message, null);
        }

        public static Damaged at(String file, long offset, String what) {
            return new Damaged(file + " is damaged at offset " + offset + ": " + what);
        }

        public static Damaged missing(String file, String why) {
            return new Damaged(file + " is missing: " + why);
        }
    }

    /**
     * Reading or writing failed (disk full, I/O error). Nothing is retried: what a failed fsync has left on disk is
     * unknown, so the node stops, and the next start finds out.
     */
    public static final class Failed extends StorageException {
        public Failed(String message, @Nullable Throwable cause) {
            super(message, cause);
        }

        /**
         * Creates a failure whose message is {@code what} plus the cause's message, with advice if the disk is full.
         */
        public static Failed of(String what, Throwable cause) {
            String reason = reasonOf(cause);
            String remedy = DiskFullException.meansFull(reason) ? "; free some disk space and restart the node" : "";
            return new Failed(what + ": " + reason + remedy, cause);
        }

        private static String reasonOf(Throwable cause) {
            // The JDK's message is just the path when the exception's type is all that it knows.
            if (cause instanceof AccessDeniedException) {
                return "permission denied";
            }
            if (cause instanceof FileSystemException e && e.getReason() == null) {
                return e.toString();
            }
            return cause.getMessage() == null ? cause.toString() : cause.getMessage();
        }
    }
}
