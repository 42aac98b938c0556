package io.lightraft.server.hrana;

import io.lightraft.common.LargeJson;
import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.server.hrana.request.SimpleStatement;
import io.lightraft.server.hrana.request.Stmt;
import io.lightraft.server.hrana.request.StreamRequest;
import io.lightraft.sql.memory.HeapCost;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/** Estimates the heap that a Hrana request takes: its body before it is parsed, and its statements before they run. */
final class JsonCost {
    /** A shorter body can't decode to much, and isn't worth reading twice. */
    private static final int MIN_SCANNED_BYTES = 2048;

    private static final int OBJECT_BYTES = 48;

    /** A map or list of plain JSON, or an entry of such a map. */
    private static final int COLLECTION_BYTES = 140;

    /** Each object that names its type last has a copy of the tokens before that. */
    private static final int BUFFERED_TOKEN_BYTES = 8;

    /** Below this depth there are only conditions within conditions, which are such objects. */
    private static final int USUAL_DEPTH = 10;

    private final ClientStream stream;
    private final Map<Integer, Long> storedTexts = new HashMap<>();

    private JsonCost(ClientStream stream) {
        this.stream = stream;
    }

    static long ofBody(byte[] body) {
        long bytes = HeapCost.ofBytes(body.length);
        if (body.length < MIN_SCANNED_BYTES) {
            return bytes;
        }
        try (JsonParser json = LargeJson.MAPPER.createParser(body)) {
            int plainDepth = Integer.MAX_VALUE;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                int depth = json.streamReadContext().getNestingDepth();
                if (depth < plainDepth) {
                    boolean begins = token.isStructStart()
                            && holdsPlainJson(json.streamReadContext().getParent());
                    plainDepth = begins ? depth : Integer.MAX_VALUE;
                }
                bytes += (long) BUFFERED_TOKEN_BYTES * Math.max(0, depth - USUAL_DEPTH);
                if (depth >= plainDepth && (token.isStructStart() || token == JsonToken.PROPERTY_NAME)) {
                    bytes += COLLECTION_BYTES;
                } else if (depth >= plainDepth && token.isScalarValue()) {
                    bytes += 2 * OBJECT_BYTES; // and its Value
                } else if (token.isStructStart() || token.isScalarValue()) {
                    bytes += OBJECT_BYTES;
                }
            }
            return bytes;
        } catch (JacksonException invalid) {
            return bytes; // parsing gets no further either, and reports it
        }
    }

    /** Whether the current property of an object is bound to maps and lists, rather than to records. */
    private static boolean holdsPlainJson(TokenStreamContext object) {
        boolean isNamedValue = object.getNestingDepth() > 2
                && "named_args".equals(object.getParent().getParent().currentName());
        return "params".equals(object.currentName()) || ("value".equals(object.currentName()) && !isNamedValue);
    }

    /** Counts a stored text each time that a batch uses it. The requests of a pipeline run in turn, so the largest counts. */
    static long ofStatements(HranaRequestBody body, ClientStream stream) {
        JsonCost cost = new JsonCost(stream);
        long bytes = 0;
        for (StreamRequest request : body.requests()) {
            bytes = Math.max(bytes, cost.of(request));
        }
        for (SimpleStatement statement : body.statements()) {
            bytes += cost.of(statement.q(), null);
        }
        Stmt only = body.stmt();
        return bytes + cost.of(body.batch()) + (only == null ? 0 : cost.of(only));
    }

    private long of(StreamRequest request) {
        return switch (request) {
            case StreamRequest.Execute execute -> of(execute.stmt());
            case StreamRequest.RunBatch run -> of(run.batch());
            case StreamRequest.Sequence sequence -> of(sequence.sql(), sequence.sqlId());
            case StreamRequest.Describe describe -> of(describe.sql(), describe.sqlId());
            case StreamRequest.StoreSql store -> {
                storedTexts.put(store.sqlId(), HeapCost.ofStoredSql(store.sql()));
                yield 0;
            }
            case StreamRequest.CloseSql _, StreamRequest.GetAutocommit _, StreamRequest.Close _ -> 0;
        };
    }

    private long of(Batch batch) {
        return batch.steps().stream().mapToLong(step -> of(step.stmt())).sum();
    }

    private long of(Stmt stmt) {
        return of(stmt.sql(), stmt.sqlId());
    }

    private long of(@Nullable String sql, @Nullable Integer id) {
        if (sql == null && id != null) {
            return storedTexts.computeIfAbsent(
                    id, stored -> HeapCost.ofStoredSql(stream.stored(stored).orElse("")));
        }
        String text = sql == null ? "" : sql;
        return HeapCost.ofSql(text) - HeapCost.ofBytes(text.length()); // its bytes are counted with the body
    }
}
