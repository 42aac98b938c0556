package io.lightraft.backup.restore;

/** Receives frequent updates on the progress of a restore. */
public interface RestoreProgress {

    RestoreProgress NONE = (what, done, of) -> {};

    /** A copy is being read; counted in bytes. */
    String COPY = "copy";

    /** The log is being applied; counted in entries. */
    String LOG = "log";

    /** Files are being checked; counted one by one. */
    String FILES = "files";

    /**
     * Reports progress.
     *
     * @param what the current phase: {@link #COPY}, {@link #LOG} or {@link #FILES}
     * @param of the total for this phase
     */
    void at(String what, long done, long of);
}
