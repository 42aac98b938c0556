package io.lightraft.sql.apply;

import io.lightraft.common.PrivateFiles;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.RunningHash;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteLimits;

/**
 * One attempt to apply a {@link Command.Import}, in a transaction of its own. The rows are unpacked into a file that is
 * attached meanwhile, so SQLite copies them without a call to Java for each value.
 *
 * <p>Any failure rolls the transaction back. If a range of rows failed, the next attempt inserts that range row by
 * row, to find the culprit. The entry's results are then its step, rowid and line, followed by the failure.
 */
final class ImportRunner {

    private static final int ROWS_PER_STATEMENT = 5_000;
    private static final int BUFFER_BYTES = 256 << 10;

    private static final List<Column> CULPRIT =
            List.of(new Column("step", null), new Column("row", null), new Column("line", null));

    /** The row and line in the results if no single row is to blame. */
    private static final long NO_ROW = 0;

    private static final Failed DAMAGED = new Failed(SqlErrors.NOT_DONE, "the rows were damaged in transit");
    private static final Failed FOREIGN_KEY = new Failed(SqlErrors.CONSTRAINT, "FOREIGN KEY constraint failed");

    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final DecodedEntry work;
    private final EntryHeader header;
    private final File file;
    private final Rules rules;

    private int stepNumber;
    /** The number of the current range of rows, counted over all steps. */
    private int rangeNumber;

    /** Whether the next INSERT runs without the update listeners. */
    private boolean unwatched;

    /** Counts the statements, so that each gets different random values. */
    private long statements;

    private long inserted;

    private Optional<Seed.Strong> seed = Optional.empty();

    ImportRunner(OpenDatabase database, DecodedEntry work, EntryHeader header) {
        writer = database.writer();
        executor = database.executor();
        this.work = work;
        this.header = header;
        file = new File(database.file() + ".import");
        rules = new Rules(database.rulesVersion());
    }

    CommandOutcome run(Command.Import command, AppliedState from) throws TransactionLost, SQLException {
        seed = command.seed();
        try {
            attach(command);
            executor.start(command.session(), from.lastInsertRowid());
            for (ImportStep step : command.steps()) {
                run(step);
                stepNumber++;
            }
            StatementResult.Changed last = executor.counted();
            StatementResult.Changed all = new StatementResult.Changed(inserted, last.lastInsertRowid());
            return CommandOutcome.ran(List.of(rules.countsImportedRows() ? all : last), last);
        } finally {
            file.delete(); // where an open file can't be deleted, the next import overwrites it
        }
    }

    private void attach(Command.Import command) throws TransactionLost, SQLException {
        try {
            unpack(command);
        } catch (ZipException | EOFException e) {
            throw refuse(DAMAGED);
        } catch (IOException e) {
            throw LoadedDatabase.failure(e, command.bytes(), file.toPath());
        }
        writer.markForReopen(); // detaches the file, which SQLite can't do within the transaction
        writer.connection().setLimit(SQLiteLimits.SQLITE_LIMIT_ATTACHED, 1);
        writer.execute("ATTACH ? AS " + ImportStep.SCHEMA, file.getAbsolutePath());
    }

    private void unpack(Command.Import command) throws IOException {
        Inflater inflater = new Inflater();
        try (InputStream in = new InflaterInputStream(command.packedRows().get(), inflater, BUFFER_BYTES);
                RandomAccessFile out =
                        new RandomAccessFile(PrivateFiles.ensure(file.toPath()).toFile(), "rw")) {
            out.setLength(0);
            out.seek(ImportStep.PAGE_BYTES);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; ) {
                out.write(buffer, 0, count);
            }
            out.seek(command.bytes());
            out.readFully(buffer, 0, ImportStep.PAGE_BYTES); // the first page comes last
            out.setLength(command.bytes());
            out.seek(0);
            out.write(buffer, 0, ImportStep.PAGE_BYTES);
        } finally {
            inflater.end();
        }
    }

    private void run(ImportStep step) throws TransactionLost, SQLException {
        switch (step.kind()) {
            case UNWATCHED_IF ->
                unwatched = execute(step, List.of()) instanceof StatementResult.Rows found
                        && !found.rows().isEmpty();
            case INSERT -> {
                writer.pauseUpdateListeners(unwatched);
                try {
                    insert(step);
                } finally {
                    unwatched = false;
                    writer.pauseUpdateListeners(false);
                }
            }
            case STATEMENT, FOREIGN_KEY_CHECK -> runAndCheck(step);
        }
    }

    /** The query of a foreign key check returns the rowid of a row that violates the key. */
    private void runAndCheck(ImportStep step) throws TransactionLost, SQLException {
        StatementResult result = execute(step, List.of());
        if (result instanceof Failed failed) {
            throw refuse(failed);
        }
        if (result instanceof StatementResult.Rows found && !found.rows().isEmpty()) {
            Object violatingRow = found.rows().get(0).get(0);
            if (violatingRow instanceof Long row) {
                throw refuseRow(FOREIGN_KEY, row);
            }
        }
    }

    private void insert(ImportStep step) throws TransactionLost, SQLException {
        for (long first = step.first(); first <= step.last(); first += ROWS_PER_STATEMENT, rangeNumber++) {
            long last = Math.min(step.last(), first + ROWS_PER_STATEMENT - 1);
            Failed known = work.lost().get(rangeNumber);
            if (known != null) {
                throw findCulprit(step, first, last, known);
            }
            if (execute(step, List.of(first, last)) instanceof Failed failed) {
                work.lost().put(rangeNumber, failed);
                throw new TransactionLost(rangeNumber, failed);
            }
            inserted += executor.counted().rowsAffected();
        }
    }

    private TransactionLost findCulprit(ImportStep step, long first, long last, Failed ofRange) throws SQLException {
        for (long row = first; row <= last; row++) {
            if (execute(step, List.of(row, row)) instanceof Failed failed) {
                return refuseRow(failed, row);
            }
        }
        return refuse(ofRange);
    }

    private StatementResult execute(ImportStep step, List<@Nullable Object> range) throws SQLException {
        Moment moment = seed.isPresent()
                ? new Moment(header.clockMillis(), seed.get().ofStatement(statements++))
                : new Moment(header.clockMillis(), RunningHash.foldValues(header.seed(), statements++));
        try {
            return executor.repeat(new RecordedStatement(new Statement(step.sql(), range, Map.of()), moment));
        } catch (TransactionLost lost) {
            if (lost.failure.code() == SqlErrors.FULL) {
                throw StatementErrors.diskFull();
            }
            return lost.failure;
        }
    }

    private TransactionLost refuseRow(Failed failure, long row) throws SQLException {
        return refuse(failure, row, writer.number("SELECT line FROM " + ImportStep.ROWS + " WHERE rowid = ?", row));
    }

    private TransactionLost refuse(Failed failure) {
        return refuse(failure, NO_ROW, NO_ROW);
    }

    /** Sets the entry's results, which the next attempt returns without running anything. */
    private TransactionLost refuse(Failed failure, long row, long line) {
        StatementResult culprit = new StatementResult.Rows(CULPRIT, List.of(List.of((long) stepNumber, row, line)));
        work.refuse(List.of(culprit, failure));
        return new TransactionLost(stepNumber, failure);
    }
}
