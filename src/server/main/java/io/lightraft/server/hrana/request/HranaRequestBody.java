package io.lightraft.server.hrana.request;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to a Hrana stream.
 *
 * @param baton the stream's baton; null for a new stream
 * @param requests the requests of a pipeline
 * @param batch the batch of a cursor, or of Hrana 1
 * @param stmt the statement of Hrana 1
 * @param statements the statements of a transaction in libSQL's simple form
 */
public record HranaRequestBody(
        @Nullable String baton,
        List<StreamRequest> requests,
        Batch batch,
        @Nullable Stmt stmt,
        List<SimpleStatement> statements) {

    /**
     * Replaces missing parts with empty ones.
     *
     * @throws IllegalArgumentException if a request comes after a {@code close}
     */
    public HranaRequestBody {
        requests = List.copyOf(requireNonNullElse(requests, List.of()));
        batch = requireNonNullElse(batch, new Batch(List.of()));
        statements = List.copyOf(requireNonNullElse(statements, List.of()));
        int close = requests.indexOf(new StreamRequest.Close());
        if (close >= 0 && close < requests.size() - 1) {
            throw new IllegalArgumentException("a close request must be the last one in its pipeline");
        }
    }

    /** Whether the client considers the stream closed after this request; see {@link #closesStatement}. */
    public boolean closes() {
        return requests.contains(new StreamRequest.Close());
    }

    /**
     * Whether the {@code close} is only meant to end one statement. Rust clients send it after each statement that was
     * prepared outside a transaction, even if it runs in one. They ask in the same request whether a transaction is
     * open, and then go on with it.
     */
    public boolean closesStatement() {
        return requests.size() == 3
                && requests.get(0) instanceof StreamRequest.RunBatch
                && requests.get(1) instanceof StreamRequest.GetAutocommit
                && closes();
    }
}
