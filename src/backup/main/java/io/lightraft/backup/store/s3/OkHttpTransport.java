package io.lightraft.backup.store.s3;

import io.lightraft.common.HttpClients;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import okhttp3.Call;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import okio.Okio;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Lets the SDK send its requests with OkHttp, which every node has. Applications may exclude the SDK's own clients,
 * and those have no write timeout, so a store that stops reading would block them for ever.
 */
final class OkHttpTransport implements SdkHttpClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final OkHttpClient http;

    /**
     * @param silence how long the store may neither read nor write
     */
    OkHttpTransport(Duration silence) {
        http = StoreTls.install(HttpClients.builder(CONNECT_TIMEOUT)
                .readTimeout(silence)
                .writeTimeout(silence)
                .build());
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest execution) {
        SdkHttpRequest sdk = execution.httpRequest();
        Request.Builder request = new Request.Builder().url(sdk.getUri().toString());
        sdk.forEachHeader((name, values) -> values.forEach(value -> request.addHeader(name, value)));
        request.removeHeader("Expect"); // costs a round trip, and some proxies never answer it
        request.method(sdk.method().name(), body(execution));
        Call call = http.newCall(request.build());
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                Response response = call.execute();
                return HttpExecuteResponse.builder()
                        .response(SdkHttpResponse.builder()
                                .statusCode(response.code())
                                .statusText(response.message())
                                .headers(response.headers().toMultimap())
                                .build())
                        .responseBody(
                                AbortableInputStream.create(response.body().byteStream(), () -> {
                                    call.cancel();
                                    closeCancelled(response);
                                }))
                        .build();
            }

            @Override
            public void abort() {
                call.cancel();
            }
        };
    }

    private static void closeCancelled(Response response) {
        try {
            response.close();
        } catch (IllegalStateException e) {
            // Another thread is still reading. Its read fails now, which releases the connection.
        }
    }

    private static @Nullable RequestBody body(HttpExecuteRequest execution) {
        SdkHttpRequest sdk = execution.httpRequest();
        if (!List.of("PUT", "POST").contains(sdk.method().name())) {
            return null;
        }
        ContentStreamProvider content = execution.contentStreamProvider().orElse(InputStream::nullInputStream);
        long length =
                sdk.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
        return new RequestBody() {
            @Override
            public @Nullable MediaType contentType() {
                return null; // it is among the signed headers
            }

            @Override
            public long contentLength() {
                return length;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                try (InputStream in = content.newStream()) {
                    sink.writeAll(Okio.source(in));
                }
            }
        };
    }

    /** Cancels the requests in progress. Later ones still work, so that an upload can be aborted. */
    @Override
    public void close() {
        http.dispatcher().cancelAll();
        http.connectionPool().evictAll();
    }
}
