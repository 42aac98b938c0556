package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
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

    /** How the node speaks. Each answer is a real node's to a statement without rows, alone or after BEGIN. */
    enum Protocol {
        /** As behind a proxy that allows no upgrade. */
        HTTP(
                "{\"baton\":\"0.x\",\"base_url\":null}\n"
                        + "{\"type\":\"step_begin\",\"step\":0,\"cols\":[]}\n"
                        + "{\"type\":\"step_end\",\"affected_row_count\":1,\"last_insert_rowid\":null}\n",
                "{\"type\":\"step_begin\",\"step\":1,\"cols\":[]}\n"
                        + "{\"type\":\"step_end\",\"affected_row_count\":1,\"last_insert_rowid\":null}\n",
                "{\"type\":\"replication_index\",\"transaction_state\":87}\n"),
        FRAMES("C\0\0K\2\0", "C\2\0K\2\0", "ZW\0\0");

        private final String firstStep;
        private final String secondStep;
        private final String end;

        Protocol(String firstStep, String secondStep, String end) {
            this.firstStep = firstStep;
            this.secondStep = secondStep;
            this.end = end;
        }

        /** Returns the steps of an answer whose last one fails. */
        private String failingAt(int step, String code) {
            String head = this == HTTP ? firstStep.substring(0, firstStep.indexOf('\n') + 1) : "";
            String failure = this == HTTP
                    ? "{\"type\":\"step_error\",\"step\":%d,\"error\":{\"message\":\"no\",\"code\":\"%s\"}}\n"
                            .formatted(step, code)
                    : "F" + (char) (2 * step) + "\4no" + (char) (2 * code.length()) + code + "\0";
            return (step == 0 ? head : firstStep) + failure;
        }
    }

    private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

    private static final String FEATURES = "heartbeat,transaction-state,concurrent,for-update,read-committed";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Protocol protocol;

    /** The bodies of all requests that contained statements. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** For each of those requests, whether it began a new stream. */
    final List<Boolean> onNewStream = new CopyOnWriteArrayList<>();

    /** How many of the next requests get only half an answer. */
    final AtomicInteger halfAnswers = new AtomicInteger();

    /** For each of the next complete answers, the error code of its {@link #failingStep}. */
    final Queue<String> errors = new ConcurrentLinkedQueue<>();

    volatile int failingStep = 1;

    /** Whether half an answer is only its first byte. Otherwise it ends in the beginning of its second step. */
    volatile boolean cutsAtOnce;

    /** Whether the node stops reading statements, like a hung machine whose receive buffer is full. */
    volatile boolean deaf;

    /** Whether the node is not ready, and says that a disk hangs. */
    volatile boolean diskHangs;

    /** What the node names at {@code /readyz}. */
    volatile String features = FEATURES;

    private final CountDownLatch closed = new CountDownLatch(1);

    FakeNode(Protocol protocol) throws IOException {
        this.protocol = protocol;
        inBackground(this::accept);
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "fake-node");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "jdbc:lightraft://127.0.0.1:" + server.getLocalPort() + "/";
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                inBackground(() -> serve(socket));
            } catch (IOException e) {
                // the test is over
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            while (answerHttp(socket.getInputStream(), socket.getOutputStream())) {
                // answer the next request
            }
        } catch (IOException e) {
            // the client hung up, or the test is over
        }
    }

    /** Answers one request, and returns whether the connection stays open. */
    private boolean answerHttp(InputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return false;
            }
            head.append((char) next);
        }
        if (protocol == Protocol.FRAMES && head.indexOf("Upgrade: lightraft") >= 0) {
            write(out, "HTTP/1.1 101\r\n\r\n");
            answerFrames(new DataInputStream(in), out);
            return false;
        }
        Matcher length = LENGTH.matcher(head);
        if (!length.find()) {
            String status = diskHangs ? "503\r\nLightraft-Disk-Hung: true" : "200";
            write(
                    out,
                    "HTTP/1.1 " + status + "\r\nLightraft-Features: " + features + "\r\nContent-Length: 2\r\n\r\nok");
            return true;
        }
        if (head.indexOf("Lightraft-Heartbeat") >= 0) {
            return false;
        }
        String body = readBody(in, Integer.parseInt(length.group(1)));
        onNewStream.add(body.contains("\"baton\":null"));
        return answer(body, out);
    }

    private void answerFrames(DataInputStream in, OutputStream out) throws IOException {
        boolean isNew = true;
        boolean open = true;
        while (open) {
            byte type = in.readByte();
            if (type == 'H') {
                continue;
            }
            int length = in.readInt();
            if (type == 'Q') {
                String body = readBody(in, length);
                onNewStream.add(isNew);
                isNew = false;
                open = answer(body, out);
            } else {
                in.skipNBytes(length);
                // The length is a zigzag varint of two bytes.
                write(out, type == 'O' ? "W\200\1" + FEATURES : "Y\1");
            }
        }
    }

    private String readBody(InputStream in, int length) throws IOException {
        if (deaf) {
            awaitClose();
            throw new IOException("the test is over");
        }
        return new String(in.readNBytes(length), ISO_8859_1);
    }

    /** Answers a request with statements, and returns whether the answer was complete. */
    private boolean answer(String body, OutputStream out) throws IOException {
        requests.add(body);
        boolean cut = halfAnswers.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        String steps = cut || errors.isEmpty()
                ? protocol.firstStep + protocol.secondStep
                : protocol.failingAt(failingStep, errors.remove());
        String answer = steps + protocol.end;
        String head =
                protocol == Protocol.HTTP ? "HTTP/1.1 200\r\nContent-Length: " + answer.length() + "\r\n\r\n" : "";
        int half = cutsAtOnce ? 1 : protocol.firstStep.length() + 2;
        write(out, head + (cut ? answer.substring(0, half) : answer));
        return !cut;
    }

    private static void write(OutputStream out, String bytes) throws IOException {
        out.write(bytes.getBytes(ISO_8859_1));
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
