package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hrana over HTTP, which every proxy passes on. The node identifies the stream by
 * a baton, and sends a new baton with each answer. Any other node can forward a request to that node.
 */
final class JsonEncoding implements Encoding {

    /** After a baton, this makes the node end the stream's transaction first. */
    private static final String AFTER_COMMIT = ".committed";

    private final NetworkStream stream;
    private final StreamState state;
    private final NodeSocket socket;

    /** The header that names a request for its heartbeats; empty if none are sent. */
    private final String nameHeader;

    JsonEncoding(NetworkStream stream, NodeSocket socket) {
        this.stream = stream;
        this.socket = socket;
        state = stream.state;
        nameHeader = stream instanceof RemoteStream ? "Lightraft-Request: " + socket.name + "\r\n" : "";
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        JsonWriter json = begin().raw(",\"batch\":{\"steps\":[");
        for (int i = 0; i < steps.size(); i++) {
            write(steps.get(i), i, json);
        }
        json.raw("]}}");
        InputStream body = post("/v3/cursor", key == null ? "" : "Idempotency-Key: " + key + "\r\n", json, call);
        InputStream input = whole ? new ByteArrayInputStream(body.readAllBytes()) : body;
        return new JsonReply(stream, socket, input, call);
    }

    private JsonWriter begin() {
        String baton = state.baton;
        boolean commits = state.takeDeferredCommit() && baton != null;
        return new JsonWriter().raw("{\"baton\":").string(commits ? baton + AFTER_COMMIT : baton);
    }

    private static void write(Step step, int index, JsonWriter json) {
        json.raw(index == 0 ? "{" : ",{");
        switch (step.when()) {
            case ALWAYS -> {}
            case AFTER_SUCCESS ->
                json.raw("\"condition\":{\"type\":\"ok\",\"step\":")
                        .number(index - 1)
                        .raw("},");
            case AFTER_FAILURE ->
                json.raw("\"condition\":{\"type\":\"not\",\"cond\":{\"type\":\"ok\",\"step\":")
                        .number(index - 1)
                        .raw("}},");
        }
        json.raw("\"stmt\":{\"sql\":").string(step.sql());
        List<@Nullable Object> values = step.values();
        if (!values.isEmpty()) {
            json.raw(",\"args\":[");
            for (int i = 0; i < values.size(); i++) {
                json.raw(i == 0 ? "" : ",").value(values.get(i));
            }
            json.raw("]");
        }
        json.raw("}}");
    }

    @Override
    public ReplyReader describe(String sql, Call call) throws IOException {
        JsonWriter request = beginPipeline()
                .raw("{\"type\":\"describe\",\"sql\":")
                .string(sql)
                .raw("}");
        List<?> results = pipeline(request, call);
        if (results.isEmpty() || !(results.get(0) instanceof Map<?, ?> answer)) {
            throw notLightraft();
        }
        List<Column> columns = new ArrayList<>();
        if (answer.get("response") instanceof Map<?, ?> response
                && response.get("result") instanceof Map<?, ?> result
                && result.get("cols") instanceof List<?> described) {
            described.forEach(column -> columns.add(Column.of((Map<?, ?>) column)));
        }
        Object error = answer.get("error");
        return RecordedReply.ofDescription(columns, error == null ? null : ServerError.of(error), stream, call);
    }

    @Override
    public void sendDeferredCommit(Call call) throws IOException {
        pipeline(beginPipeline(), call);
    }

    @Override
    public void end(Call call) throws IOException {
        pipeline(beginPipeline().raw("{\"type\":\"close\"}"), call);
    }

    private JsonWriter beginPipeline() {
        return begin().raw(",\"requests\":[");
    }

    private List<?> pipeline(JsonWriter begun, Call call) throws IOException {
        InputStream input = post("/v3/pipeline", "", begun.raw("]}"), call);
        Object body = new JsonReader(input).value();
        input.skip(Long.MAX_VALUE); // read the body to its end
        if (!(body instanceof Map<?, ?> fields)) {
            throw notLightraft();
        }
        state.baton = fields.get("baton") instanceof String baton ? baton : null;
        return fields.get("results") instanceof List<?> results ? results : List.of();
    }

    private static IOException notLightraft() {
        return new IOException("invalid response: the server is not a Lightraft node");
    }

    /** Returns the body of the answer, or throws the node's refusal. */
    private InputStream post(String path, String headers, JsonWriter json, Call call) throws IOException {
        NodeResponse answer =
                socket.post(path + options(call), nameHeader + headers, json.bytes(), call.answerDeadline());
        if (!answer.isOk()) {
            throw refusal(answer.status(), answer.text());
        }
        return answer.body();
    }

    /**
     * Returns the query string with the read level and the timeout, after which the node ends the statements by itself.
     */
    private String options(Call call) {
        String parameters = stream.readParameters();
        if (!call.deadline().isNone()) {
            String timeout = "timeout=" + Math.max(1, call.deadline().remainingMillis()) + "ms";
            parameters = parameters.isEmpty() ? timeout : parameters + "&" + timeout;
        }
        return parameters.isEmpty() ? "" : "?" + parameters;
    }

    @Override
    public boolean isNodeReady(Call call) throws IOException {
        return get("/readyz", call).isEmpty();
    }

    @Override
    public Optional<IOException> loginRefusal(Call call) throws IOException {
        Optional<IOException> refusal = get("/", call);
        if (refusal.isPresent() && refusal.get().getCause() instanceof GatewayException) {
            throw refusal.get(); // no node has seen the login
        }
        return refusal;
    }

    /** Sends a GET and returns the node's refusal, unless it answers OK. */
    private Optional<IOException> get(String path, Call call) throws IOException {
        NodeResponse answer = socket.get(path, call.answerDeadline());
        String text = answer.text();
        return answer.isOk() ? Optional.empty() : Optional.of(refusal(answer.status(), text));
    }

    /**
     * Turns an error response into an exception. A 5xx without an error code is not a refusal: it may come from a proxy
     * that lost contact with the node, and the node may have executed the whole request.
     */
    private IOException refusal(int status, String text) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED && stream.cluster.authorization() == null) {
            return new RefusedException(ServerError.NO_LOGIN);
        }
        Map<?, ?> fields = jsonFields(text);
        if (fields.get("code") instanceof String) {
            return new RefusedException(ServerError.of(fields));
        }
        if (status == HttpURLConnection.HTTP_UNAVAILABLE && fields.get("detail") instanceof String detail) {
            // A node that is stopping answers so. A proxy might too, so the refusal is only the presumed cause.
            return new NodeException(
                    Reason.BROKEN, detail, new RefusedException(new ServerError(detail, "HTTP_503", null)));
        }
        String message = "the node returned HTTP " + status + ": " + text;
        if (status == HttpURLConnection.HTTP_BAD_GATEWAY || status == HttpURLConnection.HTTP_UNAVAILABLE) {
            return new NodeException(Reason.BROKEN, message, new GatewayException(message));
        }
        return status >= HttpURLConnection.HTTP_INTERNAL_ERROR
                ? new NodeException(Reason.BROKEN, message, null)
                : new RefusedException(new ServerError(message, "HTTP_" + status, null));
    }

    /** Returns no fields unless the text is a JSON object. */
    private static Map<?, ?> jsonFields(String text) {
        try {
            return JsonReader.parse(text.getBytes(StandardCharsets.UTF_8)) instanceof Map<?, ?> map ? map : Map.of();
        } catch (IOException e) {
            return Map.of();
        }
    }
}
