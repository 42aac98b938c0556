package io.lightraft.sql.command;

import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes commands, with {@link ValueCodec} for numbers and values. The log keeps these bytes, so any
 * change needs a new format version, which is the first byte. A command is written in the oldest format that can
 * express it. So nodes of the previous release can read it during an upgrade, and the hashes of idempotency keys don't
 * change.
 */
public final class CommandCodec {

    /** The format version in which transactions are written, unless a statement has more than its moment. */
    private static final int TRANSACTION_FORMAT = 2;

    // The flags with which a write or a transaction begins.
    private static final int ATOMIC = 1;
    private static final int HAS_ROWID = 2;
    private static final int HAS_KEY = 4;
    /** Marks a transaction in format 1. It is no longer written. */
    private static final int RECORDED = 8;

    private static final int HAS_CHANGES = 16;
    /** The flag for {@link Mode#UNTIL_FAILURE}, from format 2 on. */
    private static final int UNTIL_FAILURE = 32;

    private static final int HAS_SETTINGS = 64;

    /** The pseudo-statement that stands for {@link Command.HashContent} in format 1. No client can use this name. */
    private static final String HASH_CONTENT = "_lightraft_hash_content";

    // The kinds of command. From format 2 on, the kind is the second byte.
    private static final byte WRITE = 0;
    private static final byte TRANSACTION = 1;
    private static final byte PART = 2;
    private static final byte ASSEMBLED = 3;
    private static final byte CHANGE_SETTINGS = 4;
    private static final byte RAISE_RULES = 5;
    private static final byte LOAD = 6;
    private static final byte REGISTER = 7;
    private static final byte RAISE_RULES_WITH_ENGINES = 8;
    private static final byte FAILED_WRITE = 9;
    private static final byte BUILD_INDEX = 10;
    private static final byte SET_STATISTICS = 11;
    private static final byte PREBUILD = 12;
    private static final byte SEEDED_WRITE = 13;
    private static final byte IMPORT = 20;
    private static final byte SEEDED_IMPORT = 21;

    /** The first format version. It has only writes, and no byte for the kind. */
    private static final int FORMAT_1 = 1;

    /** The format version of the other commands that format 1 can't express. */
    private static final int FORMAT_2 = 2;

    /** The format version that added {@link #LOAD} and {@link #REGISTER}. */
    private static final int FORMAT_3 = 3;

    /** The format version that added {@link #RAISE_RULES_WITH_ENGINES} and {@link #IMPORT}. */
    private static final int FORMAT_5 = 5;

    /** The format version that added {@link #FAILED_WRITE}. */
    private static final int FORMAT_6 = 6;

    /** The format version that added {@link #BUILD_INDEX}, {@link #SET_STATISTICS}, {@link #PREBUILD} and pins. */
    private static final int FORMAT_8 = 8;

    /** The format version that added {@link RowChanges}. */
    private static final int FORMAT_9 = 9;

    /** The format version that added {@link Command.Transaction#LOCKED_BASE}. */
    private static final int FORMAT_10 = 10;

    /** The format version that added {@link Seed.Strong}. */
    private static final int FORMAT_11 = 11;

    /** Begins a recorded statement that has {@link PinnedRowids}. Others begin with their clock, which is never this. */
    private static final long HAS_PINS = Long.MIN_VALUE;

    /** Begins a recorded statement that has {@link ReachedRows}. They are followed by the statement as without them. */
    private static final long HAS_REACH = Long.MIN_VALUE + 1;

    /** Like {@link #HAS_REACH}, for a {@link SchemaOverlay}, which comes before all else. */
    private static final long HAS_OVERLAY = Long.MIN_VALUE + 2;

    /** Begins a recorded statement that has {@link RowChanges}. They follow the statement as it is without them. */
    private static final long HAS_ROWS = Long.MIN_VALUE + 3;

    /** Begins a {@link Moment} that has a {@link Seed.Strong}. */
    private static final long HAS_STRONG_SEED = Long.MIN_VALUE + 4;

