package io.lightraft.cli.remote;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running node that a command calls over its http port.
 *
 * @param authorization the value of that header, or null for no login
 */
record RemoteNode(URI address, @Nullable String authorization, HttpClient client) {

    /**
     * Starts a request, with the login if there is one.
     *
     * @param path the path, including its query string
     */
    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve(path));
        return authorization == null ? request : request.header("Authorization", authorization);
    }

    /**
     * Sends a request and checks the status of the response.
     *
     * @throws IOException if there is no response, or with the node's error message if the request failed
     */
    HttpResponse<InputStream> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return checked(exchange(request));
    }

    /**
     * Sends a request and returns the response, whatever its status.
     *
     * @throws IOException if there is no response
     */
    HttpResponse<InputStream> exchange(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofInputStream());
    }

    /**
     * Returns the response if its status is 200.
     *
     * @throws IOException otherwise, with the node's error message
     */
    static HttpResponse<InputStream> checked(HttpResponse<InputStream> answer) throws IOException {
        if (answer.statusCode() != 200) {
            String body = new String(answer.body().readAllBytes(), StandardCharsets.UTF_8).strip();
            throw new IOException(
                    body.startsWith("{")
                            ? new JsonMapper().readTree(body).path("error").asString(body)
                            : body);
        }
        return answer;
    }
}
