package io.lightraft.cli.remote;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

/**
 * A connection to one node for requests whose bodies are streams, such as files and the change feed. It takes one
 * request at a time. If one fails with a ConnectException or an SSLHandshakeException, nothing was sent.
 */
public final class Transfers implements Closeable {

    public static final long UNKNOWN_LENGTH = -1;

    private final SingleNodeStream node;
    private final Supplier<Call> calls;

    /** @param calls makes the call for each request, through which another thread can cancel it */
    public Transfers(SingleNodeStream node, Supplier<Call> calls) {
        this.node = node;
        this.calls = calls;
    }

    /** Sends a GET. The path includes its query string. */
    public NodeResponse download(String path) throws IOException {
        return node.download(path, connect());
    }

    /**
     * Sends a POST.
     *
     * @param length the length of the content, or {@link #UNKNOWN_LENGTH}
     */
    public NodeResponse upload(String path, InputStream content, long length) throws IOException {
        return node.upload(path, content, length, connect());
    }

    public NodeResponse upload(String path, byte[] content) throws IOException {
        return upload(path, new ByteArrayInputStream(content), content.length);
    }

    private Call connect() throws IOException {
        Call call = calls.get();
        try {
            node.connect(false, call);
        } catch (NodeException e) {
            throw NodeClient.explain(e);
        }
        return call;
    }

    /** Returns the body of a successful response. Otherwise throws the node's error message. */
    public static InputStream body(NodeResponse response) throws IOException {
        requireSuccess(response);
        return response.body();
    }

    /** Throws the node's error message unless the response is a success. */
    public static void requireSuccess(NodeResponse response) throws IOException {
        if (!response.isOk()) {
            throw NodeClient.errorResponse(response.status(), response.body().readAllBytes());
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
