package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Answers a Hrana cursor request: streams the results of a batch as lines of JSON. The first line has the baton. If the
 * batch ends a transaction that ran on another node, the last line offers the driver a {@link PortableBaton}, with which
 * it can continue on the leader. If the open transaction has only read, that line tells the driver that it may {@linkplain
 * ClientStreams#AFTER_COMMIT defer its COMMIT}.
 */
final class CursorReply implements ReplyWriter {

    private final BatchRun batch;
    private final CursorLines lines;
    private final @Nullable String nextBaton;
    private final JsonGenerator json;
    private final ClientStream stream;
    private final CachedReadiness node;
    private @Nullable String portableBaton;
    private boolean mayDeferCommit;

    /** Null unless the client is the driver. */
    private @Nullable TransactionStatus transaction;

    CursorReply(
            HranaRequestBody body,
            ClientStream stream,
            @Nullable String nextBaton,
            JsonGenerator json,
            CachedReadiness node) {
        this.stream = stream;
        this.node = node;
        lines = new CursorLines(json);
        batch = new BatchRun(stream, body.batch(), lines);
        this.nextBaton = nextBaton;
        this.json = json;
    }

    @Override
    public void writeResults() throws IOException {
        lines.baton(nextBaton);
        DriverHints hints = new DriverHints(stream, node);
        batch.runSteps();
        if (stream.options().driver()) {
            portableBaton = hints.portableBaton();
            mayDeferCommit = hints.mayDeferCommit();
            transaction = stream.transactionStatus();
        }
    }

    @Override
    public void finish(@Nullable String baseUrl) {
        lines.begin("replication_index");
        json.writeNullProperty("replication_index");
        if (transaction != null) {
            json.writeNumberProperty("transaction_state", Frames.codeOf(transaction));
        }
        if (portableBaton != null) {
            json.writeStringProperty("portable_baton", portableBaton);
        } else if (mayDeferCommit) {
            json.writeBooleanProperty("may_defer_commit", true);
        }
        json.writeEndObject();
        json.writeRaw('\n');
    }
}
