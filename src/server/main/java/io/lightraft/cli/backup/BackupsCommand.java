package io.lightraft.cli.backup;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.restore.Inspection;
import io.lightraft.backup.restore.RestoreTrial;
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
@Command(name = "backups", description = "List the continuous backups, or verify them.")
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
            Archive archive = Archive.read(place);
            List<Branch> branches = branchId == null
                    ? archive.branches()
                    : archive.find(branchId).stream().toList();
            if (branches.isEmpty()) {
                throw new IOException("there is no backup at " + place);
            }
            if (check) {
                return check(place, branches);
            }
            return search.isRequested()
                    ? search.run(place, branchId, clusterName(location), out, errors)
                    : list(place, branches);
        }
    }

    private int list(Place place, List<Branch> branches) throws IOException {
        for (Branch branch : branches) {
            CopyName first = branch.copies().isEmpty() ? null : branch.copies().get(0);
            out.println(branch.id() + (first == null ? "" : "  " + cluster(place, first)));
            if (first == null) {
                out.println(" " + NO_COPY);
                continue;
            }
            listRanges(branch);
            out.println("  " + size(branch.bytes()) + ": "
                    + count(branch.copies(), "copy", "copies") + " of the database, "
                    + count(branch.pieces(), "file", "files") + " of the log");
            out.println(branch.newestProof()
                    .map(proof -> "  verified " + time(proof.atMillis()) + ", up to index " + proof.index())
                    .orElse("  not verified yet; run backups --check"));
        }
        return ExitCode.DONE;
    }

    private void listRanges(Branch branch) {
        branch.ranges()
                .forEach(range -> out.println("  restorable to any moment from "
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

    private static String cluster(Place place, CopyName copy) {
        try {
            return "cluster " + copy.readHead(place).origin().cluster();
        } catch (IOException e) {
            return "can't be read: " + e.getMessage();
        }
    }

    private int check(Place place, List<Branch> branches) throws IOException {
        Path scratch = Files.createTempDirectory("lightraft-check-");
        try {
            NativeLibrary.load(scratch);
            int good = 0;
            int others = 0;
            for (Branch branch : branches) {
                if (branch.copies().isEmpty()) {
                    out.println(branch.id() + NO_COPY);
                } else if (check(place, branch, scratch.resolve("restored.sqlite"))) {
                    good++;
                } else {
                    others++;
                }
            }
            return good > 0 && others == 0 ? ExitCode.DONE : ExitCode.FAILED;
        } finally {
            FileSystemUtils.deleteRecursively(scratch);
        }
    }

    /** Reads all files, and tries a restore. */
    private boolean check(Place place, Branch branch, Path scratch) throws IOException {
        Inspection inspection = Inspection.of(place, branch, progress());
        List<String> faults = new ArrayList<>(inspection.faults());
        CopyName proven = null;
        if (faults.isEmpty()) {
            try {
                proven = new RestoreTrial(place, BackupOrigin.here("", ""), progress(), scratch)
                        .run(branch)
                        .copy();
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                faults.add(String.valueOf(e.getMessage()));
            }
        }
        endLine();
        if (proven != null && branch.gaps().isEmpty()) {
            out.println("good: " + branch.id() + ", all files are readable, and a restore matches the cluster at index "
                    + proven.index());
            return true;
        }
        out.println("NOT GOOD: " + branch.id());
        faults.forEach(fault -> out.println("  " + fault));
        out.println("  what can be restored:" + (inspection.usable().copies().isEmpty() ? " nothing" : ""));
        listRanges(inspection.usable());
        return false;
    }
}
