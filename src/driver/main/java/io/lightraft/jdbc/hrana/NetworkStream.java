package io.lightraft.jdbc.hrana;

import java.io.IOException;

/** A stream over sockets, as its {@link Encoding} sees it. */
abstract sealed class NetworkStream implements HranaStream permits RemoteStream, SingleNodeStream {

    final ClusterAddress cluster;
    final StreamState state = new StreamState();

    NetworkStream(ClusterAddress cluster) {
        this.cluster = cluster;
    }

    /** Returns the parameters of a URL that say how fresh reads must be, or "" for the node's default. */
    abstract String readParameters();

    /** Closes the socket after a failure, and returns the exception to throw. */
    abstract IOException failure(IOException e, Call call);

    @Override
    public final boolean isNew() {
        return state.baton == null;
    }
}
