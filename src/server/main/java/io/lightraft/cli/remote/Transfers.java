package io.lightraft.cli.remote;

import io.lightraft.common.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;
import okhttp3.Call;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Requests to one node whose bodies are streams, such as files and the change feed. The driver's client has none. */
public final class Transfers {

    private final String scheme;
    private final HostPort address;
    private final @Nullable String authorization;
    private final OkHttpClient client;

    Transfers(String scheme, HostPort address, @Nullable String authorization, OkHttpClient client) {
        this.scheme = scheme;
        this.address = address;
        this.authorization = authorization;
        this.client = client;
    }

    /** Returns a client for the same node with other settings, such as timeouts. */
    public Transfers with(UnaryOperator<OkHttpClient.Builder> settings) {
        return new Transfers(
                scheme,
                address,
                authorization,
                settings.apply(client.newBuilder()).build());
    }

    /** Prepares a POST with this body, or a GET if it is null. The path includes its query string. */
    public Call call(String path, @Nullable RequestBody body) {
        Request.Builder request = new Request.Builder().url(scheme + "://" + address + path);
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return client.newCall((body == null ? request : request.post(body)).build());
    }

    public Response send(String path, @Nullable RequestBody body) throws IOException {
        return call(path, body).execute();
    }

    /** Returns the body of a successful response. Otherwise throws the node's error message. */
    public static InputStream body(Response response) throws IOException {
        if (response.code() != 200) {
            throw NodeClient.errorResponse(response.code(), response.body().bytes());
        }
        return response.body().byteStream();
    }
}
