package io.lightraft.load.imports;

import io.lightraft.load.FileFormat;
import io.lightraft.load.Loads;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.CatchUp;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/** Imports one uploaded file: all of it, or nothing. Confined to the request, except for {@link #cancel}. */
public final class Importer {

    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The rows are on each node's disk three times for a moment: unpacked, in the write-ahead log, in the database. */
    private static final int COPIES_ON_DISK = 3;

    /** How much of a file's start is searched for signs of JSON. */
    private static final int START_CHARS = 2_000;

    private static final String SPACE_AND_COMMENTS = "(\\s|//[^\r\n]*+|/\\*(?s:.*?)\\*/)*+";
    private static final String OBJECT_START = "\\{\\s*[\"'}/]";

    /** A bracket alone is no proof: a CSV header may begin with a name such as {@code [id]}. */
    private static final String ARRAY_START = "\\[\\s*([\\[{\\]/]|(\"[^\"]*\"|-?[\\d.]+|null)\\s*[,\\]])";

    private static final Pattern JSON_START =
            Pattern.compile(SPACE_AND_COMMENTS + "(" + OBJECT_START + "|" + ARRAY_START + ")");

    private enum Stage {
        CANCELLABLE,
        CANCELLED,
        /** The last rows have been handed to the log. */
        SENT
    }

    private final Loads node;
    private final ImportOptions options;
    private final ReadOptions reading;
    private final Consumer<String> progress;
    private final ImportPlan plan = new ImportPlan();
    private long nextProgress = System.nanoTime() + PROGRESS_NANOS;
    private boolean hasReported;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.CANCELLABLE);

    /** @param progress is told what is being done, about twice a second once the import takes that long */
    public Importer(Loads node, ImportOptions options, ReadOptions reading, Consumer<String> progress) {
        this.node = node;
        this.options = options;
        this.reading = reading;
        this.progress = progress;
    }

    /** Ends the import, unless all its rows have been sent to the log already. Returns whether it does. */
    public boolean cancel() {
        return stage.compareAndExchange(Stage.CANCELLABLE, Stage.CANCELLED) != Stage.SENT;
    }

    /**
     * Imports an uncompressed file, and returns when this node has applied it.
     *
     * @throws ReplicaException.Rejected if the file can't be imported; nothing has changed then
     * @throws IOException if disk space is short; nothing has changed then
     */
    public ImportResult run(Path upload) throws IOException {
        Path packed = node.directory().resolve("import-" + UUID.randomUUID());
        try (SqlSession sql = new SqlSession(node.database(), reading)) {
            CatchUp.await(node.database(), reading); // this node now knows the cluster's limits
            ClusterLimits limits = node.machine().limits();
            long bytes = pack(upload, packed, sql, limits);
            plan.notes().addAll(node.diskSpace().check(node.directory(), COPIES_ON_DISK * bytes, Files.size(packed)));
            if (!options.dryRun) {
                commit(packed, bytes, options.settings(node.database().defaultSettings()));
            }
            return plan.result(options.dryRun);
        } catch (ImportException | SqlFailure e) {
            throw new ReplicaException.Rejected(
                    String.valueOf(e.getMessage()).replaceFirst("\\.$", "") + ". Nothing was imported.");
        } finally {
            Loads.discard(packed);
        }
    }

    /** Writes the upload's rows to the packed file, and returns that file's length when it is unpacked. */
    private long pack(Path upload, Path packed, SqlSession sql, ClusterLimits limits) throws IOException {
        LongConsumer onProgress = count -> report(String.format(Locale.ROOT, "read %,d rows", count));
        try (RowFile rows = new RowFile(packed, RowLimit.ofBytes(limits.maxValueBytes()), onProgress)) {
            read(upload, sql, rows, limits);
            return rows.finish();
        }
    }

    private void commit(Path packed, long bytes, Settings settings) throws IOException {
        Settings deferred = settings.with(Setting.DEFER_FOREIGN_KEYS, true); // a row may refer to a later one
        try (InputStream outgoing = new Outgoing(packed, Files.size(packed))) {
            Command.Import command = new Command.Import(deferred, bytes, plan.steps(), () -> outgoing);
            List<StatementResult> results = node.database().commands().importRows(command, reading.timeout());
            plan.checkResults(results);
            if (results.get(0) instanceof StatementResult.Changed inserted) {
                plan.correctRowCount(inserted.rowsAffected());
            }
        }
    }

    private void read(Path upload, SqlSession sql, RowFile rows, ClusterLimits limits) throws IOException {
        if (Files.size(upload) == 0) {
            throw new ImportException("the file is empty");
        }
        boolean checksForeignKeys =
                options.settings(node.database().defaultSettings()).has(Setting.FOREIGN_KEYS);
        FileFormat format = FileFormat.of(upload);
        if (format == FileFormat.SQLITE || "sqlite".equals(options.format)) {
            new SqliteImport(sql, options, plan, rows).run(upload, checksForeignKeys);
            return;
        }
        checkIsText(format);
        TextFile text = TextFile.of(upload, options.encoding).withoutLast(options.skipLast);
        RowLimit limit = RowLimit.ofChars(limits.maxValueBytes());
        TargetTable existing = TargetTable.read(sql, options.tableName());
        RowSource source = isJson(text)
                ? new JsonRows(text, options, existing, limit)
                : new CsvRows(text, options, existing, limit, plan.notes());
        new TableImport(source, options, existing, plan).run(rows, checksForeignKeys);
    }

    /** Refuses a file that seems to be of another format. Unless that is binary, {@code --format} overrules the guess. */
    private void checkIsText(FileFormat detected) {
        if (detected.isImportable()) {
            return;
        }
        if (detected.isBinary()) {
            throw new ImportException(detected.advice());
        } else if (options.format == null) {
            throw new ImportException(detected.advice() + ". If it is CSV after all, use --format csv");
        }
    }

    private boolean isJson(TextFile text) throws IOException {
        String format = options.format;
        if (format != null) {
            return format.endsWith("json");
        }
        String start = text.start(Objects.requireNonNullElse(options.skip, 0), START_CHARS);
        if (start.startsWith("```")) {
            throw new ImportException(1, "the file begins with a Markdown code fence. Use --skip 1 --skip-last 1");
        }
        boolean looksLikeJson =
                options.delimiter == null && JSON_START.matcher(start).lookingAt();
        return looksLikeJson || options.hasJsonExtension();
    }

    private void checkNotCancelled() {
        if (stage.get() == Stage.CANCELLED) {
            throw new ImportException("the import was cancelled");
        }
    }

    private void report(String message) {
        checkNotCancelled();
        if (System.nanoTime() - nextProgress > 0) {
            nextProgress = System.nanoTime() + PROGRESS_NANOS;
            hasReported = true;
            progress.accept(message);
        }
    }

    /** The packed rows on their way to the log. */
    private final class Outgoing extends FilterInputStream {
        private final long length;
        private long sent;

        Outgoing(Path file, long length) throws IOException {
            super(Files.newInputStream(file));
            this.length = length;
        }

        @Override
        public int read(byte[] buffer, int offset, int wanted) throws IOException {
            report("sent " + 100 * sent / length + "% to the cluster");
            int count = super.read(buffer, offset, wanted);
            sent += Math.max(0, count);
            if (sent == length) {
                stage.compareAndSet(Stage.CANCELLABLE, Stage.SENT);
                checkNotCancelled();
            }
            if (count < 0 && hasReported) {
                progress.accept("inserting the rows");
            }
            return count;
        }
    }
}
