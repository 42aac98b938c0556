package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node that hangs up in the middle of its answers. A real node does that only if it dies at that moment. */
final class FakeNode implements AutoCloseable {

    private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

    /** A real node's answer to a statement without rows, whether it is the only step or follows BEGIN. */
    private static final String ANSWER = "{\"baton\":\"0.x\",\"base_url\":null}\n"
            + "{\"type\":\"step_begin\",\"step\":0,\"cols\":[]}\n"
            + "{\"type\":\"step_end\",\"affected_row_count\":1,\"last_insert_rowid\":null}\n"
            + "{\"type\":\"step_begin\",\"step\":1,\"cols\":[]}\n"
            + "{\"type\":\"step_end\",\"affected_row_count\":1,\"last_insert_rowid\":null}\n";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    /** The bodies of all requests that contained statements. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** How many of the next requests get only half an answer. */
    final AtomicInteger halfAnswers = new AtomicInteger();

    /** For each of the next complete answers, the error code of its second step. */
    final Queue<String> errors = new ConcurrentLinkedQueue<>();

    /** Where half an answer ends: after the beginning of its second step. */
    volatile int half = ANSWER.length() / 2;

    /** Whether the node stops reading statements, like a hung machine whose receive buffer is full. */
    volatile boolean deaf;

    private final CountDownLatch closed = new CountDownLatch(1);

    FakeNode() throws IOException {
        Thread thread = new Thread(this::accept, "fake-node");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "jdbc:lightraft://127.0.0.1:" + server.getLocalPort() + "/";
    }

    private void accept() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                while (answer(socket.getInputStream(), socket.getOutputStream())) {
                    // answer the next request
                }
            } catch (IOException e) {
                // the client hung up, or the test is over
            }
        }
    }

    /** Answers one request. The node serves one connection at a time, since the driver has only one. */
    private boolean answer(InputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return false;
            }
            head.append((char) next);
        }
        Matcher length = LENGTH.matcher(head);
        boolean hasBody = length.find();
        if (hasBody && deaf) {
            awaitClose();
            return false;
        }
        String body = hasBody ? new String(in.readNBytes(Integer.parseInt(length.group(1))), ISO_8859_1) : "";
        boolean cut = !body.isEmpty() && halfAnswers.get() > 0;
        if (!body.isEmpty()) {
            requests.add(body);
        }
        if (cut) {
            halfAnswers.decrementAndGet();
        }
        String answer = body.isEmpty() ? "ok" : ANSWER;
        if (!body.isEmpty() && !cut && !errors.isEmpty()) {
            answer = ANSWER.substring(0, ANSWER.lastIndexOf("{\"type\":\"step_begin"))
                    + "{\"type\":\"step_error\",\"step\":1,\"error\":{\"message\":\"no\",\"code\":\"%s\"}}\n"
                            .formatted(errors.remove());
        }
        out.write(("HTTP/1.1 200\r\nContent-Length: " + answer.length() + "\r\n\r\n"
                        + (cut ? answer.substring(0, half) : answer))
                .getBytes(ISO_8859_1));
        return !cut;
    }

    private void awaitClose() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        closed.countDown();
        server.close();
    }
}
