package io.lightraft.cli.backup;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.LiteralPaths;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.StartOptions;
import io.lightraft.app.start.ThisMachine;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoredState;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.common.Disks;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code restore}: makes a SQLite file from a backup, or the data of a node that is then its own cluster. */
@Command(
        name = "restore",
        customSynopsis = {
            "lightraft restore [OPTIONS] [LOCATION] FILE",
            "       lightraft restore [OPTIONS] [LOCATION] --node N",
            "       lightraft restore [OPTIONS] LOCATION --embedded DIRECTORY"
        },
        description = "Restore a SQLite file, or a node's data, from the continuous backup.")
public final class RestoreCommand extends ArchiveCommand {

    @Parameters(paramLabel = "[LOCATION] FILE", hideParamSyntax = true, description = LOCATION)
    private List<String> words = new ArrayList<>();

    @Option(names = "--to", paramLabel = "TIME", description = "Restore the state at TIME. Default: the latest state.")
    private @Nullable String time;

    @Option(names = "--index", paramLabel = "N", description = "Restore the state after log entry N.")
    private @Nullable String index;

    @Option(
            names = "--branch",
            paramLabel = "ID",
            description = "Use this branch of the backup's history, as listed by the command backups.")
    private @Nullable String branch;

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Restore the data of node N instead of a file, after all machines were lost.")
    private @Nullable String nodeIndex;

    @Option(
            names = "--embedded",
            paramLabel = "DIRECTORY",
            description = "Restore an application's data into its lightraft.directory, as node 0 or as --node N.")
    private @Nullable String embedded;

    @Option(
            names = "--accept-differences",
            description = "Finish even if an entry has another result than it had in the cluster.")
    private boolean acceptsDifferences;

    @Override
    protected int run() throws IOException {
        if (embedded != null) {
            LiteralPaths.check("--embedded", embedded);
            return toApplication(target(), path(embedded));
        }
        return nodeIndex == null ? toFile(target()) : toNode(target());
    }

    private int toFile(Target target) throws IOException {
        if (words.isEmpty() || words.size() > 2) {
            throw usageError("Expected one file name, optionally after the backup's location.");
        }
        String name = words.get(words.size() - 1);
        String location = words.size() == 2 ? words.get(0) : null;
        PlaceSettings from = place(location);
        BackupOrigin here = BackupOrigin.here(clusterName(location), "");
        Path file = path(name).toAbsolutePath();
        if (Files.exists(file)) {
            throw new StartupException(file + " already exists; choose another name, or remove it first");
        }
        Path directory = Disks.directoryOf(file);
        if (!Files.isDirectory(directory)) {
            throw new StartupException("no such directory: " + directory);
        }
        NativeLibrary.load(directory);
        Path unfinished = directory.resolve(file.getFileName() + ".restoring");
        DatabaseCopies.delete(unfinished);
        try (Place place = Places.open(from)) {
            RestoredState restored = restore(target, place, here, unfinished);
            DatabaseCopies.removeInternalTables(unfinished);
            Disks.publish(unfinished, file);
            printResult(restored, name + " has");
            return ExitCode.DONE;
        } finally {
            DatabaseCopies.delete(unfinished);
        }
    }

    private RestoredState restore(Target target, Place place, BackupOrigin here, Path file) throws IOException {
        Restore.OnDifference onDifference =
                acceptsDifferences ? Restore.OnDifference.ACCEPT : Restore.OnDifference.FAIL;
        return new Restore(place, here, progress()).run(branch, target, file, onDifference);
    }

    private Target target() {
        if (index == null) {
            return time == null ? Target.NEWEST : Target.time(TimeParser.millis(time));
        }
        if (time != null || !index.matches("[1-9]\\d{0,17}")) {
            throw new StartupException(
                    time != null
                            ? "--to cannot be combined with --index"
                            : "--index " + index + " is invalid: a log index is a positive number");
        }
        return Target.index(Long.parseLong(index));
    }

    private void printResult(RestoredState restored, String what) {
        endLine();
        restored.remarks().forEach(out::println);
        out.println(what + " the state of index " + restored.index() + "; its last write was at "
                + Restore.time(restored.clockMillis()));
    }

    private int toNode(Target target) throws IOException {
        ClusterConfig cluster = ConfigFile.load(configFile());
        NodeConfig node = new StartOptions(Path.of(cluster.file()), nodeIndex, List.of())
                .select(cluster, ThisMachine::find)
                .get(0);
        if (words.size() > 1) {
            throw usageError("--node cannot be combined with a file name.");
        }
        restoreNode(NodeData.of(cluster, node), place(words.isEmpty() ? null : words.get(0)), target);
        out.println("Otherwise start it. Then start every other node without data"
                + (cluster.pattern() == null
                        ? ", and add it: POST /admin/members {\"nodeId\":N}."
                        : "; it joins automatically."));
        return ExitCode.DONE;
    }

    private int toApplication(Target target, Path directory) throws IOException {
        if (words.size() != 1) {
            throw usageError("--embedded needs the backup's location, and no file name.");
        }
        if (nodeIndex != null && !nodeIndex.matches("\\d{1,4}")) {
            throw new StartupException(
                    "--node " + nodeIndex + " is invalid: use the instance's index in lightraft.nodes, from 0");
        }
        int node = nodeIndex == null ? 0 : Integer.parseInt(nodeIndex);
        restoreNode(NodeData.embedded(directory, node), place(words.get(0)), target);
        out.println("Otherwise start this instance, then the others without data; they join automatically.");
        return ExitCode.DONE;
    }

    private void restoreNode(NodeData data, PlaceSettings from, Target target) throws IOException {
        data.requireNone();
        NativeLibrary.load(data.driver().directory());
        try (Place place = Places.open(from)) {
            RestoredState restored =
                    data.make(file -> restore(target, place, BackupOrigin.here(data.cluster(), ""), file));
            printResult(restored, "node " + data.index() + " has");
        }
        out.println("The node is now a single-node cluster. If nodes of the old cluster are still running, do not"
                + " start it, because both clusters would accept writes. Instead delete its data, restore to a"
                + " FILE, and run load --replace FILE.");
    }
}