    private static final int SHA256_BYTES = 32;

    /** The format, the kind and the replace flag of a load, followed by the file's length and hash. */
    private static final int BYTES_BEFORE_FILE = 3 + Long.BYTES + SHA256_BYTES;

    private CommandCodec() {}

    /**
     * Encodes a command. For a load or an import, encodes only the part before the packed file.
     *
     * @throws IllegalArgumentException for text that is not valid Unicode, or a value of a type that SQLite lacks
     */
    public static byte[] encode(Command command) {
        return ValueCodec.bytes(out -> write(out, command));
    }

    /**
     * Encodes one statement of a transaction, without the {@linkplain RowChanges#bytes bytes of its rows}, which the caller
     * appends. The statements follow the head; see {@link #encodeHead}.
     */
    public static byte[] encode(RecordedStatement recorded) {
        return ValueCodec.bytes(out -> write(out, recorded));
    }

    /**
     * Decodes what {@link #encode(RecordedStatement)} has returned.
     *
     * @param rowBytes given their length, reads the bytes of its rows
     */
    public static RecordedStatement decodeRecorded(byte[] encoded, LongFunction<InputStream> rowBytes) {
        return ValueCodec.reading(() -> readRecorded(
                new DataInputStream(new ByteArrayInputStream(encoded)), length -> () -> rowBytes.apply(length)));
    }

    /** Encodes what precedes a transaction's encoded statements, which the caller appends. */
    public static byte[] encodeHead(Command.Transaction transaction, List<byte[]> statements) {
        int least = formatOfBase(transaction.base());
        int format = statements.stream().mapToInt(CommandCodec::formatOf).reduce(least, Math::max);
        return ValueCodec.bytes(out -> writeHead(out, transaction, format));
    }

    private static int formatOfBase(long base) {
        if (base == Command.Transaction.LOCKED_BASE) {
            return FORMAT_10;
        }
        return base == Command.Transaction.ANY_BASE ? FORMAT_9 : TRANSACTION_FORMAT;
    }

    private static int formatOf(byte[] statement) {
        long start = ByteBuffer.wrap(statement).getLong();
        if (start == HAS_STRONG_SEED) {
            return FORMAT_11;
        } else if (start == HAS_ROWS) {
            return FORMAT_9;
        }
        return start == HAS_PINS || start == HAS_REACH || start == HAS_OVERLAY ? FORMAT_8 : TRANSACTION_FORMAT;
    }

