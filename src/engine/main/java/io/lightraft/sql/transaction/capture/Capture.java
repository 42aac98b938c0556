package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Inconclusive;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawFunction;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.WriteText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.Function;

/** The hooks of one connection, and the functions that they call. Confined to the connection's user. */
public final class Capture {

    /**
     * What a statement needs to know of its transaction.
     *
     * @param highestAbsentRowid given a table as the schema spells it, returns the highest rowid of the uncommitted rows that
     *     the connection doesn't have there. The smallest number if there are none
     * @param drawsFrom whether it may make a {@link ChangedRows.Draw} from a sequence, whose name is in lower case
     * @param maxLocks how many locks it may need
     * @param maxBytes how large its old rows may be, and its changes
     * @param mayStartAgain see {@code CommandExecutor.stepWithHooks}
     */
    public record Context(
            ToLongFunction<String> highestAbsentRowid,
            Predicate<String> drawsFrom,
            boolean locksParents,
            int maxLocks,
            long maxBytes,
            BooleanSupplier isLowOnDisk,
            boolean mayStartAgain) {}

    public interface Write {
        StatementResult run(String sql) throws SQLException, TransactionLost;
    }

    public record Captured(StatementResult result, ChangedRows rows) {}

    private interface Call {
        void on(TouchedRows touched, List<@Nullable Object> arguments)
                throws SQLException, IOException, CaptureRefusedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Capture.class);

    /** Only such a function may be in the condition of an index. */
    private static final int DETERMINISTIC = Function.FLAG_DETERMINISTIC;

    private final WriteConnection writer;
    private final PrivateSchema schema;
    private final Map<Long, StoredTable> tablesById = new HashMap<>();
    private @Nullable HookSchema hooks;

    /** Present while a statement runs. */
    private Optional<TouchedRows> running = Optional.empty();

    /** Whether SQLite has called one of the functions during the last statement. */
    private boolean wasCalled;

    /** What has made a function fail. To SQLite that is an ordinary error. */
    private @Nullable Throwable fault;

    public Capture(WriteConnection writer, PrivateSchema schema) throws SQLException {
        this.writer = writer;
        this.schema = schema;
        define(HookSchema.TOUCH, DETERMINISTIC, 0, (touched, call) -> touched.touch(tableOf(call), valuesOf(call)));
        define(HookSchema.COMMAND, 0, 0, (touched, call) -> touched.command(tableOf(call), valuesOf(call)));
        define(HookSchema.PLANT, 0, 0, (touched, call) -> touched.plantGhost(tableOf(call)));
        define(HookSchema.LIFT, 0, 1, (touched, call) -> touched.liftGhost());
        define(HookSchema.SEQUENCES, 0, 0, (touched, call) -> touched.saveSequences());
        define(HookSchema.REFUSE, 0, 0, (touched, call) -> {
            RowCodec.Text cause = (RowCodec.Text) Objects.requireNonNull(call.get(0));
            throw new CaptureRefusedException(FallbackCause.valueOf(new String(cause.bytes(), StandardCharsets.UTF_8)));
        });
        schema.use(this::hooksOn);
    }

    private SchemaEditor.Overlay hooksOn(
            Map<String, StoredTable> tables, Set<String> others, SchemaCatalog catalog, int sparePage) {
        HookSchema made = new HookSchema(tables, others, catalog, sparePage);
        hooks = made;
        tablesById.clear();
        made.tables().forEach(table -> tablesById.put((long) table.id(), table));
        return made.overlay();
    }

    private StoredTable tableOf(List<@Nullable Object> call) {
        return Objects.requireNonNull(tablesById.get((Long) call.get(0)));
    }

    private static List<@Nullable Object> valuesOf(List<@Nullable Object> call) {
        return call.subList(1, call.size());
    }

    private void define(String name, int flags, int answer, Call call) throws SQLException {
        Function function = new RawFunction() {
            @Override
            protected void xFunc() throws SQLException {
                try {
                    wasCalled = true;
                    if (running.isPresent()) {
                        call.on(running.get(), arguments());
                    }
                    result(answer);
                } catch (SQLException | IOException | CaptureRefusedException | RuntimeException | Error e) {
                    fault = e;
                    error("the statement's rows can't be captured");
                }
            }
        };
        Function.create(writer.connection(), name, function, /* nArgs= */ -1, flags);
    }

