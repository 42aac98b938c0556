package io.lightraft.sql.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.RecordedStatement.Moment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class CommandCodecTests {

    private static final Command.Write WRITE = new Command.Write(
            List.of(new Statement("INSERT", Arrays.asList(1L, 2.0, "x", null), Map.of("a", new byte[3]))),
            Mode.ATOMIC,
            new SessionValues(5L, 7, null),
            new IdempotencyKey("key", "hash"));

    @RepeatedTest(80)
    void givesBackEveryCommandExactly(RepetitionInfo info) {
        long seed = info.getCurrentRepetition();
        Command command = command(new Random(seed));
        Command back = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command)));
        assertThat(listed(back)).as("seed %d", seed).usingRecursiveComparison().isEqualTo(listed(command));
    }

    /** Copies a transaction's statements into a list for comparing. Otherwise they can be any Iterable. */
    private static Command listed(Command command) {
        if (!(command instanceof Command.Transaction transaction)) {
            return command;
        }
        List<RecordedStatement> statements = new ArrayList<>();
        transaction.statements().forEach(statements::add);
        return new Command.Transaction(
                transaction.session(),
                transaction.key(),
                transaction.base(),
                transaction.digest(),
                transaction.count(),
                statements);
    }

    private static Command command(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> {
                List<RecordedStatement> statements = new ArrayList<>();
                for (Statement statement : statements(random)) {
                    statements.add(new RecordedStatement(statement, new Moment(random.nextLong(), random.nextLong())));
                }
                yield new Command.Transaction(
                        session(random),
                        key(random),
                        random.nextLong(),
                        random.nextLong(),
                        statements.size(),
                        statements);
            }
            case 1 -> new Command.Part(id(random), random.nextInt(1 << 20), blob(random));
            case 2 -> new Command.Assembled(id(random), random.nextInt(1 << 20));
            case 3 -> new Command.ChangeSettings(Map.of("steps", random.nextLong(), "foreignKeys", 1L));
            case 4 -> random.nextBoolean() ? new Command.RaiseRules(3) : new Command.HashContent();
            case 5 -> new Command.Register("user/" + random.nextInt(), random.nextBoolean() ? "{}" : null);
            default ->
                new Command.Write(statements(random), Mode.values()[random.nextInt(3)], session(random), key(random));
        };
    }

    private static List<Statement> statements(Random random) {
        List<Statement> statements = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            List<@Nullable Object> positional = new ArrayList<>();
            for (int j = random.nextInt(5); j > 0; j--) {
                positional.add(value(random));
            }
            Map<String, @Nullable Object> named = new LinkedHashMap<>();
            for (int j = random.nextInt(3); j > 0; j--) {
                named.put("n" + j, value(random));
            }
            statements.add(new Statement("SELECT 'é😀\0' " + i, positional, named));
        }
        return statements;
    }

    private static SessionValues session(Random random) {
        return new SessionValues(
                random.nextBoolean() ? random.nextLong() : null,
                random.nextBoolean() ? random.nextLong() : 0,
                random.nextBoolean() ? new Settings(random.nextInt(1 << 9)) : null);
    }

    private static @Nullable IdempotencyKey key(Random random) {
        return random.nextBoolean() ? new IdempotencyKey("k żółw", "00ff") : null;
    }

    private static UUID id(Random random) {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private static byte[] blob(Random random) {
        byte[] blob = new byte[random.nextInt(300)];
        random.nextBytes(blob);
        return blob;
    }

    private static @Nullable Object value(Random random) {
        List<@Nullable Object> values = Arrays.asList(
                null,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                random.nextLong(),
                -0.0,
                Double.MIN_VALUE,
                Double.NEGATIVE_INFINITY,
                random.nextGaussian(),
                "",
                "a\0b",
                "żółw 😀".repeat(random.nextInt(50)),
                blob(random));
        return values.get(random.nextInt(values.size()));
    }

    /** Nodes of the previous release must be able to read these commands while the cluster is upgraded. */
    @Test
    void writesInTheOldFormatWhatThatCanSay() {
        assertThat(CommandCodec.encode(WRITE)[0]).isEqualTo((byte) 1);
        assertThat(CommandCodec.encode(new Command.HashContent())[0]).isEqualTo((byte) 1);
        assertThat(CommandCodec.encode(new Command.Write(List.of(), Mode.UNTIL_FAILURE))[0])
                .isEqualTo((byte) 2);
        assertThat(
                        CommandCodec.encode(new Command.Write(
                                List.of(), Mode.EACH, new SessionValues(null, 0, Settings.NONE), null))[0])
                .isEqualTo((byte) 2);
    }

    @Test
    void refusesBytesThatAreCutOffOrTooManyAnywhere() {
        byte[] bytes = CommandCodec.encode(WRITE);
        for (int length = 0; length < bytes.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(bytes, 0, length);
            assertThatThrownBy(() -> CommandCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> CommandCodec.decode(ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + 1))))
                .hasMessageContaining("unexpected bytes");
    }

    @Test
    void findsATransactionThatIsCutOffWhenItsStatementsAreRead() {
        RecordedStatement one = new RecordedStatement(Statement.of("DELETE FROM t"), new Moment(1, 2));
        byte[] bytes =
                CommandCodec.encode(new Command.Transaction(SessionValues.NONE, null, 1, 2, 2, List.of(one, one)));
        Command cut = CommandCodec.decode(ByteBuffer.wrap(bytes, 0, bytes.length - 1));
        assertThatThrownBy(() -> listed(cut)).hasMessageContaining("truncated");
    }

    @Test
    void neverAllocatesWhatADamagedLengthAsksFor() {
        byte[] huge = {1, 0, 1, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF, 7, 'x'};
        assertThatThrownBy(() -> CommandCodec.decode(ByteBuffer.wrap(huge)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("truncated");
    }

    @RepeatedTest(20)
    void survivesRandomDamage(RepetitionInfo info) {
        Random random = new Random(info.getCurrentRepetition());
        byte[] bytes = CommandCodec.encode(command(random));
        for (int i = 0; i < 500; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                listed(CommandCodec.decode(ByteBuffer.wrap(damaged)));
            } catch (IllegalArgumentException expected) {
                assertThat(expected).hasMessageNotContaining("null");
            }
        }
    }

    @Test
    void namesAVersionItDoesNotKnow() {
        byte[] bytes = CommandCodec.encode(Command.Write.EMPTY);
        bytes[0] = 99;
        assertThatThrownBy(() -> CommandCodec.decode(ByteBuffer.wrap(bytes)))
                .hasMessageContaining("version 99")
                .hasMessageContaining("newer release");
    }

    @Test
    void refusesTextThatIsNotUnicode() {
        Command half = new Command.Write(List.of(Statement.of("SELECT '\uD800'")), Mode.EACH);
        assertThatThrownBy(() -> CommandCodec.encode(half)).hasMessageContaining("surrogate");
    }
}
