package io.lightraft.cli.backup;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.restore.ClusterChoice;
import io.lightraft.backup.restore.StatementSearch;
import io.lightraft.backup.store.api.Place;
import io.lightraft.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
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
        Archive archive = Archive.read(place);
        List<Branch> branches = ClusterChoice.among(
                place,
                branchId == null
                        ? archive.branches()
                        : archive.find(branchId).stream().toList(),
                cluster);
        Branch branch = branches.stream()
                .filter(each -> each.lastWriteMillisAtOrBefore(millis) > 0)
                .max(Comparator.comparing((Branch each) -> each.lastWriteMillisAtOrBefore(millis))
                        .thenComparing(Branch::id))
                .orElseThrow(() -> new IOException("the log at " + place + " begins after " + time(millis)));
        List<StatementSearch.Line> lines = StatementSearch.around(place, branch, millis);
        lines.forEach(line -> out.println(time(line.clockMillis()) + "  " + line.index() + "  " + line.text()));
        if (lines.isEmpty()) {
            out.println("the backup has no writes within a minute of " + time(millis)
                    + "; new writes take up to intervalSeconds to reach it");
        } else {
            if (branches.size() > 1) {
                out.println("These statements are from branch " + branch.id() + ". Use --branch for the others: "
                        + branches.stream()
                                .map(Branch::id)
                                .filter(id -> !id.equals(branch.id()))
                                .collect(Collectors.joining(", ")));
            }
            out.println("restore " + (branches.size() > 1 ? "--branch " + branch.id() + " " : "")
                    + "--index N restores the state after entry N; to exclude a statement, use the index before it");
        }
        return ExitCode.DONE;
    }
}
