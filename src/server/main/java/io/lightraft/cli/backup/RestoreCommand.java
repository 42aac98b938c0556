package io.lightraft.cli.backup;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.ThisMachine;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoredState;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cli.command.CommandLine;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.command.StartOptions;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.Directories;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code restore}. {@code restore [PLACE] [--to TIME | --index N] FILE} makes a SQLite file from a backup.
 * {@code restore [PLACE] --node N} makes the data of node N, which is then a cluster of its own.
 */
public final class RestoreCommand {

    public static final String NAME = "restore";

    private static final String TO = "--to";
    private static final String INDEX = "--index";
    private static final String BRANCH = "--branch";
    private static final String NODE = "--node";

    public static final String USAGE = """
            restore [PLACE] [--to TIME | --index N] FILE        a SQLite file, of the newest state or an earlier one
            restore [PLACE] [--to TIME | --index N] --node N    the data of node N, when all machines were lost
            --branch ID chooses a history that the command backups lists
            PLACE is a folder or s3://BUCKET/PREFIX, with --endpoint URL, --region REGION, --key-file FILE as in [backup];
            without PLACE, the one in [backup] of lightraft.toml, whose keys these options override""";

    private final PrintStream out;
    private final ArchiveCommand command;

    public RestoreCommand(PrintStream out, PrintStream errors) {
        this.out = out;
        this.command = new ArchiveCommand(NAME, errors);
    }

    /**
     * Runs the command.
     *
     * @param properties looks up system properties, as for a node's start
     * @return the exit code: 0 on success, or 1 with the reason printed
     */
    public int run(List<String> arguments, UnaryOperator<@Nullable String> properties) {
        return command.run(() -> {
            CommandLine line =
                    CommandLine.of(arguments, USAGE, PlaceOfCluster.withOptions(TO, INDEX, BRANCH, NODE), Set.of());
            return line.value(NODE) == null ? toFile(line, properties) : toNode(line, properties);
        });
    }

    private int toFile(CommandLine line, UnaryOperator<@Nullable String> properties) throws IOException {
        Target target = target(line);
        int words = line.words().size();
        if (words < 1 || words > 2) {
            throw new StartupException(USAGE);
        }
        String name = line.words().get(words - 1);
        String word = words == 2 ? line.words().get(0) : null;
        PlaceSettings from = PlaceOfCluster.of(word, line, properties, USAGE);
        BackupOrigin here = BackupOrigin.here(PlaceOfCluster.cluster(word, line, properties), "");
        Path file = CommandLine.path(name).toAbsolutePath();
        if (Files.exists(file)) {
            throw new StartupException(file + " is there already; name another file, or remove it first");
        }
        Path directory = Directories.of(file);
        if (!Files.isDirectory(directory)) {
            throw new StartupException("there is no folder " + directory);
        }
        NativeLibrary.load(directory);
        Path unfinished = directory.resolve(file.getFileName() + ".restoring");
        DatabaseCopies.delete(unfinished);
        try (Place place = Places.open(from)) {
            RestoredState restored = restore(line, target, place, here, unfinished);
            DatabaseCopies.removeInternalTables(unfinished);
            DatabaseCopies.place(unfinished, file);
            printResult(restored, name + " has");
            return ExitCode.DONE;
        } finally {
            DatabaseCopies.delete(unfinished);
        }
    }

    private RestoredState restore(CommandLine line, Target target, Place place, BackupOrigin here, Path file)
            throws IOException {
        return new Restore(place, here, command.progress()).run(line.value(BRANCH), target, file);
    }

    private static Target target(CommandLine line) {
        String time = line.value(TO);
        String index = line.value(INDEX);
        if (index == null) {
            return time == null ? Target.NEWEST : Target.time(TimeParser.millis(time));
        }
        if (time != null || !index.matches("[1-9]\\d{0,17}")) {
            throw new StartupException(
                    time != null
                            ? "give --to or --index, not both"
                            : "--index " + index + " is not an index of the log, a number from 1 on");
        }
        return Target.index(Long.parseLong(index));
    }

    private void printResult(RestoredState restored, String what) {
        command.endLine();
        restored.remarks().forEach(out::println);
        out.println(what + " the state of index " + restored.index() + "; its newest write is of "
                + Restore.time(restored.clockMillis()));
    }

    private int toNode(CommandLine line, UnaryOperator<@Nullable String> properties) throws IOException {
        Target target = target(line);
        ClusterConfig cluster = ConfigFile.load(line.config(properties));
        NodeConfig node = new StartOptions(Path.of(cluster.file()), line.value(NODE), List.of())
                .select(cluster, ThisMachine::find)
                .get(0);
        if (line.words().size() > 1) {
            throw new StartupException("with --node there is no file to name\n" + USAGE);
        }
        PlaceSettings from =
                PlaceOfCluster.of(line.words().isEmpty() ? null : line.words().get(0), line, properties, USAGE);
        NodeData data = new NodeData(cluster, node);
        data.requireNone();
        NativeLibrary.load(cluster.driver().directory());
        try (Place place = Places.open(from)) {
            RestoredState restored =
                    data.make(file -> restore(line, target, place, BackupOrigin.here(cluster.name(), ""), file));
            printResult(restored, "node " + node.index() + " has");
            out.println(
                    "It is a cluster of its own now. If other nodes still serve the old one, don't start it, as both would"
                            + " take writes: delete its data, restore to a FILE, and load that: load --replace FILE.");
            out.println("If not, start it. Start every other node without data"
                    + (cluster.pattern() == null
                            ? ", and add it: POST /admin/members {\"nodeId\":N}."
                            : ": it adds itself."));
            return ExitCode.DONE;
        }
    }
}
