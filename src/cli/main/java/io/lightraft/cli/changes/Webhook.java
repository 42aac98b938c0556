package io.lightraft.cli.changes;

import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_GONE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.HttpClients;
import io.lightraft.sql.command.Sha256;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import okhttp3.Credentials;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Posts changes as a JSON array, with the headers and the rules for statuses of Standard Webhooks. Messages never show
 * the URL's path or a header's value, which may be secrets.
 */
final class Webhook implements Sink {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);
    private static final int ID_DIGITS = 32;

    private final OkHttpClient client =
            HttpClients.builder(TIMEOUT).callTimeout(TIMEOUT).build();
    private final HttpUrl url;
    private final Headers headers;
    private final @Nullable WebhookSigner signer;
    private final boolean retriesAll;

    Webhook(String address, List<String> headerLines, @Nullable WebhookSigner signer, boolean retriesAll)
            throws IOException {
        this.retriesAll = retriesAll;
        this.signer = signer;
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
    public Outcome offer(String series, List<String> changes) throws Refusal {
        Response response;
        try {
            response = client.newCall(request(series, "[" + String.join(",", changes) + "]"))
                    .execute();
            response.close();
        } catch (IOException e) {
            return new Failed(this + " did not answer: " + e.getMessage(), Duration.ZERO);
        }
        if (response.isSuccessful()) {
            return new Accepted();
        }
        String message = this + " returned HTTP " + response.code();
        Failed failed = new Failed(message, retryAfter(response.headers(), Instant.now()));
        if (retriesAll) {
            return failed;
        }
        return switch (response.code()) {
            case HTTP_GONE ->
                throw new Refusal(message + ", so it wants no more changes. Start again to continue where it stopped");
            case HTTP_ENTITY_TOO_LARGE -> new TooLarge(message);
            default -> failed;
        };
    }

    /** A repeated message has the same id, also after a restart, but the time of the new attempt. */
    private Request request(String series, String json) {
        String id = "msg_" + Sha256.hex(series + "\n" + json).substring(0, ID_DIGITS);
        long now = Instant.now().getEpochSecond();
        byte[] body = json.getBytes(UTF_8);
        Request.Builder request = new Request.Builder()
                .url(url)
                .headers(headers)
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(now))
                .post(RequestBody.create(body, MediaType.get("application/json")));
        if (signer != null) {
            request.header("webhook-signature", signer.sign(id, now, body));
        }
        return request.build();
    }

    /** Reads {@code Retry-After}, which is a number of seconds or a date. Returns zero if it is missing or invalid. */
    static Duration retryAfter(Headers headers, Instant now) {
        String value = Objects.requireNonNullElse(headers.get("Retry-After"), "");
        Instant date = headers.getInstant("Retry-After");
        long seconds = 0;
        if (value.matches("[0-9]{1,18}")) {
            seconds = Long.parseLong(value);
        } else if (date != null) {
            seconds = date.getEpochSecond() - now.getEpochSecond();
        }
        return Duration.ofSeconds(Math.max(0, Math.min(seconds, LONGEST_PAUSE.toSeconds())));
    }

    @Override
    public String toString() {
        return "the webhook at " + url.host() + ":" + url.port();
    }
}
