package io.lightraft.backup.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.load.DiskSpaceOnNodes;
import io.lightraft.load.Loads;
import io.lightraft.load.imports.ImportOptions;
import io.lightraft.load.imports.Importer;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A node with foreign keys on, and its continuous backup. */
final class UndoFixture implements AutoCloseable {

    final SqlSession sql;

    private final Path directory;
    private final SingleNode node;
    private final SavedCluster backup;
    private int savedEntries;

    UndoFixture(Path directory) throws IOException {
        this.directory = directory;
        backup = new SavedCluster(directory.resolve("saved"));
        try (SqliteStateMachine first =
                SqliteStateMachine.open(directory.resolve("data/lightraft-0.sqlite"), ClusterLimits.DEFAULT)) {
            first.bootstrap(new AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        }
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        run("PRAGMA foreign_keys=ON", "CREATE TABLE unrelated(a)");
        log();
    }

    void useNewestRules() {
        node.propose(CommandCodec.encode(new Command.RaiseRules(Rules.NEWEST.version())), Duration.ZERO)
                .join();
    }

    /** Runs each statement by itself, and returns the index of the last entry. */
    long run(String... statements) {
        for (String statement : statements) {
            sql.run(statement);
        }
        return lastIndex();
    }

    long lastIndex() {
        return node.machine.appliedIndex();
    }

    /** Returns the rows of a query as in {@code 1,ann 2,bob}. */
    String rows(String query) {
        return sql.rows(query).stream()
                .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining(",")))
                .collect(Collectors.joining(" "));
    }

    /** Saves all entries so far. */
    BackupLog log() throws IOException {
        for (CommittedEntry entry : node.committed.subList(savedEntries, node.committed.size())) {
            byte[] command = new byte[entry.command().capacity()];
            entry.command().duplicate().clear().get(command);
            backup.append(
                    Entry.normal(entry.term(), entry.index(), entry.header().prepend(command)));
        }
        savedEntries = node.committed.size();
        backup.save();
        return new BackupLog(backup.place, Archive.read(backup.place).branches().get(0), RestoreProgress.NONE);
    }

    List<StatementSearch.Match> search(String text) throws IOException {
        List<StatementSearch.Match> matches = new ArrayList<>();
        try (StatementSearch search = new StatementSearch(log(), text, scratch())) {
            search.run(0, Long.MAX_VALUE, matches::add);
        }
        return matches;
    }

    String script(long index, int statement, String... except) throws IOException {
        ByteArrayOutputStream script = new ByteArrayOutputStream();
        new Undo(log(), scratch()).write(index, statement, List.of(except), script);
        return script.toString(UTF_8);
    }

    /** Loads a script, and returns its report. */
    List<String> load(String script) throws IOException {
        Loads loads = new Loads(node.database, node.machine, directory, new DiskSpaceOnNodes(List::of));
        try (Loads.ReceivedDatabase load = loads.receive(new ByteArrayInputStream(script.getBytes(UTF_8)), -1)) {
            load.load(new Session(), false, ReadOptions.DEFAULT);
            return load.report();
        }
    }

    /** Imports a CSV file, and returns the index of its entry. */
    long importCsv(String table, String csv) throws IOException {
        Loads loads = new Loads(node.database, node.machine, directory, new DiskSpaceOnNodes(List::of));
        try (Loads.ReceivedDatabase upload = loads.receive(new ByteArrayInputStream(csv.getBytes(UTF_8)), -1)) {
            ImportOptions options = ImportOptions.of(Map.of("name", table + ".csv")::get);
            new Importer(loads, options, ReadOptions.DEFAULT, message -> {}).run(upload.file());
        }
        return lastIndex();
    }

    /** Undoes an entry, and returns the lines about skipped rows. */
    List<String> undo(long index) throws IOException {
        return load(script(index, Undo.WHOLE_ENTRY)).stream()
                .filter(line -> line.startsWith("skipped "))
                .toList();
    }

    private Path scratch() throws IOException {
        return Files.createTempDirectory(directory, "scratch");
    }

    @Override
    public void close() {
        sql.close();
        node.close();
        backup.close();
    }
}
