package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.HttpClients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import okhttp3.Credentials;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Posts changes as a JSON array. Messages never show the URL's path or a header's value, which may be secrets. */
final class Webhook implements Follower.Sink {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final OkHttpClient client =
            HttpClients.builder(TIMEOUT).callTimeout(TIMEOUT).build();
    private final HttpUrl url;
    private final Headers headers;

    Webhook(String address, List<String> headerLines) throws IOException {
        HttpUrl parsed = HttpUrl.parse(address);
        if (parsed == null) {
            throw new IOException("invalid URL for --post. It must begin with http:// or https://");
        }
        url = parsed;
        Headers.Builder all = new Headers.Builder();
        if (!url.username().isEmpty() || !url.password().isEmpty()) {
            all.add("Authorization", Credentials.basic(url.username(), url.password(), UTF_8));
        }
        try {
            headerLines.forEach(all::add);
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid --header. Write it as 'NAME: VALUE', in ASCII");
        }
        headers = all.build();
    }

    @Override
    public boolean accept(List<String> changes) throws IOException {
        byte[] json = ("[" + String.join(",", changes) + "]").getBytes(UTF_8);
        Request request = new Request.Builder()
                .url(url)
                .headers(headers)
                .post(RequestBody.create(json, MediaType.get("application/json")))
                .build();
        int status;
        try (Response response = client.newCall(request).execute()) {
            status = response.code();
        } catch (IOException e) {
            throw new IOException(this + " did not answer: " + e.getMessage(), e);
        }
        if (status / 100 != 2) {
            throw new IOException(this + " returned HTTP " + status);
        }
        return true;
    }

    @Override
    public String toString() {
        return "the webhook at " + url.host() + ":" + url.port();
    }
}