    /**
     * Runs an INSERT, UPDATE or DELETE, and appends its changes.
     *
     * @param tables all that it may write. A program doesn't tell them if it has virtual tables, or is too long
     */
    public Captured run(WriteText text, String sql, TableSet tables, Context context, Spool out, Write write)
            throws SQLException, TransactionLost, CaptureRefusedException {
        if (schema.listing().isIn(sql)) {
            throw new CaptureRefusedException(FallbackCause.PRAGMA_FUNCTION);
        }
        Collection<String> names = tables.isAll() ? schema.reachOf(text.table()) : tables.names();
        // The call of a hook proves that SQLite has them all, unless the statement's own text makes it.
        boolean assumesHooks = context.mayStartAgain && text.upsertConditions().isEmpty();
        if ((assumesHooks ? schema.loadMore(names) : schema.load(names)).isEmpty()) {
            throw new CaptureRefusedException(FallbackCause.UNSUPPORTED_TABLE);
        }
        HookSchema loaded = Objects.requireNonNull(hooks);
        Optional<FallbackCause> unnoticed = loaded.whyUnnoticed(text);
        if (unnoticed.isPresent()) {
            throw new CaptureRefusedException(unnoticed.get());
        }
        try (TouchedRows touched = new TouchedRows(writer, text.table(), context, out)) {
            if (text.table().equals(WriteAccess.SEQUENCES)) {
                touched.saveSequences();
            }
            for (String table : loaded.followedBy(text.table())) {
                touched.passAbsentRowids(table);
            }
            StatementResult result = runWith(touched, lockingMetRows(text, sql, loaded), write);
            boolean hasFailed = result instanceof StatementResult.Failed;
            if (assumesHooks && !wasCalled && !schema.isLoaded()) {
                throw new Inconclusive("SQLite had dropped the hooks");
            }
            // Only a rollback can have dropped the hooks: after a failure, or before a second run for a long pattern.
            if ((hasFailed || writer.needsReopen()) && !schema.isLoaded()) {
                if (!hasFailed) {
                    throw new CaptureRefusedException(FallbackCause.LONG_PATTERN);
                }
                return new Captured(result, ChangedRows.NONE);
            } else if (hasFailed && compilesOnlyWithoutHooks(sql)) {
                throw new CaptureRefusedException(FallbackCause.INVALID_SCHEMA);
            }
            return new Captured(result, schema.mayBeLoaded() ? touched.compare(hasFailed) : ChangedRows.NONE);
        } catch (IOException e) {
            LOG.warn("Can't write a transaction's rows to a temporary file beside {}: {}", writer.file(), e.toString());
            throw new CaptureRefusedException(FallbackCause.TEMPORARY_FILE);
        } catch (SQLException e) {
            if (SqlErrors.isDiskFull(e)) {
                throw new CaptureRefusedException(FallbackCause.DISK_SPACE);
            } else if (SqlErrors.isDeterministic(e)) {
                throw new CaptureRefusedException(FallbackCause.ROW_TOO_LARGE);
            }
            throw e;
        }
    }

    /** With a trigger, SQLite checks more of the schema, such as the foreign keys of a parent's children. */
    private boolean compilesOnlyWithoutHooks(String sql) throws SQLException {
        if (compiles(sql)) {
            return false;
        }
        schema.unload();
        return compiles(sql);
    }

    private boolean compiles(String sql) throws SQLException {
        try {
            writer.connection().prepareStatement(sql).close();
            return true;
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return false;
        }
    }

    private static String lockingMetRows(WriteText text, String sql, HookSchema hooks) {
        if (text.upsertConditions().isEmpty()) {
            return sql;
        }
        StringBuilder edited = new StringBuilder(sql);
        hooks.lockMetRows(text, edited, /* offset= */ 0);
        return edited.toString();
    }

    private StatementResult runWith(TouchedRows touched, String sql, Write write)
            throws SQLException, TransactionLost, IOException, CaptureRefusedException {
        running = Optional.of(touched);
        wasCalled = false;
        try {
            return write.run(sql);
        } finally {
            running = Optional.empty();
            throwFault(); // it is the cause of whatever the statement has answered
        }
    }

    private void throwFault() throws SQLException, IOException, CaptureRefusedException {
        Throwable thrown = fault;
        fault = null;
        if (thrown instanceof SQLException e) {
            throw e;
        } else if (thrown instanceof IOException e) {
            throw e;
        } else if (thrown instanceof CaptureRefusedException e) {
            throw e;
        } else if (thrown != null) {
            throw new IllegalStateException("failed to capture a row", thrown);
        }
    }
}
