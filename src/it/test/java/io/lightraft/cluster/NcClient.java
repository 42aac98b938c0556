package io.lightraft.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Acts like a person who uses nc. */
final class NcClient implements AutoCloseable {

    private static final Pattern PROMPT = Pattern.compile("lightraft=([*!]?)# \\z");
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private final InputStream in;

    /** Whether the last prompt showed an open transaction. */
    boolean inTransaction;

    String prompt = "";

    /** The text that the node sent when the session began. */
    final String greeting;

    NcClient(int port) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
        greeting = answer();
    }

    /** Types a line, with the semicolon that a statement needs, and returns the answer. */
    String ask(String line) throws IOException {
        type(line);
        return answer();
    }

    void type(String line) throws IOException {
        socket.getOutputStream().write((line + ";\n").getBytes(UTF_8));
    }

    /** Reads the text up to the next prompt. */
    String answer() throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        int last = 0;
        while (true) {
            int b = in.read();
            if (b < 0) {
                throw new IOException("the session ended after: " + read.toString(UTF_8));
            }
            read.write(b);
            String text = last == '#' && b == ' ' ? read.toString(UTF_8) : "";
            last = b;
            Matcher end = PROMPT.matcher(text);
            if (end.find()) {
                prompt = end.group();
                inTransaction = !end.group(1).isEmpty();
                return text.substring(0, end.start());
            }
        }
    }

    /** Reads everything until the node ends the session. */
    String rest() throws IOException {
        return new String(in.readAllBytes(), UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