    private static void write(DataOutputStream out, Command command) throws IOException {
        switch (command) {
            case Command.HashContent _ -> write(out, new Command.Write(List.of(Statement.of(HASH_CONTENT)), Mode.EACH));
            case Command.Write write -> writeStatements(out, write);
            case Command.Transaction transaction -> {
                List<byte[]> statements = new ArrayList<>();
                transaction.statements().forEach(recorded -> statements.add(encode(recorded)));
                out.write(encodeHead(transaction, statements));
                Iterator<byte[]> encoded = statements.iterator();
                for (RecordedStatement recorded : transaction.statements()) {
                    out.write(encoded.next());
                    if (recorded.rows().isPresent()) {
                        recorded.rows().get().bytes().get().transferTo(out);
                    }
                }
            }
            case Command.Load load -> {
                writeKind(out, FORMAT_3, LOAD);
                out.writeBoolean(load.replace());
                out.writeLong(load.bytes());
                out.write(load.sha256());
            }
            case Command.Import rows -> {
                if (rows.seed().isPresent()) {
                    writeKind(out, FORMAT_11, SEEDED_IMPORT);
                } else {
                    writeKind(out, FORMAT_5, IMPORT);
                }
                ImportCodec.writeHead(out, rows);
            }
            case Command.Register register -> {
                writeKind(out, FORMAT_3, REGISTER);
                ValueCodec.writeText(out, register.name());
                ValueCodec.writeValue(out, register.value());
            }
            case Command.FailedWrite failed -> {
                writeKind(out, FORMAT_6, FAILED_WRITE);
                writeKey(out, failed.key());
                ValueCodec.writeBytes(out, ResultCodec.encode(failed.results()));
            }
            case Command.Part part -> {
                writeKind(out, FORMAT_2, PART);
                write(out, part.command());
                ValueCodec.writeVarint(out, part.number());
                ValueCodec.writeBytes(out, part.bytes());
            }
            case Command.Assembled assembled -> {
                writeKind(out, FORMAT_2, ASSEMBLED);
                write(out, assembled.command());
                ValueCodec.writeVarint(out, assembled.parts());
            }
            case Command.ChangeSettings settings -> {
                writeKind(out, FORMAT_2, CHANGE_SETTINGS);
                ValueCodec.writeVarint(out, settings.changes().size());
                for (Map.Entry<String, Long> change : settings.changes().entrySet()) {
                    ValueCodec.writeText(out, change.getKey());
                    out.writeLong(change.getValue());
                }
            }
            case Command.RaiseRules raise -> writeRules(out, raise);
            case Command.BuildIndex build -> {
                writeKind(out, FORMAT_8, BUILD_INDEX);
                ValueCodec.writeText(out, build.step().name());
                ValueCodec.writeText(out, build.sql());
                ValueCodec.writeVarint(out, build.size().rows());
                ValueCodec.writeVarint(out, build.size().runs());
                ValueCodec.writeVarint(out, build.size().droppedKeys());
            }
            case Command.SetStatistics statistics -> writeStatistics(out, statistics);
            case Command.Prebuild prebuild -> {
                writeKind(out, FORMAT_8, PREBUILD);
                ValueCodec.writeText(out, prebuild.sql());
            }
        }
    }

    private static void writeKind(DataOutputStream out, int format, byte kind) throws IOException {
        out.writeByte(format);
        out.writeByte(kind);
    }

    private static void writeStatements(DataOutputStream out, Command.Write write) throws IOException {
        boolean fitsFormat1 =
                write.mode() != Mode.UNTIL_FAILURE && write.session().settings() == null;
        if (write.seed().isPresent()) {
            writeKind(out, FORMAT_11, SEEDED_WRITE);
            write.seed().get().write(out);
        } else if (fitsFormat1) {
            out.writeByte(FORMAT_1);
        } else {
            writeKind(out, FORMAT_2, WRITE);
        }
        writeSession(out, write.mode(), write.session(), write.key());
        ValueCodec.writeVarint(out, write.statements().size());
        for (Statement statement : write.statements()) {
            write(out, statement);
        }
    }

    private static void writeRules(DataOutputStream out, Command.RaiseRules raise) throws IOException {
        if (raise.engines().isEmpty()) {
            writeKind(out, FORMAT_2, RAISE_RULES);
            ValueCodec.writeVarint(out, raise.version());
        } else {
            writeKind(out, FORMAT_5, RAISE_RULES_WITH_ENGINES);
            ValueCodec.writeVarint(out, raise.version());
            ValueCodec.writeText(out, raise.engines());
        }
    }

    private static void writeStatistics(DataOutputStream out, Command.SetStatistics statistics) throws IOException {
        writeKind(out, FORMAT_8, SET_STATISTICS);
        ValueCodec.writeText(out, statistics.table());
        ValueCodec.writeVarint(out, statistics.rows().size());
        for (Command.SetStatistics.Row row : statistics.rows()) {
            ValueCodec.writeValue(out, row.index());
            ValueCodec.writeText(out, row.stat());
        }
    }

    private static void writeHead(DataOutputStream out, Command.Transaction transaction, int format)
            throws IOException {
        writeKind(out, format, TRANSACTION);
        writeSession(out, Mode.EACH, transaction.session(), transaction.key());
        out.writeLong(transaction.base());
        out.writeLong(transaction.digest());
        ValueCodec.writeVarint(out, transaction.count());
    }

