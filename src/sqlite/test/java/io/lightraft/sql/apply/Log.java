package io.lightraft.sql.apply;

import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.RunningHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/** Builds committed entries for tests, numbered consecutively after a given index. */
public final class Log {

    /** Limits under which one short statement may fill a table, without running on a leader first. */
    public static final ClusterLimits ROOMY = new ClusterLimits(
            2_000_000_000, 32 << 20, 32 << 20, 32 << 20, ClusterLimits.DEFAULT.keyLifetimeMillis(), false);

    private static final UUID INCARNATION = new UUID(1, 2);

    private long index;

    public Log(long lastIndex) {
        index = lastIndex;
    }

    public CommittedEntry entry(Command command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(CommandCodec.encode(command));
        if (command instanceof Command.Load load) {
            try {
                load.packedFile().get().transferTo(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return entry(bytes.toByteArray());
    }

    public CommittedEntry entry(byte[] command) {
        index++;
        EntryHeader header = new EntryHeader(1, 1_700_000_000_000L + index, index, INCARNATION, index);
        return new CommittedEntry(index, 1, header, ByteBuffer.wrap(command), null);
    }

    public CommittedEntry entry(String... statements) {
        return entry(command(false, statements));
    }

    CommittedEntry atomic(String... statements) {
        return entry(command(true, statements));
    }

    public CommittedEntry empty(@Nullable ConfState conf) {
        return new CommittedEntry(++index, 2, null, ByteBuffer.allocate(0), conf);
    }

    /** Returns a copy of the entry that throws an OutOfMemoryError when it is applied while the condition holds. */
    static CommittedEntry withoutMemory(CommittedEntry entry, BooleanSupplier holds) {
        List<Member> members = new AbstractList<>() {
            @Override
            public Member get(int index) {
                throw new OutOfMemoryError("Java heap space");
            }

            @Override
            public int size() {
                return holds.getAsBoolean() ? 1 : 0;
            }
        };
        return new CommittedEntry(
                entry.index(), entry.term(), entry.header(), entry.command(), entry.confState(), members);
    }

    /** Returns a command that replaces the database by a SQLite file. */
    static Command.Load load(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(bytes);
        }
        return new Command.Load(
                true, bytes.length, Sha256.begin().digest(bytes), () -> new ByteArrayInputStream(packed.toByteArray()));
    }

    static Command.Write command(boolean atomic, String... statements) {
        return Commands.write(Arrays.stream(statements).map(Statement::of).toList(), atomic, null);
    }

    static List<List<StatementResult>> apply(SqliteStateMachine machine, CommittedEntry... entries) {
        return machine.apply(List.of(entries));
    }

    /** Applies non-atomic statements as the machine's next entry. */
    public static List<StatementResult> run(SqliteStateMachine machine, String... statements) {
        Log log = new Log(machine.applied().index());
        return machine.apply(new ArrayList<>(List.of(log.entry(statements)))).get(0);
    }

    /**
     * Returns the command that an interactive transaction would record. The statements run on a second write connection
     * and are rolled back.
     */
    static Command recorded(SqliteStateMachine node, Command.Write command, Random random) throws SQLException {
        return recorded(node, command, random, 1_700_000_000_000L);
    }

    static Command recorded(SqliteStateMachine node, Command.Write command, Random random, long clockMillis)
            throws SQLException {
        SessionValues session = new SessionValues(0L, 0, command.session().settings());
        List<RecordedStatement> statements = new ArrayList<>();
        long digest = 0;
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            Settings settings = session.settings();
            writer.settings().use(settings != null ? settings : node.limits().settings());
            writer.begin();
            executor.start(session, 0);
            for (Statement statement : command.statements()) {
                RecordedStatement recorded =
                        new RecordedStatement(statement, new Moment(clockMillis, random.nextLong()));
                digest = RunningHash.fold(digest, statements.size(), List.of(executor.step(recorded)));
                statements.add(recorded);
            }
            long base = writer.number("SELECT last_sql_index FROM main._lightraft_state");
            return new Command.Transaction(session, null, base, digest, statements.size(), statements);
        } catch (CommandExecutor.TransactionLost lost) {
            return command;
        }
    }
}
