package io.lightraft.sql.apply;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.IndexTrees.Target;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Size;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.Coverage;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.HelperIndex.Run;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.SortKey;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.table.StatisticsTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One attempt to apply a {@link Command.BuildIndex}, in a transaction of its own. The build is a merge sort, so that
 * each page is written about once, and its state is in the schema; see {@link UnfinishedIndex}. A step does the first
 * of these that is due:
 *
 * <ol>
 *   <li>discard helpers that are no longer needed
 *   <li>continue a merge of several runs into one
 *   <li>if the runs cover the table, merge their next keys into the index
 *   <li>begin a merge, if enough runs have the same level
 *   <li>sort the table's next rows into a new run
 * </ol>
 */
final class IndexBuildRunner {

    private static final int HALF_PERCENT = 50;

    /** Old helpers come from the disk, so a step uses its whole limit only where that saves shrinking one. */
    private static final int COLD_DISK_FACTOR = 4;

    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final SchemaReader schema;
    private final IndexTrees trees;
    private final DecodedEntry work;
    private final Command.BuildIndex command;
    private final Size size;
    private final String name;

    IndexBuildRunner(OpenDatabase database, DecodedEntry work, Command.BuildIndex command, EntryHeader header) {
        writer = database.writer();
        executor = database.executor();
        schema = SchemaReader.of(writer.connection());
        trees = new IndexTrees(
                writer, executor, new Moment(header.clockMillis(), header.seed()), nanos -> work.ran(0, nanos));
        this.work = work;
        this.command = command;
        size = command.size();
        name = Objects.requireNonNullElse(SqlHead.of(command.sql()).table(), "");
    }

    /** @throws TransactionLost if it fails. The next attempt then returns the failure, and changes nothing */
    IndexState run() throws TransactionLost, SQLException {
        writer.markForReopen(); // SQLite would not notice that an edit of the schema is rolled back
        executor.start(SessionValues.NONE, 0);
        try {
            return command.step() == Step.BEGIN ? begin(command.sql()) : advance();
        } catch (TransactionLost lost) {
            throw refuse(lost.failure);
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            throw refuse(SqlErrors.failed(e));
        }
    }

    private TransactionLost refuse(Failed failure) {
        work.refuse(List.of(failure));
        return new TransactionLost(failure);
    }

    private IndexState begin(String sql) throws TransactionLost, SQLException {
        SchemaObject existing = schema.find(name);
        Optional<UnfinishedIndex> running = UnfinishedIndex.of(existing);
        Optional<String> definition = SchemaText.storedIndex(sql);
        if (running.isPresent() && running.map(UnfinishedIndex::finished).equals(definition)) {
            return IndexState.UNFINISHED; // the statement was sent again
        }
        trees.check(sql);
        if (existing != null) { // and it says IF NOT EXISTS
            return running.isPresent() ? IndexState.UNFINISHED : IndexState.FINISHED;
        }
        String violation = ShadowTables.violation(writer.connection(), sql);
        if (violation != null) {
            throw refused(violation);
        }
        SchemaObject table = table(SchemaText.indexedTable(sql).orElseThrow());
        String rowid = schema.table(table).hasRowid() ? schema.rowidName(table) : null;
        if (rowid == null) {
            throw refused("CREATE INDEX CONCURRENTLY needs a rowid, and " + table.name()
                    + " is a WITHOUT ROWID table or has columns that hide it; leave out CONCURRENTLY");
        }
        trees.createEmpty(name, table.name(), definition.orElseThrow()); // for SQLite to tell its terms
        SortKey key = SortKey.of(schema.index(table.name(), name).terms());
        trees.redefine(
                name,
                name,
                table.name(),
                UnfinishedIndex.empty(definition.get(), rowid, key).sql(key));
        return IndexState.UNFINISHED;
    }

    private IndexState advance() throws TransactionLost, SQLException {
        SchemaObject index = schema.find(name);
        Optional<UnfinishedIndex> build = UnfinishedIndex.of(index);
        if (index == null || build.isEmpty()) {
            discard(helpers());
        } else if (command.step() == Step.ABANDON) {
            abandon(index);
            discard(helpers());
        } else if (command.step() == Step.EXTEND) {
            extend(index, build.get());
        }
        return state();
    }

    private IndexState state() throws SQLException {
        SchemaObject index = schema.find(name);
        if (UnfinishedIndex.of(index).isPresent()) {
            return IndexState.UNFINISHED;
        }
        boolean hasHelpers = !helpers().isEmpty();
        if (index != null && index.type() == SchemaObject.Type.INDEX) {
            return hasHelpers ? IndexState.FINISHED_WITH_HELPERS : IndexState.FINISHED;
        }
        return hasHelpers ? IndexState.MISSING_WITH_HELPERS : IndexState.MISSING;
    }

