package io.lightraft.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.bench.Load.Client;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/** A session like one with nc. */
final class Nc implements AutoCloseable {

    private static final String PROMPT = "\nlightraft=# ";
    private static final String PROMPT_IN_TRANSACTION = "\nlightraft=*# ";

    private final Socket socket;
    private final InputStream in;

    Nc(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        answer();
    }

    /** Sends a session's nth request. */
    interface Asking {
        void ask(Nc nc, long n) throws IOException;
    }

    static Client client(String address, Asking asking) throws IOException {
        Nc nc = new Nc(address);
        return new Client() {
            @Override
            public void once(long n) throws IOException {
                asking.ask(nc, n);
            }

            @Override
            public void close() throws IOException {
                nc.close();
            }
        };
    }

    /** Sends a line for each statement at once, and waits until each has its prompt. */
    void ask(String... statements) throws IOException {
        socket.getOutputStream().write((String.join(";\n", statements) + ";\n").getBytes(UTF_8));
        for (String statement : statements) {
            String answer = answer();
            if (answer.contains("Error")) {
                throw new IOException(statement + ": " + answer);
            }
        }
    }

    private String answer() throws IOException {
        StringBuilder text = new StringBuilder();
        while (true) {
            int b = in.read();
            if (b < 0) {
                throw new IOException("the session ended: " + text);
            }
            text.append((char) b);
            if (b == ' ' && (endsWith(text, PROMPT) || endsWith(text, PROMPT_IN_TRANSACTION))) {
                return text.toString();
            }
        }
    }

    private static boolean endsWith(StringBuilder text, String end) {
        int at = text.length() - end.length();
        return at >= 0 && text.substring(at).equals(end);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
