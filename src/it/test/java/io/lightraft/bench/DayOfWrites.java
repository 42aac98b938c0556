package io.lightraft.bench;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.FolderName;
import io.lightraft.backup.archive.HistoryDigest;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.save.CopyUpload;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/**
 * Makes a backup with one day of log from a cluster that takes about a hundred small writes a second: half of them
 * add a row, half change one. {@code restore} is measured with it.
 *
 * <pre>java io.lightraft.bench.DayOfWrites FOLDER [WRITES]</pre>
 */
public final class DayOfWrites {

    private static final int WRITES = 8_000_000;
    private static final long DAY_MILLIS = 86_400_000;
    private static final int ENTRIES_PER_PIECE = 1_000;

    private DayOfWrites() {}

    public static void main(String[] arguments) throws IOException {
        int writes = arguments.length > 1 ? Integer.parseInt(arguments[1]) : WRITES;
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        Path scratch = Files.createTempDirectory("day-");
        long beginning = Instant.parse("2026-12-01T00:00:00Z").toEpochMilli();
        String history = FolderName.first(Instant.ofEpochMilli(beginning)).toString();
        BackupOrigin origin = BackupOrigin.here("day", "original");
        Random random = new Random(1);
        try (Place place = Places.open(new PlaceSettings(folder.toString(), null, null, null));
                SqliteStateMachine state =
                        SqliteStateMachine.open(scratch.resolve("state.sqlite"), ClusterLimits.DEFAULT)) {
            state.bootstrap(new AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
            Entry create = entry(
                    2, beginning, Statement.of("CREATE TABLE visits(id INTEGER PRIMARY KEY, page TEXT, seen INTEGER)"));
            state.apply(List.of(CommittedEntry.of(create, false)));
            state.copyTo(scratch.resolve("copy.sqlite"));
            new CopyUpload(place, origin, history).store(scratch.resolve("copy.sqlite"), beginning);

            HistoryDigest digest = new HistoryDigest();
            List<Entry> entries = new ArrayList<>();
            for (int i = 0; i < writes; i++) {
                Statement statement = i % 2 == 0
                        ? new Statement(
                                "INSERT INTO visits(page, seen) VALUES(?, 1)",
                                List.of("/articles/" + random.nextInt(1_000_000)),
                                Map.of())
                        : new Statement(
                                "UPDATE visits SET seen = seen + 1 WHERE id = ?",
                                List.of((long) random.nextInt(1 + i / 2)),
                                Map.of());
                entries.add(entry(3 + i, beginning + DAY_MILLIS / writes * i, statement));
                if (entries.size() == ENTRIES_PER_PIECE || i == writes - 1) {
                    Piece piece = new Piece(origin, digest.toString(), entries);
                    digest = piece.after();
                    place.write(piece.name(history, digest, false).path(), piece::writeTo);
                    entries.clear();
                }
            }
        }
    }

    private static Entry entry(long index, long clockMillis, Statement statement) {
        EntryHeader header = new EntryHeader(1, clockMillis, index, new UUID(1, 2), index);
        return Entry.normal(
                1, index, header.prepend(CommandCodec.encode(new Command.Write(List.of(statement), Mode.EACH))));
    }
}
