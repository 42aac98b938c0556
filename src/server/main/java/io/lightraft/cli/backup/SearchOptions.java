package io.lightraft.cli.backup;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.restore.BranchChoice;
import io.lightraft.backup.restore.StatementSearch;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.Place;
import io.lightraft.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code backups} that list statements from the log. */
final class SearchOptions {

    @Option(
            names = "--around",
            paramLabel = "TIME",
            description = "List the statements that ran around TIME, with their log indexes.")
    private @Nullable String time;

    boolean isRequested() {
        return time != null;
    }

    int run(Place place, @Nullable String branchId, String cluster, PrintStream out, PrintStream errors)
            throws IOException {
        long millis = TimeParser.millis(String.valueOf(time));
        BranchChoice choice = BranchChoice.of(place, Archive.read(place), branchId, cluster, Target.time(millis));
        Branch branch = choice.branch();
        List<StatementSearch.Line> lines = StatementSearch.around(place, branch, millis);
        lines.forEach(line -> out.println(time(line.clockMillis()) + "  " + line.index() + "  " + line.text()));
        if (lines.isEmpty()) {
            out.println("the backup has no writes within a minute of " + time(millis)
                    + "; new writes take up to intervalSeconds to reach it");
        } else {
            choice.remarks().forEach(out::println);
            out.println("restore " + (choice.remarks().isEmpty() ? "" : "--branch " + branch.id() + " ")
                    + "--index N restores the state after entry N; to exclude a statement, use the index before it");
        }
        return ExitCode.DONE;
    }
}