    private static void write(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private static void write(DataOutputStream out, RecordedStatement recorded) throws IOException {
        if (recorded.rows().isPresent()) {
            out.writeLong(HAS_ROWS);
        }
        if (recorded.overlay().isPresent()) {
            out.writeLong(HAS_OVERLAY);
            write(out, recorded.overlay().get());
        }
        if (!recorded.reach().isEmpty()) {
            out.writeLong(HAS_REACH);
            ValueCodec.writeVarint(out, recorded.reach().size());
            for (ReachedRows rows : recorded.reach()) {
                ValueCodec.writeText(out, rows.table());
                ValueCodec.writeVarint(out, rows.size());
                for (long rowid : rows.rowids().toArray()) {
                    out.writeLong(rowid);
                }
            }
        }
        if (!recorded.pins().isEmpty()) {
            out.writeLong(HAS_PINS);
            ValueCodec.writeVarint(out, recorded.pins().size());
            for (PinnedRowids pin : recorded.pins()) {
                ValueCodec.writeText(out, pin.table());
                out.writeLong(pin.first());
                out.writeLong(pin.last());
            }
        }
        write(out, recorded.moment());
        write(out, recorded.statement());
        if (recorded.rows().isPresent()) {
            RowChangesCodec.writeHead(out, recorded.rows().get());
        }
    }

    private static void write(DataOutputStream out, Moment moment) throws IOException {
        switch (moment.seed()) {
            case Seed.Strong strong -> {
                out.writeLong(HAS_STRONG_SEED);
                out.writeLong(moment.clockMillis());
                strong.write(out);
            }
            case Seed.Weak weak -> {
                out.writeLong(moment.clockMillis());
                out.writeLong(weak.bits());
            }
        }
    }

    private static void write(DataOutputStream out, SchemaOverlay overlay) throws IOException {
        ValueCodec.writeVarint(out, overlay.withoutTriggers().size());
        for (String table : overlay.withoutTriggers()) {
            ValueCodec.writeText(out, table);
        }
        ValueCodec.writeVarint(out, overlay.triggers().size());
        for (SchemaOverlay.Trigger trigger : overlay.triggers()) {
            ValueCodec.writeText(out, trigger.name());
            ValueCodec.writeText(out, trigger.table());
            ValueCodec.writeText(out, trigger.sql());
        }
        ValueCodec.writeBytes(out, ResultCodec.encode(overlay.answer().stream().toList()));
    }

    private static void write(DataOutputStream out, Statement statement) throws IOException {
        ValueCodec.writeText(out, statement.sql());
        ValueCodec.writeVarint(out, statement.positional().size());
        for (Object value : statement.positional()) {
            ValueCodec.writeValue(out, value);
        }
        ValueCodec.writeVarint(out, statement.named().size());
        for (Map.Entry<String, @Nullable Object> entry : statement.named().entrySet()) {
            ValueCodec.writeText(out, entry.getKey());
            ValueCodec.writeValue(out, entry.getValue());
        }
    }

    private static void writeSession(
            DataOutputStream out, Mode mode, SessionValues session, @Nullable IdempotencyKey key) throws IOException {
        Long rowid = session.rowid();
        Settings settings = session.settings();
        int modeFlag = switch (mode) {
            case ATOMIC -> ATOMIC;
            case UNTIL_FAILURE -> UNTIL_FAILURE;
            case EACH -> 0;
        };
        out.writeByte(modeFlag
                | flagIf(rowid != null, HAS_ROWID)
                | flagIf(key != null, HAS_KEY)
                | flagIf(session.changes() != 0, HAS_CHANGES)
                | flagIf(settings != null, HAS_SETTINGS));
        if (rowid != null) {
            out.writeLong(rowid);
        }
        if (session.changes() != 0) {
            out.writeLong(session.changes());
        }
        if (settings != null) {
            ValueCodec.writeVarint(out, settings.bits());
        }
        if (key != null) {
            writeKey(out, key);
        }
    }

    private static void writeKey(DataOutputStream out, IdempotencyKey key) throws IOException {
        ValueCodec.writeText(out, key.text());
        ValueCodec.writeText(out, key.requestHash());
    }

    private static int flagIf(boolean condition, int flag) {
        return condition ? flag : 0;
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the bytes are not a command in a format that this release knows
     */
    public static Command decode(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        return decode(() -> new ByteArrayInputStream(copy));
    }

    /**
     * Decodes a command that may be long. A transaction's statements and a loaded file are read on demand.
     *
     * @param source supplies the bytes, each time from their start
     */
    public static Command decode(Supplier<InputStream> source) {
        return ValueCodec.reading(() -> {
            DataInputStream in = new DataInputStream(source.get());
            int version = in.readByte();
            if (version < FORMAT_1 || version > Rules.NEWEST.version()) {
                throw new IllegalArgumentException(
                        "command format version " + version + " is not supported by this release (it supports up to "
                                + Rules.NEWEST.version() + "); start a newer release");
            }
            byte kind = version == FORMAT_1 ? WRITE : in.readByte();
            Command command = read(in, kind, source);
            boolean restIsReadOnDemand =
                    command instanceof Command.Transaction || kind == LOAD || command instanceof Command.Import;
            if (!restIsReadOnDemand && in.read() >= 0) {
                throw new IllegalArgumentException("invalid command: unexpected bytes after its end");
            }
            return command;
        });
    }

    private static Command read(DataInputStream in, byte kind, Supplier<InputStream> source) throws IOException {
        return switch (kind) {
            case WRITE -> readWrite(in);
            case SEEDED_WRITE -> readSeededWrite(in);
            case FAILED_WRITE -> new Command.FailedWrite(readKey(in), ResultCodec.decode(ValueCodec.readBytes(in)));
            case TRANSACTION -> {
                Head head = readHead(in);
                yield new Command.Transaction(
                        head.session,
                        head.key,
                        in.readLong(),
                        in.readLong(),
                        ValueCodec.readCount(in),
                        () -> recorded(source));
            }
            case PART -> new Command.Part(readId(in), ValueCodec.readCount(in), ValueCodec.readBytes(in));
            case ASSEMBLED -> new Command.Assembled(readId(in), ValueCodec.readCount(in));
            case CHANGE_SETTINGS -> {
                Map<String, Long> changes = new LinkedHashMap<>();
                for (int i = ValueCodec.readCount(in); i > 0; i--) {
                    changes.put(ValueCodec.readText(in), in.readLong());
                }
                yield new Command.ChangeSettings(changes);
            }
            case IMPORT, SEEDED_IMPORT -> ImportCodec.read(in, kind == SEEDED_IMPORT, source);
            case REGISTER -> new Command.Register(ValueCodec.readText(in), (String) ValueCodec.readValue(in));
            case RAISE_RULES -> new Command.RaiseRules(ValueCodec.readCount(in));
            case RAISE_RULES_WITH_ENGINES -> new Command.RaiseRules(ValueCodec.readCount(in), ValueCodec.readText(in));
            case BUILD_INDEX ->
                new Command.BuildIndex(
                        Command.BuildIndex.Step.valueOf(ValueCodec.readText(in)),
                        ValueCodec.readText(in),
                        new Command.BuildIndex.Size(
                                ValueCodec.readCount(in), ValueCodec.readCount(in), ValueCodec.readCount(in)));
            case SET_STATISTICS ->
                new Command.SetStatistics(ValueCodec.readText(in), ValueCodec.readList(in, () -> readStatistic(in)));
            case PREBUILD -> new Command.Prebuild(ValueCodec.readText(in));
            case LOAD ->
                new Command.Load(in.readBoolean(), in.readLong(), in.readNBytes(SHA256_BYTES), () -> file(source));
            default ->
                throw new IllegalArgumentException("unknown kind of command " + kind + "; start a newer release");
        };
    }

    /** Whether a command is a {@link Command.Part} or {@link Command.Assembled}, by its first bytes. */
    public static boolean isOfParts(byte[] bytes, int offset) {
        return bytes.length > offset + 1
                && bytes[offset] == FORMAT_2
                && (bytes[offset + 1] == PART || bytes[offset + 1] == ASSEMBLED);
    }

    /** Whether a {@link Command.Load} begins at the offset. */
    public static boolean isLoad(byte[] bytes, int offset) {
        return bytes.length > offset + 1 && bytes[offset] == FORMAT_3 && bytes[offset + 1] == LOAD;
    }

    /** Whether a {@link Command.RaiseRules} begins at the offset. */
    public static boolean isRaiseRules(byte[] bytes, int offset) {
        return bytes.length > offset + 1
                && bytes[offset] >= FORMAT_2
                && (bytes[offset + 1] == RAISE_RULES || bytes[offset + 1] == RAISE_RULES_WITH_ENGINES);
    }

    /** Whether a command that begins with these bytes is decoded bit by bit: a transaction or an import. */
    public static boolean isStreamed(byte[] start) {
        return start.length > 1
                && start[0] >= FORMAT_2
                && (start[1] == TRANSACTION || start[1] == IMPORT || start[1] == SEEDED_IMPORT);
    }

    private static InputStream file(Supplier<InputStream> command) {
        InputStream in = command.get();
        return ValueCodec.reading(() -> {
            in.skipNBytes(BYTES_BEFORE_FILE);
            return in;
        });
    }

    private static Command readWrite(DataInputStream in) throws IOException {
        Head head = readHead(in);
        if ((head.flags & RECORDED) != 0) {
            return readOldTransaction(in, head);
        }
        List<Statement> statements = ValueCodec.readList(in, () -> readStatement(in));
        if (statements.size() == 1 && statements.get(0).sql().equals(HASH_CONTENT)) {
            return new Command.HashContent();
        }
        return new Command.Write(statements, mode(head.flags), head.session, head.key);
    }

    private static Command.Write readSeededWrite(DataInputStream in) throws IOException {
        Seed.Strong seed = Seed.Strong.read(in);
        Head head = readHead(in);
        List<Statement> statements = ValueCodec.readList(in, () -> readStatement(in));
        return new Command.Write(statements, mode(head.flags), head.session, head.key, Optional.of(seed));
    }

    private static Mode mode(int flags) {
        if ((flags & ATOMIC) != 0) {
            return Mode.ATOMIC;
        }
        return (flags & UNTIL_FAILURE) != 0 ? Mode.UNTIL_FAILURE : Mode.EACH;
    }

    /** Reads a transaction of format 1, in which the moments of all statements came before the first. */
    private static Command readOldTransaction(DataInputStream in, Head head) throws IOException {
        long base = in.readLong();
        long digest = in.readLong();
        Iterator<Moment> moments = ValueCodec.readList(in, () -> readMoment(in)).iterator();
        List<RecordedStatement> statements =
                ValueCodec.readList(in, () -> new RecordedStatement(readStatement(in), moments.next()));
        return new Command.Transaction(head.session, head.key, base, digest, statements.size(), statements);
    }

    private record Head(
            int flags, SessionValues session, @Nullable IdempotencyKey key) {}

    private static Head readHead(DataInputStream in) throws IOException {
        int flags = in.readByte();
        Long rowid = (flags & HAS_ROWID) != 0 ? in.readLong() : null;
        long changes = (flags & HAS_CHANGES) != 0 ? in.readLong() : 0;
        Settings settings = (flags & HAS_SETTINGS) != 0 ? new Settings(ValueCodec.readCount(in)) : null;
        IdempotencyKey key = (flags & HAS_KEY) != 0 ? readKey(in) : null;
        return new Head(flags, new SessionValues(rowid, changes, settings), key);
    }

    /** Reads the statements after the head, one at a time. */
    private static Iterator<RecordedStatement> recorded(Supplier<InputStream> source) {
        DataInputStream in = new DataInputStream(source.get());
        int count = ValueCodec.reading(() -> {
            in.readShort(); // version and kind
            readHead(in);
            in.readLong(); // base
            in.readLong(); // digest
            return ValueCodec.readCount(in);
        });
        RowChangesCodec.Reader rows = new RowChangesCodec.Reader(in);
        return ValueCodec.iterate(count, () -> {
            rows.skipUnread();
            return readRecorded(in, rows::bytes);
        });
    }

    private static RecordedStatement readRecorded(DataInputStream in, LongFunction<Supplier<InputStream>> rowBytes)
            throws IOException {
        long head = in.readLong();
        if (head == HAS_ROWS) {
            Moment moment = readMoment(in);
            return new RecordedStatement(readStatement(in), moment, RowChangesCodec.readHead(in, rowBytes));
        }

        Optional<SchemaOverlay> overlay = head == HAS_OVERLAY ? Optional.of(readOverlay(in)) : Optional.empty();
        long first = head == HAS_OVERLAY ? in.readLong() : head;
        List<ReachedRows> reach = first == HAS_REACH ? ValueCodec.readList(in, () -> readReach(in)) : List.of();
        long start = first == HAS_REACH ? in.readLong() : first;
        List<PinnedRowids> pins = start == HAS_PINS ? ValueCodec.readList(in, () -> readPin(in)) : List.of();
        Moment moment = start == HAS_PINS ? readMoment(in) : readMoment(start, in);
        return new RecordedStatement(readStatement(in), moment, pins, reach, overlay);
    }

    private static SchemaOverlay readOverlay(DataInputStream in) throws IOException {
        return new SchemaOverlay(
                ValueCodec.readList(in, () -> ValueCodec.readText(in)),
                ValueCodec.readList(
                        in,
                        () -> new SchemaOverlay.Trigger(
                                ValueCodec.readText(in), ValueCodec.readText(in), ValueCodec.readText(in))),
                ResultCodec.decode(ValueCodec.readBytes(in)).stream().findFirst());
    }

    private static ReachedRows readReach(DataInputStream in) throws IOException {
        String table = ValueCodec.readText(in);
        LongStream.Builder rowids = LongStream.builder();
        for (int left = ValueCodec.readCount(in); left > 0; left--) {
            rowids.add(in.readLong());
        }
        return new ReachedRows(table, rowids.build());
    }

    private static PinnedRowids readPin(DataInputStream in) throws IOException {
        return new PinnedRowids(ValueCodec.readText(in), in.readLong(), in.readLong());
    }

    private static Command.SetStatistics.Row readStatistic(DataInputStream in) throws IOException {
        return new Command.SetStatistics.Row((String) ValueCodec.readValue(in), ValueCodec.readText(in));
    }

    private static IdempotencyKey readKey(DataInputStream in) throws IOException {
        return new IdempotencyKey(ValueCodec.readText(in), ValueCodec.readText(in));
    }

    private static UUID readId(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    private static Moment readMoment(DataInputStream in) throws IOException {
        return readMoment(in.readLong(), in);
    }

    private static Moment readMoment(long start, DataInputStream in) throws IOException {
        return start == HAS_STRONG_SEED
                ? new Moment(in.readLong(), Seed.Strong.read(in))
                : new Moment(start, in.readLong());
    }

    private static Statement readStatement(DataInputStream in) throws IOException {
        String sql = ValueCodec.readText(in);
        PackedValues.Builder positional = new PackedValues.Builder();
        for (int left = ValueCodec.readCount(in); left > 0; left--) {
            positional.add(ValueCodec.readValue(in));
        }
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        for (int left = ValueCodec.readCount(in); left > 0; left--) {
            named.put(ValueCodec.readText(in).intern(), ValueCodec.readValue(in)); // statements repeat their names
        }
        return new Statement(sql, positional.build(), named.isEmpty() ? Map.of() : named);
    }
}