    private void extend(SchemaObject index, UnfinishedIndex build) throws TransactionLost, SQLException {
        Target target = target(index, build)
                .orElseThrow(() -> refused("the index " + index.name() + " can't be finished, because its definition"
                        + " or its table has changed; create it again"));
        List<HelperIndex> helpers = helpers();
        SortedRuns runs = runsFor(target, helpers);
        List<HelperIndex> spent = helpers.stream()
                .filter(helper -> !runs.contains(helper.index().name()))
                .toList();
        List<Run> due = runs.dueForMerge(size.runs());
        if (!spent.isEmpty()) {
            discard(spent);
        } else if (runs.merging().isPresent()) {
            Run merged = runs.merging().get();
            Target into = target(merged);
            store(merged, into, trees.add(into, runs.covering(merged.coverage()), size.rows()));
        } else if (!runs.covering(target.coverage()).isEmpty()) {
            fill(target, build, runs);
        } else if (!due.isEmpty()) {
            beginMerge(target, due);
        } else {
            sortNextRows(target, build, runs.nextRowid());
        }
    }

    private void sortNextRows(Target target, UnfinishedIndex build, long first) throws TransactionLost, SQLException {
        String table = target.index().table();
        String rowid = target.coverage().rowid();
        String from = " FROM main." + Token.quoted(table) + " NOT INDEXED";
        String remaining = from + " WHERE " + rowid + " >= " + first;
        String afterRun = "SELECT " + rowid + remaining + " ORDER BY " + rowid + " LIMIT 1 OFFSET ?";
        Optional<Long> next = Queries.list(writer.connection(), afterRun, row -> row.getLong(1), size.rows()).stream()
                .findFirst();

        long last = next.map(start -> start - 1).orElse(Long.MAX_VALUE);
        Coverage range = new Coverage(0, rowid, first, last, target.coverage().own(), null);
        String run = newHelperName();
        trees.createRun(
                run, table, target.key(), range, keys -> Run.sql(run, table, 0, target.key(), range.with(keys, null)));

        long rowsBefore = first == Long.MIN_VALUE ? 0 : build.rows();
        long rows = next.isPresent() ? size.rows() : writer.number("SELECT count(*)" + remaining);
        double lowest = writer.number("SELECT min(" + rowid + ")" + from);
        double highest = writer.number("SELECT max(" + rowid + ")" + from);
        double share =
                next.map(start -> (start - lowest) / (highest - lowest + 1)).orElse(1.0);
        store(
                target,
                new UnfinishedIndex(
                        build.finished(), rowsBefore + rows, (int) (HALF_PERCENT * share), build.coverage()));
    }

    private void beginMerge(Target target, List<Run> sources) throws TransactionLost, SQLException {
        Coverage range = new Coverage(
                0,
                target.coverage().rowid(),
                sources.get(0).coverage().firstRowid(),
                sources.get(sources.size() - 1).coverage().lastRowid(),
                target.coverage().own(),
                target.key().start());
        String run = newHelperName();
        String table = target.index().table();
        trees.createEmpty(run, table, Run.sql(run, table, sources.get(0).level() + 1, target.key(), range));
    }

    private void fill(Target target, UnfinishedIndex build, SortedRuns runs) throws TransactionLost, SQLException {
        Coverage filled = trees.add(target, runs.sequence(), size.rows());
        SchemaObject index = target.index();
        if (filled.limit() == null) {
            trees.redefine(index.name(), index.name(), index.table(), build.finished());
            StatisticsTables.forgetIndex(writer, index.name()); // they describe a part of the rows
        } else {
            double share = filled.keys() / (Math.max(filled.keys(), runs.keys()) + 1.0);
            int percent = HALF_PERCENT + (int) (HALF_PERCENT * share);
            store(target, new UnfinishedIndex(build.finished(), build.rows(), percent, filled));
        }
    }

    /** Turns an index into a helper, which frees its name at once, and refuses no duplicates. */
    private void abandon(SchemaObject index) throws SQLException {
        String helper = newHelperName();
        trees.redefine(
                index.name(), helper, index.table(), SchemaText.renamedIndex(index.sql(), helper, index.table()));
        StatisticsTables.forgetIndex(writer, index.name());
    }

