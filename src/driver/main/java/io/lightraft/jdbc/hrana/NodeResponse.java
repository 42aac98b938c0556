package io.lightraft.jdbc.hrana;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A node's HTTP response. Its socket is free for the next request once the body has been read to its end. */
public final class NodeResponse implements Closeable {

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.(?<minor>[01]) (?<status>[0-9]{3})");
    private static final int MAX_TEXT_BYTES = 10_000;

    private final int status;
    private final Map<String, String> headers;
    private final long length;
    private final ResponseBody body;

    private NodeResponse(int status, Map<String, String> headers, long length, ResponseBody body) {
        this.status = status;
        this.headers = headers;
        this.length = length;
        this.body = body;
    }

    /** Reads the status line and the headers. */
    static NodeResponse read(LineInput in, NodeSocket socket) throws IOException {
        Matcher statusLine = STATUS_LINE.matcher(in.line());
        if (!statusLine.lookingAt()) {
            throw new IOException(socket.node + " did not send an HTTP response. " + Advice.PORT);
        }
        int status = Integer.parseInt(statusLine.group("status"));
        boolean closesByDefault = statusLine.group("minor").equals("0");
        Map<String, String> headers = readHeaders(in);
        boolean chunked = "chunked".equalsIgnoreCase(headers.get("Transfer-Encoding"));
        String declared = chunked ? null : headers.get("Content-Length");
        long length = declared == null ? ResponseBody.UNKNOWN_LENGTH : ResponseBody.contentLength(declared);
        String connection = headers.get("Connection");
        boolean closesSocket = connection == null ? closesByDefault : connection.equalsIgnoreCase("close");
        return new NodeResponse(status, headers, length, new ResponseBody(in, socket, chunked, length, closesSocket));
    }

    private static Map<String, String> readHeaders(LineInput in) throws IOException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = in.line(); !line.isEmpty(); line = in.line()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.put(
                        line.substring(0, colon).trim(),
                        line.substring(colon + 1).trim());
            }
        }
        return headers;
    }

    public int status() {
        return status;
    }

    public boolean isOk() {
        return status == HttpURLConnection.HTTP_OK;
    }

    public @Nullable String header(String name) {
        return headers.get(name);
    }

    /** Whether the node says that it leads, which it does only at {@code /readyz}. */
    boolean fromLeader() {
        return "true".equals(header("Lightraft-Leader"));
    }

    /** Whether the node has yet to apply writes that the leader has. A COMMIT there would wait for them. */
    boolean fromLaggingNode() {
        return "true".equals(header("Lightraft-Lagging"));
    }

    /** Whether the log's disk hangs on the node, or on one of its peers. */
    boolean reportsHungDisk() {
        return "true".equals(header("Lightraft-Disk-Hung"));
    }

    /** Returns the length of the body, or -1 if it is not known in advance. */
    public long length() {
        return length;
    }

    /** Returns the body, which is streamed from the socket. Reading it fails if it breaks off. */
    public InputStream body() {
        return body;
    }

    /** Returns the beginning of the body as text, and discards the rest. */
    String text() throws IOException {
        String text = new String(body.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8).strip();
        discardBody();
        return text;
    }

    /** Reads the body to its end, which frees the socket. */
    void discardBody() throws IOException {
        body.skip(Long.MAX_VALUE);
    }

    /** Closes the socket if some of the body is unread, which makes the node stop. */
    @Override
    public void close() {
        body.abandon();
    }
}
