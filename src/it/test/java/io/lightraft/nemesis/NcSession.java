package io.lightraft.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.regex.Pattern;

/** A connection like nc's: it sends a line and reads the answer up to the next prompt. */
final class NcSession implements AutoCloseable {

    private static final Pattern PROMPT = Pattern.compile("lightraft=[*!]?# \\z");
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    private final Socket socket = new Socket();

    NcSession(InetSocketAddress node, int timeoutMillis) throws IOException {
        try {
            socket.connect(node, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            answer(socket.getInputStream());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * @throws IOException if no complete answer came; the session is then unusable
     */
    String ask(String statement) throws IOException {
        type(statement);
        // A node probes its client with urgent bytes. They turn up in the text if the network has delayed them.
        return COLOUR.matcher(answer(socket.getInputStream())).replaceAll("").replace("\0", "");
    }

    /** Sends a statement without waiting for the answer. */
    void type(String statement) throws IOException {
        socket.getOutputStream().write((statement + ";\n").getBytes(UTF_8));
    }

    private static String answer(InputStream in) throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        while (true) {
            int count = in.read(buffer);
            if (count < 0) {
                throw new IOException("the session ended after: " + read.toString(UTF_8));
            }
            read.write(buffer, 0, count);
            var prompt = PROMPT.matcher(read.toString(UTF_8));
            if (prompt.find()) {
                return read.toString(UTF_8).substring(0, prompt.start());
            }
        }
    }

    /** Ends the connection as a killed process would: closed, or reset if input was still unread. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyGone) {
            // The socket is already closed, which is fine.
        }
    }
}
