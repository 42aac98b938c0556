package io.lightraft.sql.apply;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.sql.analysis.CommandWrites;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConnection;

/**
 * Builds the {@link PrebuiltIndex} of a statement that a {@link Command.Prebuild} announces, while later entries are
 * applied. It is discarded as soon as one of those may write its table. Like every shortcut it never shows in a result,
 * so a node without it simply runs the statement. Confined to the apply worker, unless a method says otherwise.
 */
final class Prebuilds implements FileUser, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Prebuilds.class);

    /** The statement may never come, as when its client has cancelled it. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    /**
     * @param tree completes once the database is no longer read; empty if there is no tree
     * @param discarded completing it stops the build, and deletes the file
     */
    private record Build(
            String sql,
            String table,
            CompletableFuture<Optional<PrebuiltIndex>> tree,
            CompletableFuture<Boolean> discarded) {

        static Build none() {
            return new Build(
                    "",
                    "",
                    CompletableFuture.completedFuture(Optional.empty()),
                    CompletableFuture.completedFuture(true));
        }

        boolean isFor(@Nullable Command command) {
            return !discarded.isDone()
                    && command instanceof Command.Transaction transaction
                    && transaction.count() == 1
                    && transaction
                            .statements()
                            .iterator()
                            .next()
                            .statement()
                            .sql()
                            .equals(sql);
        }
    }

    private final OpenDatabase database;
    private final Supplier<CommandWrites> analysis;
    private final Path file;

    /** One thread, so that a build deletes its file before the next begins. */
    private final ExecutorService thread;

    private volatile Build latest = Build.none();

    /** @param analysis returns an empty collector for the current schema */
    Prebuilds(OpenDatabase database, Supplier<CommandWrites> analysis) {
        this.database = database;
        this.analysis = analysis;
        file = Path.of(database.file() + ".prebuilt");
        thread = Executors.newSingleThreadExecutor(
                DaemonThreads.named("prebuild-" + database.file().getFileName()));
        file.toFile().delete(); // a crash may have left it
    }

    /** Call it before each command is applied. */
    void before(Command command) {
        Build build = latest;
        if (build.discarded.isDone() || build.isFor(command)) {
            return;
        }
        CommandWrites writes = analysis.get();
        writes.add(command);
        if (writes.tables().mayContain(AsciiCase.lower(build.table))) {
            discard();
        }
    }

    /** Call it after each command that has had a transaction of its own. */
    void after(Command command) {
        if (command instanceof Command.Prebuild announced) {
            discard();
            SchemaText.indexedTable(announced.sql()).ifPresent(table -> begin(announced.sql(), table));
        } else if (latest.isFor(command)) {
            discard();
        }
    }

    private void begin(String sql, String table) {
        Build build = new Build(sql, table, new CompletableFuture<>(), new CompletableFuture<>());
        build.discarded.completeOnTimeout(true, LIFETIME.toMillis(), TimeUnit.MILLISECONDS);
        ClusterLimits limits = database.limits();
        thread.execute(() -> buildAndKeep(build, limits));
        latest = build;
    }

    private void buildAndKeep(Build build, ClusterLimits limits) {
        Optional<PrebuiltIndex> tree = Optional.empty();
        try {
            tree = build.discarded.isDone() ? Optional.empty() : build(build, limits);
        } catch (SQLException e) {
            if (!build.discarded.isDone()) {
                log.info("Can't build an index on {} in {} beforehand: {}", build.table, file, SqlErrors.message(e));
            }
        } finally {
            build.tree.complete(tree);
            if (tree.isEmpty()) {
                build.discarded.complete(true);
            }
            build.discarded.join();
            file.toFile().delete();
        }
    }

    private Optional<PrebuiltIndex> build(Build build, ClusterLimits limits) throws SQLException {
        file.toFile().delete();
        // Copying the tree takes as much space again, in the write-ahead log and the database.
        long maxBytes = Disks.freeBytesBeside(file) / 2;
        try (SQLiteConnection scratch = SqliteConnections.openScratch(file, limits, maxBytes)) {
            StepBudget steps = new StepBudget();
            steps.reset(StepBudget.UNLIMITED);
            steps.stopWhen(build.discarded::isDone);
            steps.count(true);
            steps.attach(scratch);
            return PrebuiltIndex.build(scratch, database.file(), build.table, build.sql);
        }
    }

    /** Returns a future that completes when no tree is being built any more. Thread-safe. */
    CompletableFuture<?> whenBuilt() {
        return latest.tree.copy();
    }

    /** Waits for the tree if one is being built for this command, but no longer than it may live. */
    boolean hasTreeFor(@Nullable Command command) {
        Build build = latest;
        if (!build.isFor(command)) {
            return false;
        }
        CompletableFuture.anyOf(build.tree, build.discarded).join();
        return !build.discarded.isDone() && build.tree.join().isPresent();
    }

    /**
     * Runs the command for which it {@linkplain #hasTreeFor has a tree}, in the open transaction.
     *
     * @throws Inconclusive if the tree could not be used. It is then discarded
     */
    CommandOutcome applyWithTree(PrebuiltIndex.Run command) throws TransactionLost, SQLException {
        Build build = latest;
        try {
            Optional<CommandOutcome> outcome =
                    build.tree.join().orElseThrow().install(database.writer(), file, command);
            if (outcome.isPresent()) {
                return outcome.get();
            }
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e; // the node is stopping, or the entry was cancelled
            }
            log.info(
                    "Can't copy an index on {} from {}, so it is built again: {}",
                    build.table,
                    file,
                    SqlErrors.message(e));
        }
        discard();
        throw new Inconclusive(0, Replay.CONFLICT);
    }

    /** Thread-safe. */
    void discard() {
        latest.discarded.complete(true);
    }

    @Override
    public void suspend() {
        discard();
        latest.tree
                .copy()
                .completeOnTimeout(Optional.empty(), STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void resume() {
        // Each build opens the file again.
    }

    @Override
    public void close() {
        suspend();
        thread.shutdown();
        file.toFile().delete();
    }
}
