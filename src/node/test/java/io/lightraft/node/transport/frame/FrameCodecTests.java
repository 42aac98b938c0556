package io.lightraft.node.transport.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.management.ThreadMXBean;
import io.lightraft.Seeds;
import io.lightraft.node.transport.RandomFrames;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameCodecTests {

    private final FrameCodec codec = new FrameCodec(64 << 20);

    @Tag("thorough")
    @Test
    void everyFrameComesBackAsItWas() throws ProtocolException {
        long seed = Seeds.fresh();
        RandomFrames frames = new RandomFrames(seed);
        for (int round = 0; round < 100; round++) {
            for (int kind = 0; kind < frames.kinds(); kind++) {
                Frame frame = frames.next(kind);
                assertThat(decode(encode(frame)))
                        .as("seed %d, round %d, kind %d", seed, round, kind)
                        .usingRecursiveComparison()
                        .withEqualsForType(Arrays::equals, byte[].class)
                        .isEqualTo(frame);
            }
        }
    }

    /** The only exceptions are the messages that a core exchanges with the workers of its own node. */
    @Test
    void everyKindOfFrameAndMessageTravels() {
        RandomFrames frames = new RandomFrames(1);
        Set<Class<?>> tried = new HashSet<>(Set.of(
                Message.StorageAppend.class,
                Message.StorageAppendResponse.class,
                Message.StorageApply.class,
                Message.StorageApplyResponse.class,
                Frame.OfLease.class));
        for (int kind = 0; kind < frames.kinds(); kind++) {
            Frame frame = frames.next(kind);
            tried.add(frame.getClass());
            if (frame instanceof Frame.Raft raft) {
                tried.add(raft.message().getClass());
            }
        }
        assertThat(tried)
                .contains(Frame.class.getPermittedSubclasses())
                .contains(Frame.OfLease.class.getPermittedSubclasses())
                .contains(Message.class.getPermittedSubclasses());
    }

    @Test
    void aFrameIsOneLineOfAscii() {
        RandomFrames frames = new RandomFrames(1);
        for (int kind = 0; kind < frames.kinds(); kind++) {
            byte[] line = encode(frames.next(kind));
            assertThat(line[line.length - 1]).isEqualTo((byte) '\n');
            for (int i = 0; i < line.length - 1; i++) {
                assertThat(line[i]).isBetween((byte) 32, (byte) 127);
            }
        }
    }

    @Test
    void anEntryOfManyMegabytesComesBack() throws ProtocolException {
        byte[] data = new byte[20 << 20];
        new Random(7).nextBytes(data);
        Frame frame = new Frame.Raft(new Message.AppendEntries(1, 2, 3, 2, 9, List.of(Entry.normal(3, 10, data)), 8));
        assertThat(decode(encode(frame))).isEqualTo(frame);
    }

    /** Holding several copies of a large transaction's entry at once took more memory than a small node has. */
    @Test
    void anEntryOfManyMegabytesTakesLittleMoreMemoryThanItself() throws ProtocolException {
        byte[] data = new byte[20 << 20];
        byte[] line =
                encode(new Frame.Raft(new Message.AppendEntries(1, 2, 3, 2, 9, List.of(Entry.normal(3, 10, data)), 8)));
        ThreadMXBean memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = memory.getCurrentThreadAllocatedBytes();
        decode(line);
        assertThat(memory.getCurrentThreadAllocatedBytes() - before).isLessThan(3L * data.length);
    }

    // A newer node must be able to talk to an older one, so this text stays as long as PROTOCOL_VERSION does.
    @Test
    void theFormatOfVersion1IsThis() {
        Frame append = new Frame.Raft(new Message.AppendEntries(
                1, 2, 3, 2, 9, List.of(Entry.normal(3, 10, new byte[] {1, 2})), 8));
        assertThat(new String(encode(append), StandardCharsets.US_ASCII))
                .isEqualTo(
                        "{\"t\":\"app\",\"f\":1,\"d\":2,\"m\":3,\"lt\":2,\"li\":9,\"c\":8,\"e\":[[3,10,0,\"AQI=\"]]}\n");
        Frame heartbeat = new Frame.Raft(new Message.Heartbeat(1, 2, 3, 8, "é"));
        assertThat(new String(encode(heartbeat), StandardCharsets.US_ASCII))
                .isEqualTo("{\"t\":\"hb\",\"f\":1,\"d\":2,\"m\":3,\"c\":8,\"x\":\"\\u00E9\"}\n");
    }

    @Test
    void messagesForTheOwnWorkersAreNotSent() {
        Message message = new Message.StorageAppend(
                1, Message.APPEND_THREAD, 1, HardState.EMPTY, List.of(), Snapshot.EMPTY, List.of());
        assertThatIllegalArgumentException().isThrownBy(() -> encode(new Frame.Raft(message)));
    }

    @Test
    void aFieldThatANewerReleaseHasAddedIsIgnored() throws ProtocolException {
        byte[] line = "{\"t\":\"now\",\"f\":1,\"new\":[7],\"d\":2,\"m\":3}".getBytes(StandardCharsets.UTF_8);
        assertThat(decode(line)).isEqualTo(new Frame.Raft(new Message.TimeoutNow(1, 2, 3)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "GET / HTTP/1.1",
                "null",
                "[]",
                "{}",
                "{\"t\":\"now\"",
                "{\"t\":\"what\",\"f\":1,\"d\":2,\"m\":3}",
                "{\"t\":7,\"f\":1,\"d\":2,\"m\":3}",
                "{\"t\":\"now\",\"f\":1,\"d\":2}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":3}{}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":3.0}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":\"3\"}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":null}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":9223372036854775808}",
                "{\"t\":\"now\",\"f\":1,\"d\":2,\"m\":99999999999999999999999999999999999999}",
                "{\"t\":\"voter\",\"f\":1,\"d\":2,\"m\":3,\"r\":1}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":{}}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":null}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":[null]}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":[[1,2,0]]}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":[[1,2,9,\"\"]]}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":[[1,2,0,\"!!!\"]]}",
                "{\"t\":\"prop\",\"f\":1,\"d\":2,\"m\":3,\"e\":[[[[[[[[1]]]]]]]]}",
                "{\"t\":\"cmds\",\"in\":\"00000000-0000-0000-0000-000000000000\",\"m\":3,\"n\":1,\"st\":0,\"pa\":[],\"cm\":[\"\"]}",
                "{\"t\":\"verd\",\"in\":\"x\",\"m\":3,\"n\":1,\"v\":\"a\"}",
                "{\"t\":\"verd\",\"in\":\"00000000-0000-0000-0000-000000000000\",\"m\":3,\"n\":1,\"v\":\"z\"}"
            })
    void whatIsNoFrameIsAProtocolException(String line) {
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(() -> decode(line.getBytes(StandardCharsets.UTF_8)));
    }

    @Tag("thorough")
    @Test
    void flippedAndCutLinesAreFramesOrProtocolExceptions() {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        RandomFrames frames = new RandomFrames(seed);
        for (int round = 0; round < 5000; round++) {
            byte[] line = encode(frames.next(round % frames.kinds()));
            byte[] damaged = Arrays.copyOf(line, 1 + random.nextInt(line.length));
            for (int i = random.nextInt(4); i > 0; i--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                decode(damaged);
            } catch (ProtocolException expected) {
                assertThat(expected.getMessage()).isNotEmpty();
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + new String(damaged, StandardCharsets.UTF_8), e);
            }
        }
    }

    private byte[] encode(Frame frame) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        codec.encode(frame, out);
        return out.toByteArray();
    }

    private Frame decode(byte[] line) throws ProtocolException {
        return codec.decode(line);
    }
}
