package io.lightraft.cli.remote;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import io.lightraft.cli.command.ProgressLine;
import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.ServerError;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends the content of an import to a node, shows the progress, and reads the answer. */
final class ImportUpload {

    private ImportUpload() {}

    /** Sends a regular file, and returns the node's answer. */
    static JsonNode send(Transfers node, String url, Path file, PrintStream progress) throws IOException {
        long bytes = Files.size(file);
        return send(node, url, Files.newInputStream(file), bytes, progress);
    }

    /**
     * Sends a stream, closes it, and returns the node's answer.
     *
     * @param bytes the stream's length, or {@link Transfers#UNKNOWN_LENGTH}
     * @throws OutcomeUnknownException if the rows may or may not have been imported
     */
    static JsonNode send(Transfers node, String url, InputStream in, long bytes, PrintStream progress)
            throws IOException {
        TransferProgress content = new TransferProgress(in, bytes, progress);
        JsonNode answer;
        try (content;
                NodeResponse response = node.upload(url, content, bytes)) {
            answer = response.isOk() ? lastLine(response, progress) : refusal(response);
        } catch (JacksonException e) {
            throw OutcomeUnknownException.ofForeignResponse(e);
        } catch (IOException e) {
            if (!content.isComplete()) {
                throw e; // a node never imports an incomplete upload
            }
            throw new OutcomeUnknownException(
                    "outcome unknown: the connection was lost before the node responded. All rows were imported or"
                            + " none; check which before retrying.",
                    e);
        }
        if (answer.has("error")) {
            ServerError error = new ServerError(
                    answer.path("error").asString(), answer.path("code").asString(""), null);
            throw error.cause() == ErrorCause.OUTCOME_UNKNOWN
                    ? new OutcomeUnknownException(error.message(), null)
                    : new IOException(error.message());
        }
        if (!answer.has("tables")) {
            throw OutcomeUnknownException.ofForeignResponse(null);
        }
        return answer;
    }

    /** Gives an HTTP error the form of a failed import. Thrown, it would be taken for a lost connection. */
    private static JsonNode refusal(NodeResponse response) {
        return JsonMapper.shared().createObjectNode().put("error", reason(response));
    }

    private static @Nullable String reason(NodeResponse refusal) {
        if (refusal.status() == HTTP_NOT_FOUND) {
            return "there is no node at this URL. Check its path.";
        }
        try {
            byte[] body = refusal.body().readAllBytes();
            return NodeClient.errorResponse(refusal.status(), body).getMessage();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private static JsonNode readLine(InputStream lines) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = lines.read(); next != '\n'; next = lines.read()) {
            if (next < 0) {
                throw new EOFException("the response is incomplete");
            }
            line.write(next);
        }
        return JsonMapper.shared().readTree(line.toByteArray());
    }

    /** Shows the lines of progress, each over the one before, and returns the line after them. */
    private static JsonNode lastLine(NodeResponse response, PrintStream progress) throws IOException {
        InputStream lines = new BufferedInputStream(response.body());
        try (ProgressLine shown = new ProgressLine(progress)) {
            while (true) {
                JsonNode line = readLine(lines);
                if (!line.has("progress")) {
                    return line;
                }
                shown.show(line.path("progress").asString());
            }
        }
    }
}
