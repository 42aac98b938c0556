package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SchemaOverlay;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.transaction.capture.Capture;
import io.lightraft.sql.transaction.capture.CaptureRefusedException;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.WriteText;
import java.io.ByteArrayInputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Logs a transaction's rows as statements, for a cluster whose rules have no write sets yet. Its nodes check nothing but
 * the results, so the leader has to replay the rows with all checks first.
 */
public record OldRules(TransactionConnection connection) {

    /** A larger transaction logs its further writes as they were sent. */
    private static final int MAX_ROW_BYTES = 400_000;

    /** No node's limit on the length of a definition is lower. */
    private static final int MAX_TRIGGER_CHARS = 900_000;

    private static final RecordedStatement.Moment ANY_MOMENT = new RecordedStatement.Moment(0, 0);

    /** Changes nothing, and answers with the counts of the statement before. */
    private static final Statement NO_OPERATION = Statement.of("SAVEPOINT _lightraft_locked");

    /** Whether these changes have an old form. With {@code keepsResults} that must be one statement, which gives their answer. */
    public boolean canLog(TransactionRecord record, RowChanges changes, boolean keepsResults) throws SQLException {
        if (record.writeSet().bytes() > MAX_ROW_BYTES || changes.answer() instanceof StatementResult.Failed) {
            return false;
        }
        List<KeyedWrite> writes = KeyedWrite.allIn(changes, connection.privateSchema());
        boolean isPlain = keepsResults ? givesAnswer(writes, changes, record.logCounts()) : arePlain(writes);
        return isPlain
                || (connection.rules().allowsSchemaOverlays()
                        && bodiesOf(writes).size() == 1);
    }

    /** Returns the entry of a transaction that is a {@link RecordState#WRITE_SET}, and was just replayed. */
    public LogEntry ofWriteSet(TransactionRecord record, IdempotencyKey key) throws SQLException {
        RecordedLog log = new RecordedLog(record.services().newSpool());
        log.startWith(new Counts(
                Objects.requireNonNullElse(record.session().rowid(), 0L),
                record.session().changes(),
                0));
        List<KeyedWrite> writes = new ArrayList<>();
        for (RecordedStatement recorded : record.log().statements().toList()) {
            if (recorded.rows().isPresent()) {
                RowChanges changes = recorded.rows().get();
                writes.addAll(KeyedWrite.allIn(changes, connection.privateSchema()));
                if (!key.isOfTransaction()) {
                    addWithAnswer(log, writes, changes);
                }
            } else if (FeedPragma.of(SqlHead.of(recorded.statement().sql())) != null) {
                addAll(log, writes);
                Counts counts = log.end().counts();
                add(log, recorded, new StatementResult.Changed(counts.rowsAffected(), counts.rowid()));
            } // savepoints and settings have done their work
        }
        addAll(log, writes);
        // The rows include those of cascades, and have passed their checks.
        Settings settings = record.settings()
                .with(Settings.Setting.FOREIGN_KEYS, false)
                .with(Settings.Setting.DEFER_FOREIGN_KEYS, false)
                .with(Settings.Setting.IGNORE_CHECK_CONSTRAINTS, true);
        SessionValues session =
                new SessionValues(record.session().rowid(), record.session().changes(), settings);
        return (commitKey, base) -> log.command(session, commitKey, base);
    }

    /**
     * Returns the entry of a transaction whose rows are followed by statements, which may need foreign keys. Each write runs
     * again as it was sent, if it still makes the same changes. Otherwise its rows are written by key, unless that would set
     * off cascades. The connection must have the write lock, and loses the transaction's writes.
     */
    public LogEntry ofRowsAndStatements(TransactionRecord record) throws SQLException, TransactionEndedException {
        List<RecordedStatement> statements =
                new ArrayList<>(record.log().statements().toList());
        int afterChanges = 1
                + IntStream.range(0, statements.size())
                        .filter(i -> statements.get(i).rows().isPresent() && !onlyLocks(statements.get(i)))
                        .max()
                        .orElse(-1);
        if (afterChanges > 0) {
            connection.restart(record.session());
        }
        try {
            for (int i = 0; i < statements.size(); i++) {
                RecordedStatement recorded = statements.get(i);
                if (recorded.rows().isPresent()) {
                    statements.set(
                            i, withoutRows(record, recorded, recorded.rows().get()));
                } else if (i < afterChanges) {
                    connection.write(recorded);
                }
            }
        } catch (TransactionLost e) {
            throw new ConflictException(Conflict.EARLIER_WRITE);
        }
        long digest = record.log().end().digest();
        return (key, base) -> new ByteArrayInputStream(CommandCodec.encode(
                new Command.Transaction(record.session(), key, base, digest, statements.size(), statements)));
    }

