package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.table.RunningHash;
import java.util.ArrayList;
import java.util.List;

/** The statements that a transaction's COMMIT appends, already encoded, so that a long one needs no extra memory. */
final class RecordedLog {
    /**
     * The log at some moment.
     *
     * @param digest a hash of the statements' results, which every node compares
     * @param counts what each node has after them. The session's differ after a statement that was not recorded
     */
    record End(int statements, long digest, Counts counts) {}

    private final List<byte[]> encoded = new ArrayList<>();
    private long bytes;
    private End end = new End(0, 0, new Counts(0, 0, 0));

    End end() {
        return end;
    }

    long bytes() {
        return bytes;
    }

    /** Sets the counts that the first statement begins with. */
    void startWith(Counts counts) {
        end = new End(0, 0, counts);
    }

    /** Adds a statement that has run with the counts of the {@link #end}, and returns its size. */
    int add(Execution write) {
        byte[] statement = CommandCodec.encode(write.recorded());
        encoded.add(statement);
        bytes += statement.length;
        end = new End(
                encoded.size(), RunningHash.fold(end.digest, end.statements, List.of(write.result())), write.after());
        return statement.length;
    }

    RecordedStatement get(int position) {
        return CommandCodec.decodeRecorded(encoded.get(position));
    }

    Command.Write asWrite() {
        List<Statement> statements = encoded.stream()
                .map(statement -> CommandCodec.decodeRecorded(statement).statement())
                .toList();
        return new Command.Write(statements, Command.Mode.ATOMIC);
    }

    /** Replaces a statement by one that has the same result. */
    void replace(int position, RecordedStatement recorded) {
        byte[] statement = CommandCodec.encode(recorded);
        bytes += statement.length - encoded.set(position, statement).length;
    }

    void truncate(End earlier) {
        while (encoded.size() > earlier.statements) {
            bytes -= encoded.remove(encoded.size() - 1).length;
        }
        end = earlier;
    }

    List<byte[]> command(SessionValues session, IdempotencyKey key, long base) {
        List<byte[]> command = new ArrayList<>(encoded.size() + 1);
        command.add(CommandCodec.encodeHead(
                new Command.Transaction(session, key, base, end.digest, encoded.size(), List.of()), encoded));
        command.addAll(encoded);
        return command;
    }
}
