package io.lightraft.cli.backup;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.BranchInfo;
import io.lightraft.backup.restore.BranchChoice;
import io.lightraft.backup.restore.Inspection;
import io.lightraft.backup.restore.RestoreTrial;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code backups [LOCATION]}: lists what can be restored. {@code --around TIME} lists the statements that ran
 * then, and {@code --check} proves by a restore that the backup is good.
 */
@Command(name = "backups", description = "List the continuous backups, search them for a statement, or verify them.")
public final class BackupsCommand extends ArchiveCommand {

    private static final String NO_COPY = " has no copy of the database yet, so nothing can be restored from it";

    @Parameters(paramLabel = "LOCATION", arity = "0..1", description = LOCATION)
    private @Nullable String location;

    @Mixin
    private final SearchOptions search = new SearchOptions();

    @Option(
            names = "--check",
            arity = "0",
            description = "Verify that all files are readable and that a restore matches the cluster.")
    private boolean check;

    @Option(names = "--branch", paramLabel = "ID", description = "Use only this branch of the backup's history.")
    private @Nullable String branchId;

    @Override
    protected int run() throws IOException {
        try (Place place = Places.open(place(location))) {
            if (search.isRequested() && !check) {
                return search.run(this, place, branchId, clusterName(location), out, errors);
            }
            Archive archive = Archive.read(place);
            List<BranchInfo> branches = new ArrayList<>();
            for (Branch branch : branchId == null
                    ? archive.branches()
                    : archive.find(branchId).stream().toList()) {
                branches.add(BranchInfo.read(place, archive, branch));
            }
            if (branches.isEmpty()) {
                throw new IOException("there is no backup at " + place);
            }
            return check ? check(place, branches) : list(branches);
        }
    }

    private int list(List<BranchInfo> branches) {
        for (BranchInfo info : branches) {
            Branch branch = info.branch();
            out.println(branch.id() + "  " + writer(info, branches));
            if (branch.copies().isEmpty()) {
                out.println(" " + NO_COPY);
                continue;
            }
            listRanges(branch.ranges(), branch);
            out.println("  " + size(branch.bytes()) + ": "
                    + count(branch.copies(), "copy", "copies") + " of the database and "
                    + count(branch.pieces(), "log file", "log files"));
            out.println(branch.newestProof()
                    .map(proof -> "  verified " + time(proof.atMillis()) + ", up to index " + proof.index())
                    .orElse("  not verified yet; run backups --check"));
        }
        return ExitCode.DONE;
    }

    private void listRanges(List<Branch.Range> ranges, Branch branch) {
        ranges.forEach(range -> out.println("  restorable to any moment from "
                + time(range.from().clockMillis()) + " to " + time(range.lastMillis()) + ", index "
                + range.from().index() + " to " + range.lastIndex()));
        branch.gaps()
                .forEach(gap -> out.println("  missing from the log: "
                        + (gap.first() == gap.last()
                                ? "entry " + gap.first()
                                : "entries " + gap.first() + " to " + gap.last())));
    }

    private static String size(long bytes) {
        return bytes < 10 << 20 ? (bytes + 1023 >> 10) + " KiB" : (bytes >> 20) + " MiB";
    }

    private static String count(List<?> files, String one, String more) {
        return files.size() + " " + (files.size() == 1 ? one : more);
    }

    private static String writer(BranchInfo info, List<BranchInfo> all) {
        BackupOrigin origin = info.origin();
        if (origin == null) {
            return "can't be read: " + Objects.requireNonNull(info.failure()).getMessage();
        }
        return "cluster " + origin.cluster()
                + (info.predecessors(all).isEmpty()
                        ? ""
                        : ", started without data after an earlier cluster with the same name");
    }

    private int check(Place place, List<BranchInfo> branches) throws IOException {
        Path scratch = Files.createTempDirectory("lightraft-check-");
        try {
            NativeLibrary.load(scratch);
            int good = 0;
            int others = 0;
            for (BranchInfo info : branches) {
                Branch branch = info.branch();
                if (info.isOtherKey()) {
                    out.println("not checked: " + branch.id() + " " + writer(info, branches));
                } else if (branch.copies().isEmpty()) {
                    out.println(branch.id() + NO_COPY);
                } else if (check(place, branch, scratch.resolve("restored.sqlite"))) {
                    good++;
                } else {
                    others++;
                }
            }
            return good > 0 && isNewestRestorable(place, branches, clusterName(location)) && others == 0
                    ? ExitCode.DONE
                    : ExitCode.FAILED;
        } finally {
            FileSystemUtils.deleteRecursively(scratch);
        }
    }

    /** Whether the branches that couldn't be checked are old ones, so that each cluster's newest state is there. */
    private boolean isNewestRestorable(Place place, List<BranchInfo> branches, String own) throws IOException {
        Set<String> clusters = branches.stream()
                .flatMap(each -> Stream.ofNullable(each.origin()))
                .map(BackupOrigin::cluster)
                .collect(Collectors.toCollection(TreeSet::new));
        // A wrong key must not pass because it fits another cluster's backup at this place.
        if (!own.isEmpty() && branches.stream().anyMatch(each -> each.mayBelongTo(own))) {
            clusters.add(own);
        }
        boolean isRestorable = true;
        for (String cluster : clusters) {
            try {
                BranchChoice.among(place, branches, cluster, Target.NEWEST);
            } catch (BranchChoice.AmbiguousException e) {
                out.println("warning: " + e.getMessage());
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                out.println("NOT GOOD: cluster " + cluster + ": " + e.getMessage());
                isRestorable = false;
            }
        }
        return isRestorable;
    }

    /** Reads all files, and tries a restore. */
    private boolean check(Place place, Branch branch, Path scratch) throws IOException {
        Inspection inspection = Inspection.of(place, branch, progress());
        List<String> faults = new ArrayList<>(inspection.faults());
        RestoreTrial trial = new RestoreTrial(place, BackupOrigin.here("", ""), progress(), scratch);
        RestoreTrial.Result proven = null;
        if (faults.isEmpty()) {
            try {
                proven = trial.run(inspection.usable());
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                faults.add(String.valueOf(e.getMessage()));
            }
        }
        endLine();
        if (proven != null && branch.gaps().isEmpty()) {
            out.println("good: " + branch.id() + ", all files are readable, and a restore matches the cluster at index "
                    + proven.copy().index());
            proven.warning().ifPresent(warning -> out.println("  " + warning));
            return true;
        }
        out.println("NOT GOOD: " + branch.id());
        faults.forEach(fault -> out.println("  " + fault));
        List<Branch.Range> restorable = trial.restorable(inspection.usable());
        endLine();
        out.println("  what can be restored:" + (restorable.isEmpty() ? " nothing" : ""));
        listRanges(restorable, inspection.usable());
        return false;
    }
}
