package io.lightraft.cli.changes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Where the command puts the changes. */
interface Sink {

    /** What became of changes that were offered. */
    sealed interface Outcome {}

    record Accepted() implements Outcome {}

    /** Nobody will ever take changes again, as when a pipe is closed. */
    record Closed() implements Outcome {}

    /** Fewer changes at a time may be accepted. */
    record TooLarge(String message) implements Outcome {}

    /** The same changes should be offered again, but not before the pause. */
    record Failed(String message, Duration pause) implements Outcome {}

    /**
     * Offers changes, each a JSON object.
     *
     * @param series tells apart equal changes that are not repetitions, such as the rows of two snapshots
     * @throws IOException if the command must end
     */
    Outcome offer(String series, List<String> changes) throws IOException;
}
