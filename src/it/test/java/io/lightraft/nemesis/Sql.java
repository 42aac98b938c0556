package io.lightraft.nemesis;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's access to the database. Whatever happens, it reports what is known about the outcome. */
interface Sql extends AutoCloseable {

    enum Fate {
        /** The statement was done and answered. */
        DONE,
        /**
         * The statement itself failed, in the same way on every node. A transaction that contained it changed nothing.
         */
        FAILED,
        /** The statement was not done, and never will be. */
        REFUSED,
        /** The outcome is unknown. */
        UNKNOWN
    }

    /**
     * The answer to a read or a write.
     *
     * @param affected the rows affected by each statement of a write
     * @param rows the rows of a read
     * @param text the raw answer, for messages
     */
    record Reply(Fate fate, List<Long> affected, List<List<String>> rows, String text) {

        static Reply without(Fate fate, String text) {
            return new Reply(fate, List.of(), List.of(), text);
        }

        /** Returns how many rows a successful write of one statement changed. */
        long changed() {
            if (affected.size() != 1) {
                throw new IllegalStateException("an answer to one statement was expected: " + text);
            }
            return affected.get(0);
        }
    }

    /** Runs a write. Several statements run as one transaction. */
    Reply write(String... statements);

    /** Runs a linearizable read. */
    Reply read(String query);

    /** Whether this client can run several statements as one transaction. */
    boolean transactions();

    /** Returns an interactive transaction, or null if this client has none. */
    default @Nullable Transaction transaction() {
        return null;
    }

    @Override
    void close();
}
