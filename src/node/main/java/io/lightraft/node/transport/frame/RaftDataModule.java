package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.Base64;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Teaches Jackson to write entries and snapshots as arrays, with data as base64. Entries are most of what a leader sends,
 * and Jackson's own mapping of records would take twice as long.
 */
final class RaftDataModule extends SimpleModule {

    /** A reader attribute that saves memory: large data is decoded without copying its text, though more slowly. */
    static final String SPARE_MEMORY = "spareMemory";

    RaftDataModule() {
        addSerializer(byte[].class, new DataWriter());
        addDeserializer(byte[].class, new DataReader());
        addSerializer(Entry.class, new EntryWriter());
        addDeserializer(Entry.class, new EntryReader());
        addSerializer(Snapshot.class, new SnapshotWriter());
        addDeserializer(Snapshot.class, new SnapshotReader());
    }

    /**
     * Writes data as base64 with the JDK's encoder, which uses vector instructions; Jackson's own takes three times as
     * long.
     */
    private static void write(byte[] data, JsonGenerator out) {
        byte[] base64 = Base64.getEncoder().encode(data);
        out.writeRawUTF8String(base64, 0, base64.length);
    }

    private static byte[] read(JsonParser in, DeserializationContext context) {
        return context.getAttribute(SPARE_MEMORY) == null
                ? Base64.getDecoder().decode(in.getString())
                : in.getBinaryValue();
    }

    private static final class DataWriter extends ValueSerializer<byte[]> {
        @Override
        public void serialize(byte[] data, JsonGenerator out, SerializationContext context) {
            write(data, out);
        }
    }

    private static final class DataReader extends ValueDeserializer<byte[]> {
        @Override
        public byte[] deserialize(JsonParser in, DeserializationContext context) {
            return read(in, context);
        }
    }

    private static final class EntryWriter extends ValueSerializer<Entry> {
        @Override
        public void serialize(Entry entry, JsonGenerator out, SerializationContext context) {
            out.writeStartArray();
            out.writeNumber(entry.term());
            out.writeNumber(entry.index());
            out.writeNumber(entry.type().number());
            write(entry.data(), out);
            out.writeEndArray();
        }
    }

    private static final class EntryReader extends ValueDeserializer<Entry> {
        @Override
        public Entry deserialize(JsonParser in, DeserializationContext context) {
            in.nextToken();
            long term = in.getLongValue();
            in.nextToken();
            long index = in.getLongValue();
            in.nextToken();
            EntryType type = EntryType.of(in.getIntValue());
            in.nextToken();
            byte[] data = read(in, context);
            if (in.nextToken() != JsonToken.END_ARRAY) {
                throw new IllegalArgumentException("an encoded log entry must have four fields");
            }
            return new Entry(term, index, type, data);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NONE)
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    private record SnapshotParts(
            long index,
            long term,
            List<Long> voters,
            List<Long> learners,
            List<Long> votersOutgoing,
            List<Long> learnersNext,
            boolean autoLeave,
            byte[] data) {}

    private static final class SnapshotWriter extends ValueSerializer<Snapshot> {
        @Override
        public void serialize(Snapshot snapshot, JsonGenerator out, SerializationContext context) {
            SnapshotMetadata metadata = snapshot.metadata();
            ConfState conf = metadata.confState();
            context.writeValue(
                    out,
                    new SnapshotParts(
                            metadata.index(),
                            metadata.term(),
                            conf.voters(),
                            conf.learners(),
                            conf.votersOutgoing(),
                            conf.learnersNext(),
                            conf.autoLeave(),
                            snapshot.data()));
        }
    }

    private static final class SnapshotReader extends ValueDeserializer<Snapshot> {
        @Override
        public Snapshot deserialize(JsonParser in, DeserializationContext context) {
            SnapshotParts parts = context.readValue(in, SnapshotParts.class);
            ConfState conf = new ConfState(
                    parts.voters, parts.learners, parts.votersOutgoing, parts.learnersNext, parts.autoLeave);
            return new Snapshot(new SnapshotMetadata(conf, parts.index, parts.term), parts.data);
        }
    }
}
