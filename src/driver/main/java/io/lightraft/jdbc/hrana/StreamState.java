package io.lightraft.jdbc.hrana;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What the answers so far have said about a stream's session. It outlasts a socket. */
final class StreamState {

    /**
     * The baton of a session that ends with its socket. No node knows it, so a transaction whose socket is gone gets
     * the answer for an expired stream, and never continues on a new session.
     */
    static final String TIED_TO_SOCKET = "socket";

    /** What continues the session on any socket; null while the stream is new. */
    @Nullable
    String baton;

    /** The baton that the stream began with. It is a portable one, which begins a session each time. */
    private @Nullable String firstBaton;

    /** The baton for a move to the leader. Valid only until the next request changes the session. */
    @Nullable
    String portableBaton;

    /** Whether the last answer said that the open transaction has only read. */
    boolean mayDeferCommit;

    /** Whether the next request has to end the session's transaction first. */
    boolean hasDeferredCommit;

    /** Continues with another session, or with a new one if the baton is null. */
    void restart(@Nullable String newBaton) {
        baton = newBaton;
        firstBaton = newBaton;
        portableBaton = null;
        mayDeferCommit = false;
        hasDeferredCommit = false;
    }

    /**
     * Returns the exception for a request that failed. If it was sent, the session ends too: nobody knows what became
     * of it.
     */
    IOException afterFailure(IOException e, Call call) {
        IOException failure = e instanceof RefusedException ? e : call.failure(e);
        boolean notSent =
                failure instanceof NodeException unanswered && unanswered.reason() == NodeException.Reason.NOT_SENT;
        if (!notSent) {
            restart(null);
        }
        return failure;
    }

    /** Whether the baton works only once, so that a request with it runs at most once however often it is sent. */
    boolean hasSingleUseBaton() {
        return baton != null && !baton.equals(TIED_TO_SOCKET) && !baton.equals(firstBaton);
    }

    /** Returns whether the request that is being written carries a deferred COMMIT. */
    boolean takeDeferredCommit() {
        boolean had = hasDeferredCommit;
        hasDeferredCommit = false;
        return had;
    }
}
