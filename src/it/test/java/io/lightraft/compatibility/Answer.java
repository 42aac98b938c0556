package io.lightraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.HttpSql;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node's answer to a whole input. */
record Answer(String text, List<String> errors) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern RED = Pattern.compile("\u001B\\[31m(.*?)\u001B\\[0m");

    /**
     * Sends the input as {@code nc -N 127.0.0.1 PORT < FILE} does: writes all of it, shuts down the output, and reads
     * to the end.
     */
    static Answer piped(int port, byte[] input) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            OutputStream out = socket.getOutputStream();
            CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> {
                try {
                    out.write(input);
                    socket.shutdownOutput();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            String text = new String(socket.getInputStream().readAllBytes(), UTF_8);
            sent.join();
            return new Answer(
                    text, RED.matcher(text).results().map(red -> red.group(1)).toList());
        }
    }

    /** Posts the input over HTTP: a script as one string, a request body as it is. */
    static Answer posted(HttpSql node, Case input) throws IOException {
        String body = input.isScript() ? JSON.writeValueAsString(List.of(input.sent())) : input.sent();
        HttpSql.Reply reply = node.post("/db/execute?timeout=50s" + (input.isAtomic() ? "&transaction" : ""), body);
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        List<String> errors = new ArrayList<>();
        for (JsonNode result : reply.json().get("results")) {
            if (result.has("error")) {
                errors.add(result.get("error").asString());
            }
        }
        return new Answer(reply.text(), errors);
    }

    /** Asserts that the answer has the errors that the case expects, in order, and no others. */
    void check(Case input) {
        List<String> due = input.errors();
        assertThat(errors).as("errors; %s", text).hasSameSizeAs(due);
        for (int i = 0; i < due.size(); i++) {
            assertThat(errors.get(i)).contains(due.get(i));
        }
        input.answers().forEach(part -> assertThat(text).contains(part));
        input.neverAnswered().forEach(part -> assertThat(text).doesNotContain(part));
    }
}
