package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.log.LogStorage.CompactedException;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import org.jspecify.annotations.Nullable;

/** The log and the state of a cluster without its nodes, and the folder to which it is saved. */
public final class SavedCluster implements AutoCloseable, AppliedLog {

    public static final long FIRST_MILLIS =
            Instant.parse("2026-12-01T12:00:00Z").toEpochMilli();

    private static final int FIRST = 2;
    private static final AtomicInteger COUNT = new AtomicInteger();

    public final Path directory;
    public Place place;
    private final String name;
    private final SqliteStateMachine state;
    private final List<Entry> entries = new ArrayList<>();
    private final Random random = new Random(COUNT.incrementAndGet());
    private long dropped = FIRST - 1;
    private final Path backup;

    /** The saver of the last leader, which all nodes have heard from. */
    private @Nullable LogSaver leader;

    /** The cluster's clock, used by its savers and for its writes. */
    public Instant now = Instant.ofEpochMilli(FIRST_MILLIS);

    /** The indexes of entries whose effect differs from what the log says. */
    final NavigableSet<Long> altered = new TreeSet<>();

    /** False makes the backup like one of an earlier release. */
    public boolean savesOutcomes = true;

    public String sqlite = DetachedState.sqliteRelease();

    /** Replaces the lineage in the files that are saved, as if the cluster had been restored or recovered. */
    public @Nullable String lineage;

    public SavedCluster(Path directory) throws IOException {
        this(directory, "test", directory.resolve("backup"));
    }

    public SavedCluster(Path directory, String name, Path backup) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.name = name;
        this.backup = backup;
        place = Places.open(new PlaceSettings(Files.createDirectories(backup).toString(), null, null, null));
        state = SqliteStateMachine.open(directory.resolve(name + ".sqlite"), ClusterLimits.DEFAULT);
        state.bootstrap(new AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
    }

    /** Returns a cluster that starts from a copy of this cluster's disks, and continues independently. */
    public SavedCluster cloned(Path toDirectory) throws IOException {
        SavedCluster clone = new SavedCluster(toDirectory, name, backup);
        for (Entry entry : entries) {
            clone.append(entry);
        }
        clone.now = now;
        clone.dropped = dropped;
        return clone;
    }

    /** Restarts the cluster with a new encryption key, and returns the key's file. */
    public Path changeKey() throws IOException {
        Path key = Files.writeString(
                directory.resolve("key-" + random.nextLong()), UUID.randomUUID().toString());
        place.close();
        place = Places.open(new PlaceSettings(backup.toString(), null, null, key));
        restart();
        now = now.plusSeconds(60);
        return key;
    }

    /** Returns the cluster that these nodes form a minute later, after all their disks were lost. */
    public SavedCluster blank(Path toDirectory) throws IOException {
        SavedCluster blank = new SavedCluster(toDirectory, name, backup);
        blank.now = now.plusSeconds(60);
        blank.writeNothing(1); // gives the first command another seed, and so the cluster another lineage
        return blank;
    }

    /** Simulates a restart of all processes. */
    public void restart() {
        leader = null;
    }

    /** Writes statements, and returns the index of their entry. */
    public long write(String... sql) {
        return write(1, sql);
    }

    public long write(long term, String... sql) {
        return append(term, new Command.Write(Stream.of(sql).map(Statement::of).toList(), Mode.EACH));
    }

    /** Appends the command that makes the nodes compare their content. */
    public void verify() {
        append(1, new Command.HashContent());
    }

    /**
     * Replaces the whole database with a SQLite file, in parts, as the leader does.
     *
     * @param halfway runs between two parts
     */
    public void load(Path database, IoStep halfway) throws IOException {
        ByteArrayOutputStream load = new ByteArrayOutputStream();
        byte[] bytes = Files.readAllBytes(database);
        load.write(CommandCodec.encode(
                new Command.Load(true, bytes.length, Sha256.begin().digest(bytes), InputStream::nullInputStream)));
        new DeflaterInputStream(new ByteArrayInputStream(bytes)).transferTo(load);
        UUID id = new UUID(random.nextLong(), random.nextLong());
        int half = load.size() / 2;
        append(1, new Command.Part(id, 0, Arrays.copyOf(load.toByteArray(), half)));
        halfway.run();
        append(1, new Command.Part(id, 1, Arrays.copyOfRange(load.toByteArray(), half, load.size())));
        append(1, new Command.Assembled(id, 2));
    }

