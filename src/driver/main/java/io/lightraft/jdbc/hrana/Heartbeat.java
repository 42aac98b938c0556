package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.TimeoutPolicy.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** How the two ends of a socket show each other that they are alive. */
enum Heartbeat {
    /** Both send a frame on the socket itself. */
    FRAME(1_000),
    /** The driver asks on a second socket about its HTTP request, since a proxy may hold back an unfinished reply. */
    REQUEST(1_000),
    /** A command asks on a second socket only whether its node is alive, which suits uploads and downloads too. */
    PROBE(5_000);

    private static final String HEADER = "Lightraft-Heartbeat";
    private static final long TIMEOUT_MILLIS = 5_000;

    /** The header makes it a heartbeat. As a pipeline, it would do nothing. */
    private static final String BODY = "{\"requests\":[{\"type\":\"close\"}]}";

    final int intervalMillis;

    Heartbeat(int intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    void send(NodeSocket socket) throws IOException {
        if (this == FRAME) {
            socket.writeUnlessBusy(Frames.HEARTBEAT);
            return;
        }
        long request = socket.sentNanos();
        Deadline deadline = Deadline.in(TIMEOUT_MILLIS);
        try (NodeSocket other = socket.connectAgain(deadline)) {
            NodeResponse answer = this == PROBE
                    ? other.get("/readyz?noleader", deadline)
                    : other.post(
                            "/v3/pipeline",
                            HEADER + ": " + socket.name + "\r\n",
                            BODY.getBytes(StandardCharsets.UTF_8),
                            deadline);
            answer.discardBody();
            if (socket.sentNanos() == request) {
                socket.watch.heard(report(answer));
            }
        }
    }

    /** A node that can't tell gets the benefit of the doubt. */
    private static Report report(NodeResponse answer) {
        return switch (Objects.requireNonNullElse(answer.header(HEADER), "")) {
            case "stalled" -> Report.STALLED;
            case "missing" -> Report.MISSING;
            default -> Report.WORKING;
        };
    }
}
