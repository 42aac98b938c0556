package io.lightraft.sql.transaction.protocol;

import io.lightraft.common.LargeJson;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes requests and replies as JSON. Statements and results use their binary encoding, in base64. */
public final class TransactionCodec {

    private record Request(
            UUID transaction,
            long sequence,
            Kind kind,
            byte[] command,
            Duration timeout,
            Duration work,
            TransactionRequest.Options options) {}

    private record Reply(
            Status status,
            String message,
            byte[] results,
            long term,
            long index,
            boolean committing,
            boolean locked,
            int errorCode,
            long @Nullable [] runNanos) {}

    public byte[] encode(TransactionRequest request) {
        return LargeJson.MAPPER.writeValueAsBytes(new Request(
                request.transaction(),
                request.sequence(),
                request.kind(),
                CommandCodec.encode(request.command()),
                request.timeout(),
                request.work(),
                request.options()));
    }

    /**
     * Decodes a request.
     *
     * @throws IOException if the bytes are not a request
     */
    public TransactionRequest request(byte[] bytes) throws IOException {
        try {
            Request request = LargeJson.MAPPER.readValue(bytes, Request.class);
            return new TransactionRequest(
                    request.transaction,
                    request.sequence,
                    request.kind,
                    (Command.Write) CommandCodec.decode(ByteBuffer.wrap(request.command)),
                    request.timeout,
                    request.work,
                    Objects.requireNonNull(request.options));
        } catch (RuntimeException e) {
            throw new IOException("invalid transaction request, possibly from another release: " + e.getMessage(), e);
        }
    }

    public byte[] encode(TransactionReply reply) {
        byte[] results = ResultCodec.encode(reply.results());
        return LargeJson.MAPPER.writeValueAsBytes(new Reply(
                reply.status(),
                reply.message(),
                results,
                reply.term(),
                reply.index(),
                reply.committing(),
                reply.locked(),
                reply.errorCode(),
                TimedResults.nanosOf(reply.results())));
    }

    /**
     * Decodes a reply.
     *
     * @throws IOException if the bytes are not a reply
     */
    public TransactionReply reply(byte[] bytes) throws IOException {
        try {
            Reply reply = LargeJson.MAPPER.readValue(bytes, Reply.class);
            List<StatementResult> results = ResultCodec.decode(reply.results);
            return new TransactionReply(
                    reply.status,
                    reply.message,
                    reply.runNanos == null ? results : new TimedResults(results, reply.runNanos),
                    reply.term,
                    reply.index,
                    reply.committing,
                    reply.locked,
                    reply.errorCode);
        } catch (RuntimeException e) {
            throw new IOException("invalid transaction response, possibly from another release: " + e.getMessage(), e);
        }
    }
}
