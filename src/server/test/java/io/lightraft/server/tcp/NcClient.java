package io.lightraft.server.tcp;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/** Acts like nc: sends bytes and receives bytes. Reads time out after ten seconds. */
final class NcClient implements AutoCloseable {

    static final String PROMPT = "lightraft=# ";

    private static final Pattern LINE_OF_ERROR = Pattern.compile(" \\(line \\d+\\)(?=\u001B)");

    final Socket socket;
    private final InputStream in;

    private NcClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(10_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Connects and reads nothing. */
    static NcClient dial(int port) throws IOException {
        return new NcClient(new Socket("127.0.0.1", port));
    }

    /** Connects and reads up to the first prompt. */
    static NcClient connect(int port) throws IOException {
        return connect(port, SocketFactory.getDefault());
    }

    static NcClient connect(int port, SocketFactory sockets) throws IOException {
        NcClient client = new NcClient(sockets.createSocket("127.0.0.1", port));
        client.readUntil(PROMPT);
        return client;
    }

    void send(String text) throws IOException {
        send(text.getBytes(StandardCharsets.UTF_8));
    }

    void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Sends a line with a semicolon. Returns the answer without the prompt and without line numbers in errors. */
    String ask(String line) throws IOException {
        send(line + ";\n");
        return LINE_OF_ERROR.matcher(readUntil(PROMPT)).replaceAll("");
    }

    /** Reads through {@code end} and returns the text before it. */
    String readUntil(String end) throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        char last = end.charAt(end.length() - 1);
        while (true) {
            int b = in.read();
            if (b < 0) {
                throw new IOException("The connection ended after: " + read.toString(StandardCharsets.UTF_8));
            }
            read.write(b);
            if (b == last && read.toString(StandardCharsets.UTF_8).endsWith(end)) {
                String text = read.toString(StandardCharsets.UTF_8);
                return text.substring(0, text.length() - end.length());
            }
        }
    }

    /** Reads everything until the server closes the connection. */
    String readToEnd() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Discards the rest of the input and returns the number of bytes. */
    long skipToEnd() throws IOException {
        return in.transferTo(OutputStream.nullOutputStream());
    }

    void endInput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