    private RecordedStatement withoutRows(TransactionRecord record, RecordedStatement recorded, RowChanges changes)
            throws SQLException, TransactionLost, ConflictException {
        if (onlyLocks(recorded)) {
            return new RecordedStatement(NO_OPERATION, ANY_MOMENT);
        }
        RecordedStatement sent = new RecordedStatement(recorded.statement(), recorded.moment());
        List<KeyedWrite> writes = KeyedWrite.allIn(changes, connection.privateSchema());
        boolean mayUseKeys =
                connection.rules().allowsSchemaOverlays() && writes.stream().noneMatch(KeyedWrite::removesParent);
        Counts before = connection.counts();
        connection.execute("SAVEPOINT _lightraft_sent");
        connection.continueFrom(before);
        boolean isSame = repeats(record, sent, changes, writes);
        Counts after = isSame ? connection.counts() : before;
        if (!isSame) {
            connection.execute("ROLLBACK TO _lightraft_sent");
        }
        connection.execute("RELEASE _lightraft_sent");
        connection.continueFrom(after);
        if (isSame) {
            return sent;
        } else if (givesAnswer(writes, changes, before) && !writes.get(0).removesParent()) {
            RecordedStatement byKey = new RecordedStatement(writes.get(0).bound(), ANY_MOMENT);
            connection.write(byKey);
            return byKey;
        } else if (!mayUseKeys) {
            throw new ConflictException(Conflict.ofRows(sent.statement().sql()));
        }
        connection.apply(changes, /* checks= */ false);
        return overlay(writes, bodiesOf(writes).get(0), changes.answer());
    }

    private boolean repeats(
            TransactionRecord record, RecordedStatement sent, RowChanges changes, List<KeyedWrite> writes)
            throws SQLException, TransactionLost {
        Capture.Context alone = new Capture.Context(
                table -> Long.MIN_VALUE,
                sequence -> false,
                /* locksParents= */ false,
                Integer.MAX_VALUE,
                2 * MAX_ROW_BYTES,
                () -> false,
                /* mayStartAgain= */ false);
        WriteText text = record.planner(connection).write(sent.statement().sql());
        try (Spool out = record.services().newSpool()) {
            Capture.Captured again = connection.capture(text, sent, TableSet.ALL, alone, out);
            if (!ExpectedResult.of(changes.answer()).matches(again.result())) {
                return false;
            }
            RowChanges now = new RowChanges(List.of(), again.result(), out.size(), () -> out.read(0, out.size()));
            return bodiesOf(KeyedWrite.allIn(now, connection.privateSchema())).equals(bodiesOf(writes));
        } catch (CaptureRefusedException e) {
            return false;
        }
    }

    private static boolean onlyLocks(RecordedStatement recorded) {
        return recorded.statement().sql().equals(TransactionRecord.LOCKED_ROWS.sql());
    }

    private static boolean arePlain(List<KeyedWrite> writes) {
        return writes.stream().allMatch(KeyedWrite::isPlain);
    }

    private static boolean givesAnswer(List<KeyedWrite> writes, RowChanges changes, Counts before) {
        return writes.size() == 1
                && arePlain(writes)
                && writes.get(0).resultAfter(before).equals(changes.answer());
    }

    private static void addWithAnswer(RecordedLog log, List<KeyedWrite> writes, RowChanges changes) {
        if (givesAnswer(writes, changes, log.end().counts())) {
            addAll(log, writes);
        } else {
            add(log, overlay(writes, bodiesOf(writes).get(0), changes.answer()), changes.answer());
            writes.clear();
        }
    }

    /** Adds the writes, and clears their list. */
    private static void addAll(RecordedLog log, List<KeyedWrite> writes) {
        if (arePlain(writes)) {
            for (KeyedWrite write : writes) {
                add(
                        log,
                        new RecordedStatement(write.bound(), ANY_MOMENT),
                        write.resultAfter(log.end().counts()));
            }
        } else {
            StatementResult answer = new StatementResult.Changed(
                    writes.size(), log.end().counts().rowid());
            bodiesOf(writes).forEach(body -> add(log, overlay(writes, body, answer), answer));
        }
        writes.clear();
    }

    private static void add(RecordedLog log, RecordedStatement statement, StatementResult result) {
        log.add(statement, result, log.end().counts().after(result));
    }

    /** Returns the writes as the bodies of triggers, of which there is at least one. */
    private static List<String> bodiesOf(List<KeyedWrite> writes) {
        List<String> bodies = new ArrayList<>();
        StringBuilder body = new StringBuilder("SELECT 0;");
        for (KeyedWrite write : writes) {
            String sql = write.withLiterals();
            if (body.length() + sql.length() > MAX_TRIGGER_CHARS) {
                bodies.add(body.toString());
                body.setLength(0);
            }
            body.append(' ').append(sql).append(';');
        }
        bodies.add(body.toString());
        return bodies;
    }

    /** Every node reads its schema twice for such a statement, as only that turns triggers off. */
    private static RecordedStatement overlay(List<KeyedWrite> writes, String body, StatementResult answer) {
        String name = "_lightraft_rows";
        SchemaOverlay.Trigger trigger = new SchemaOverlay.Trigger(
                name,
                SchemaOverlay.VIEW,
                "CREATE TRIGGER " + name + " INSTEAD OF INSERT ON " + SchemaOverlay.VIEW + " BEGIN " + body + " END");
        List<String> tables = writes.stream().map(KeyedWrite::table).distinct().toList();
        return new RecordedStatement(Statement.of("INSERT INTO " + SchemaOverlay.VIEW + " VALUES(0, 0)"), ANY_MOMENT)
                .with(new SchemaOverlay(tables, List.of(trigger), Optional.of(answer)));
    }
}
