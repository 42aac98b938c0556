package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A node in this process. It gets the same messages as over HTTP, but as objects. It runs them on its own threads,
 * because SQLite may need a larger stack than the program's thread has, and would pin a virtual thread. Thread-safe.
 */
public interface LocalNode {

    /** The reason that is given for whatever fails because the node is stopped. */
    String NOT_RUNNING = "the embedded Lightraft node is not running";

    /**
     * Waits until the node is ready. Costs next to nothing if it already is.
     *
     * @param anew whether to check afresh, because the node failed after it last reported ready
     * @return null if the node is ready, otherwise the reason why not. Returns before the deadline if waiting won't
     *     help.
     */
    @Nullable
    String awaitReady(boolean anew, Deadline deadline);

    /**
     * Whether the program is changing its schema right now. Migration tools begin by reading and never retry, so their
     * transactions must take the write lock when they begin.
     */
    boolean changesSchema();

    /** Opens a session, which takes one request at a time. Returns null if the node is not running. */
    @Nullable
    Session open();

    /** A session on the node, which Hrana calls a stream. */
    interface Session {

        /**
         * Starts running statements, and returns without waiting for them.
         *
         * @param level the read level: how fresh reads outside transactions must be
         * @param timeoutMillis after how long the node ends the statements, or 0 for the node's own limits
         * @param key the idempotency key by which the node recognizes a write that is sent again, or null
         */
        void run(List<Step> steps, String level, long timeoutMillis, @Nullable String key, Sink sink);

        /** Sends the columns of a statement to the sink, without running the statement. */
        void describe(String sql, String level, long timeoutMillis, Sink sink);

        /** Stores SQL under an id, for {@link Step#stored}. */
        void store(int id, String sql);

        /** Cancels the running request. May be called from any thread. */
        void cancel();

        /** Ends the session once the running request is done, and rolls back an open transaction. */
        CompletableFuture<Void> end();
    }

    /**
     * Receives an answer, on the node's thread. Each step gives either just {@link #failed}, or {@link #columns}, any
     * number of {@link #row} calls, and then {@link #done} or {@link #failed}.
     */
    interface Sink {

        void columns(int step, List<Column> columns) throws IOException;

        /** Receives a row. Blocks while the program reads more slowly than the node produces rows. */
        void row(@Nullable Object[] values) throws IOException;

        void done(long changedRows, @Nullable Long insertedRowid) throws IOException;

        void failed(int step, ServerError error) throws IOException;

        /**
         * Ends the answer.
         *
         * @param refusal why the whole request was refused, or null for a normal end
         */
        void end(@Nullable ServerError refusal);
    }
}