    /** Drops as many helpers as a step may. DROP INDEX reads every page, so a large one is first made smaller. */
    private void discard(List<HelperIndex> spent) throws TransactionLost, SQLException {
        List<HelperIndex> abandonedFirst = spent.stream() // it is emptied by means of its runs
                .sorted(Comparator.comparing(helper -> helper.asRun().isPresent()))
                .toList();
        long dropped = 0;
        for (HelperIndex helper : abandonedFirst) {
            long keys = keys(helper);
            boolean fits =
                    dropped == 0 ? keys <= size.droppedKeys() : dropped + keys <= size.droppedKeys() / COLD_DISK_FACTOR;
            if (!fits && (dropped > 0 || shrink(helper))) {
                return;
            }
            trees.drop(helper.index());
            dropped += keys;
        }
    }

    private static long keys(HelperIndex helper) {
        return helper.asRun()
                .map(Run::coverage)
                .or(() -> UnfinishedIndex.of(helper.index()).map(UnfinishedIndex::coverage))
                .map(Coverage::keys)
                .orElse(0L);
    }

    /** Removes some keys of a helper. Returns false if nothing tells which keys it has. */
    private boolean shrink(HelperIndex helper) throws TransactionLost, SQLException {
        Optional<Run> run = helper.asRun();
        if (run.isPresent() && namesRowid(helper.index(), run.get().coverage())) {
            Target target = target(run.get());
            store(run.get(), target, trees.remove(target, List.of(run.get()), size.rows()));
            return true;
        }
        Optional<UnfinishedIndex> abandoned = UnfinishedIndex.of(helper.index());
        Optional<Target> target = abandoned.isEmpty() ? Optional.empty() : target(helper.index(), abandoned.get());
        if (target.isEmpty()) {
            return false;
        }
        List<Run> sources =
                runsFor(target.get(), helpers()).covering(target.get().coverage());
        if (sources.isEmpty()) {
            return false;
        }
        Coverage left = trees.remove(target.get(), sources, size.rows());
        store(target.get(), new UnfinishedIndex(abandoned.get().finished(), 0, 0, left));
        return true;
    }

    /** Returns empty if the index's condition doesn't mean what the build takes it for. */
    private Optional<Target> target(SchemaObject index, UnfinishedIndex build) throws SQLException {
        IndexDefinition definition = schema.index(index.table(), index.name());
        SortKey key = SortKey.of(definition.terms());
        return build.sql(key).equals(index.sql()) && namesRowid(index, build.coverage())
                ? Optional.of(new Target(index, definition, key, build.coverage(), /* isRun= */ false))
                : Optional.empty();
    }

    private Target target(Run run) throws SQLException {
        IndexDefinition definition =
                schema.index(run.index().table(), run.index().name());
        return new Target(run.index(), definition, new SortKey(definition.terms()), run.coverage(), /* isRun= */ true);
    }

    /** Whether the name in a condition still means the rowid, and not a column that the table got later. */
    private boolean namesRowid(SchemaObject index, Coverage coverage) throws SQLException {
        String rowid = SqlLexer.tokens(coverage.rowid()).get(0).text();
        return schema.table(table(index.table())).rowidNames().stream().anyMatch(rowid::equalsIgnoreCase);
    }

    private void store(Target target, UnfinishedIndex state) throws SQLException {
        SchemaObject index = target.index();
        trees.redefine(index.name(), index.name(), index.table(), state.sql(target.key()));
    }

    private void store(Run run, Target target, Coverage coverage) throws SQLException {
        SchemaObject index = run.index();
        String sql = Run.sql(index.name(), index.table(), run.level(), target.key(), coverage);
        trees.redefine(index.name(), index.name(), index.table(), sql);
    }

    private static SortedRuns runsFor(Target target, List<HelperIndex> helpers) {
        List<Run> runs =
                helpers.stream().flatMap(helper -> helper.asRun().stream()).toList();
        return SortedRuns.of(runs, target.index().table(), target.key(), target.coverage());
    }

    private List<HelperIndex> helpers() throws SQLException {
        return schema.objects().stream()
                .flatMap(object -> HelperIndex.of(object).stream())
                .filter(helper -> AsciiCase.lower(helper.owner()).equals(AsciiCase.lower(name)))
                .toList();
    }

    private String newHelperName() throws SQLException {
        long highest = helpers().stream().mapToLong(HelperIndex::number).max().orElse(0);
        return HelperIndex.name(name, highest + 1);
    }

    private SchemaObject table(String table) throws SQLException {
        return Objects.requireNonNull(schema.findTable(table));
    }

    private static TransactionLost refused(String reason) {
        return new TransactionLost(new Failed(SqlErrors.REFUSED, reason));
    }
}