    public long raiseRules() {
        return append(1, new Command.RaiseRules(Rules.NEWEST.version()));
    }

    public interface IoStep {
        void run() throws IOException;
    }

    private long append(long term, Command written) {
        now = now.plusMillis(10);
        byte[] command = CommandCodec.encode(written);
        long index = appliedIndex() + 1;
        EntryHeader header = new EntryHeader(1, now.toEpochMilli(), index, new UUID(1, 2), index);
        append(Entry.normal(term, index, header.prepend(command)));
        return index;
    }

    /** Appends the next entry of another node's log. */
    public void append(Entry entry) {
        entries.add(entry);
        state.apply(List.of(CommittedEntry.of(entry, entry.data().length == 0)));
    }

    /** Appends the empty entry with which a new leader begins its term. */
    public void writeNothing(long term) {
        append(Entry.normal(term, appliedIndex() + 1, new byte[0]));
    }

    CopyMaker.Source source() {
        return source(SecondOpinion.Answer.UNKNOWN);
    }

    CopyMaker.Source source(SecondOpinion.Answer ofOtherNodes) {
        return new CopyMaker.Source(state, this, () -> null, this::origin, () -> () -> ofOtherNodes);
    }

    /** Changes the database in a way that replaying the log does not. */
    public void changeFile(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + state.file())) {
            SqliteConnections.execute(connection, sql);
        }
    }

    LogSaver saver() {
        return saver(place);
    }

    LogSaver saver(Place to) {
        LogSaver next = new LogSaver(to, this, this::origin, () -> now);
        if (leader != null) {
            next.leaderSavesTo(leader.savesTo());
        }
        leader = next;
        return next;
    }

    BackupOrigin origin() {
        return new BackupOrigin(name, lineage == null ? state.lineage() : lineage, "1", sqlite);
    }

    /** Adds a copy of the current state to the folder in which a branch ends. */
    public CopyName copy(Branch branch) throws IOException {
        return copy(branch.folder().toString());
    }

    CopyName copy(String folder) throws IOException {
        Path file = directory.resolve("copy-" + random.nextLong());
        state.copyTo(file);
        return new CopyUpload(place, origin(), folder).store(file, clockMillis(appliedIndex()));
    }

    public void saveLog() throws IOException {
        saver().save();
    }

    /** Saves the log, with a copy if the branch has none. */
    public Branch save() throws IOException {
        LogSaver saver = saver();
        saver.save();
        if (saver.progress() == null) { // the saver is waiting for what an earlier leader saved
            now = now.plusSeconds(11);
            saver.save();
        }
        Branch branch = saver.progress().branch();
        if (branch.copies().isEmpty()) {
            copy(branch);
            saver.save();
        }
        return branch;
    }

    /** Returns a hash of the content that the cluster's users see now. */
    public String content() throws IOException {
        Path file = directory.resolve("content-" + random.nextLong());
        state.copyTo(file);
        return DetachedState.contentHash(file);
    }

    public void drop(long index) {
        dropped = index;
    }

    @Override
    public long firstIndex() {
        return dropped + 1;
    }

    @Override
    public long appliedIndex() {
        return FIRST - 1L + entries.size();
    }

    @Override
    public long alteredFrom(long index) {
        Long next = altered.ceiling(index);
        return next == null ? Long.MAX_VALUE : next;
    }

    @Override
    public OptionalInt outcomeOf(long index) {
        return savesOutcomes ? state.outcomeOf(index) : OptionalInt.empty();
    }

    @Override
    public List<Entry> read(long low, long high, long maxBytes) {
        if (low <= dropped) {
            throw new CompactedException("gone");
        }
        return List.copyOf(entries.subList((int) (low - FIRST), (int) Math.min(high - FIRST, low - FIRST + 7)));
    }

    @Override
    public void close() {
        state.close();
        place.close();
    }
}
