package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import java.io.OutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Writes frames as lines of JSON in plain ASCII, and reads them. The format's version is sent once, in a stream's
 * headers ({@code StreamHead.PROTOCOL_VERSION}). Unknown fields are ignored. Thread-safe.
 */
public final class FrameCodec {

    /** A snapshot's member ids are three levels deep; nothing is deeper. */
    private static final int MAX_NESTING = 4;

    private static final int LARGE_BYTES = 1 << 20;

    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final ObjectReader largeReader;

    /**
     * Creates a codec.
     *
     * @param maxLineBytes the longest string allowed in a line; the stream's reader limits the line itself
     */
    public FrameCodec(int maxLineBytes) {
        JsonFactory json = JsonFactory.builder()
                .recyclerPool(JsonRecyclerPools.threadLocalPool())
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_NESTING)
                        .maxStringLength(maxLineBytes)
                        .maxNameLength(64)
                        .maxNumberLength(20)
                        .build())
                .build();
        JsonMapper.Builder builder = JsonMapper.builder(json)
                .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY, MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .changeDefaultNullHandling(nulls -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
                .propertyNamingStrategy(new ShortNames())
                .addMixIn(Record.class, WithKind.class)
                .addMixIn(Entry.class, WithoutKind.class)
                .addMixIn(Snapshot.class, WithoutKind.class)
                .addMixIn(ContentDigest.Part.class, WithoutKind.class)
                .addMixIn(DroppedWrites.class, WithoutKind.class)
                .addMixIn(Frame.Hash.class, HashLine.Format.class)
                .addMixIn(Frame.Trusted.class, TrustLine.Format.class)
                .addMixIn(Message.RequestPreVote.class, PreVoteLine.Format.class)
                .addMixIn(Message.AppendEntries.class, CommitBeforeEntries.class)
                .addModule(new RaftDataModule());
        WireNames.KINDS.forEach((type, kind) -> builder.registerSubtypes(new NamedType(type, kind)));
        JsonMapper mapper = builder.build();
        // Messages and frames have no other type in common.
        writer = mapper.writerFor(Record.class);
        reader = mapper.readerFor(Record.class);
        largeReader = reader.withAttribute(RaftDataModule.SPARE_MEMORY, true);
    }

    /**
     * Writes the frame and a line feed.
     *
     * @throws IllegalArgumentException when the frame carries a message for the node's own workers
     */
    public void encode(Frame frame, OutputStream out) {
        Object content = frame instanceof Frame.Raft raft ? raft.message() : frame;
        if (!WireNames.KINDS.containsKey(content.getClass())) {
            throw new IllegalArgumentException(content.getClass() + " is a local message and can't be sent to a peer");
        }
        try (JsonGenerator generator = writer.createGenerator(out)) {
            long waitMillis = frame instanceof Frame.Raft raft ? raft.waitMillis() : 0;
            writer.writeValue(waitMillis == 0 ? generator : new WaitFirst(generator, waitMillis), content);
            generator.writeRaw('\n');
        }
    }

    /**
     * Reads a frame from a line, given without its line feed.
     *
     * @throws ProtocolException when the line is anything but a frame
     */
    public Frame decode(byte[] line) throws ProtocolException {
        ObjectReader chosen = line.length > LARGE_BYTES ? largeReader : reader;
        try (JsonParser parser = chosen.createParser(line)) {
            long waitMillis = 0;
            if (parser.nextToken() == JsonToken.START_OBJECT && WireNames.WAIT.equals(parser.nextName())) {
                waitMillis = parser.nextLongValue(0);
                parser.nextToken();
            }
            Object content = chosen.readValue(parser);
            if (content instanceof Message message) {
                return new Frame.Raft(message, waitMillis);
            }
            if (content instanceof Frame frame) {
                return frame;
            }
            throw new ProtocolException("invalid frame in the peer stream");
        } catch (JacksonException e) {
            // The message may quote what the peer sent, and it goes to the log.
            String reason = e.getOriginalMessage().replaceAll("\\p{Cntrl}", "?");
            throw new ProtocolException("invalid frame in the peer stream: %.200s".formatted(reason), e);
        }
    }

    /** Adds the wait to a message's own fields. */
    private static final class WaitFirst extends JsonGeneratorDelegate {

        private final long waitMillis;

        WaitFirst(JsonGenerator generator, long waitMillis) {
            super(generator, false);
            this.waitMillis = waitMillis;
        }

        @Override
        public JsonGenerator writeStartObject(Object message) {
            super.writeStartObject(message);
            return writeNumberProperty(WireNames.WAIT, waitMillis);
        }
    }

    private static final class ShortNames extends PropertyNamingStrategies.NamingBase {
        @Override
        public String translate(String name) {
            return WireNames.FIELDS.getOrDefault(name, name);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "t")
    private interface WithKind {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NONE)
    private interface WithoutKind {}

    @JsonPropertyOrder({"from", "to", "term", "prevLogTerm", "prevLogIndex", "commit", "entries"})
    private interface CommitBeforeEntries {}
}
