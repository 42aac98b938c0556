package io.lightraft.sql.transaction.replay;

import io.lightraft.common.Pieces;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.table.RunningHash;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The statements that a transaction's COMMIT appends, already encoded, so that a long one needs no extra memory. Their rows
 * are in its {@link WriteSet}.
 */
final class RecordedLog implements AutoCloseable {

    /**
     * The log at some moment.
     *
     * @param digest a hash of the statements' results, which every node compares
     * @param counts what each node has after them. The session's differ after a statement that was not recorded
     */
    record End(int statements, long digest, Counts counts) {}

    private final List<byte[]> encoded = new ArrayList<>();
    private final WriteSet writeSet;

    private long bytes;
    private End end = new End(0, 0, new Counts(0, 0, 0));

    RecordedLog(Spool rows) {
        writeSet = new WriteSet(rows);
    }

    End end() {
        return end;
    }

    /** Returns the size of the statements, without their rows. */
    long bytes() {
        return bytes;
    }

    WriteSet writeSet() {
        return writeSet;
    }

    /** Sets the counts that the first statement begins with. */
    void startWith(Counts counts) {
        end = new End(0, 0, counts);
    }

    /** Adds a statement that leaves this result and these counts after those of the {@link #end}, and returns its size. */
    int add(RecordedStatement recorded, StatementResult result, Counts after) {
        byte[] statement = CommandCodec.encode(recorded);
        int position = encoded.size();
        writeSet.addSegment(recorded.rows().map(RowChanges::length).orElse(0L));
        encoded.add(statement);
        bytes += statement.length;
        end = new End(encoded.size(), RunningHash.fold(end.digest, position, List.of(result)), after);
        return statement.length;
    }

    RecordedStatement get(int position) {
        return CommandCodec.decodeRecorded(encoded.get(position), length -> writeSet.read(position));
    }

    Stream<RecordedStatement> statements() {
        return IntStream.range(0, encoded.size()).mapToObj(this::get);
    }

    /** Replaces a statement without rows by one that has the same result. */
    void replace(int position, RecordedStatement recorded) {
        byte[] statement = CommandCodec.encode(recorded);
        bytes += statement.length - encoded.set(position, statement).length;
    }

    /** Also drops the pending rows. */
    void truncate(End earlier) {
        while (encoded.size() > earlier.statements) {
            bytes -= encoded.remove(encoded.size() - 1).length;
        }
        writeSet.truncate(encoded.size());
        end = earlier;
    }

    /** Returns the encoded command. It reads the rows only when it gets to them. */
    InputStream command(SessionValues session, IdempotencyKey key, long base) {
        byte[] head = CommandCodec.encodeHead(
                new Command.Transaction(session, key, base, end.digest, encoded.size(), List.of()), encoded);
        return Pieces.joinStreams(1 + 2 * encoded.size(), piece -> {
            int position = (piece - 1) / 2;
            if (piece == 0 || piece % 2 == 1) {
                return new ByteArrayInputStream(piece == 0 ? head : encoded.get(position));
            }
            return writeSet.read(position);
        });
    }

    @Override
    public void close() {
        writeSet.close();
    }
}
