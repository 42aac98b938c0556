package io.lightraft.cli.backup;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.app.config.StartupException;
import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.restore.BranchChoice;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.undo.BackupLog;
import io.lightraft.backup.undo.NearbyStatements;
import io.lightraft.backup.undo.StatementSearch;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.common.DurationText;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code backups} that list statements from the log. */
final class SearchOptions {

    private static final Duration SEARCHED_AROUND = Duration.ofMinutes(10);
    private static final String DEFAULT_SINCE = "24h";

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description = "List the statements that contain TEXT, with log index, time and rows changed.")
    private @Nullable String text;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Search from TIME on, or as far back as 30m, 1h or 7d. Default: " + DEFAULT_SINCE + ".")
    private @Nullable String since;

    @Option(
            names = "--around",
            paramLabel = "TIME",
            description = "List the statements that ran around TIME, such as 14:03, with their log indexes.")
    private @Nullable String around;

    boolean isRequested() {
        return text != null || since != null || around != null;
    }

    int run(
            ArchiveCommand command,
            Place place,
            @Nullable String branchId,
            String cluster,
            PrintStream out,
            PrintStream errors)
            throws IOException {
        if (since != null && around != null) {
            throw new StartupException("--since cannot be combined with --around");
        }
        long millis = around == null ? start(Objects.requireNonNullElse(since, DEFAULT_SINCE)) : millis(around);
        Archive archive = Archive.read(place);
        BranchChoice choice = BranchChoice.of(
                place,
                archive,
                branchId,
                cluster,
                around == null ? Target.NEWEST : Target.time(Math.max(millis, beginning(archive))));
        String branch =
                choice.remarks().isEmpty() ? "" : "--branch " + choice.branch().id() + " ";
        boolean isAnyFound;
        if (around != null && text == null) {
            isAnyFound = listNearby(new BackupLog(place, choice.branch(), RestoreProgress.NONE), millis, out);
            choice.remarks().forEach(out::println);
        } else {
            long margin = around == null ? 0 : SEARCHED_AROUND.toMillis();
            try (LogSession session = new LogSession(command, place, choice, errors)) {
                isAnyFound = search(
                        command, session, millis - margin, around == null ? Long.MAX_VALUE : millis + margin, out);
            }
        }
        if (isAnyFound) {
            out.println("undo " + branch + "N prints SQL that reverses entry N and keeps later writes; restore "
                    + branch + "--index N restores the whole state after entry N");
        }
        return ExitCode.DONE;
    }

    private static long beginning(Archive archive) {
        return archive.branches().stream()
                .flatMap(branch -> branch.copies().stream())
                .mapToLong(CopyName::clockMillis)
                .min()
                .orElse(0);
    }

    private static boolean listNearby(BackupLog log, long millis, PrintStream out) throws IOException {
        NearbyStatements nearby = NearbyStatements.read(log, millis);
        List<NearbyStatements.Line> lines = nearby.lines();
        lines.forEach(line -> out.println(time(line.clockMillis()) + "  " + line.index() + "  " + line.text()));
        log.remarks().forEach(out::println);
        if (lines.isEmpty()) {
            out.println("the backup has no writes within a minute of " + time(millis) + end(log.branch()));
        } else if (lines.size() < nearby.total()) {
            out.println("The list is cut: of " + nearby.total() + " statements within a minute of " + time(millis)
                    + ", it shows the " + lines.size()
                    + " nearest and most unusual. Add --search TEXT to find others.");
        }
        return !lines.isEmpty();
    }

    private boolean search(ArchiveCommand command, LogSession session, long from, long to, PrintStream out)
            throws IOException {
        long found;
        try (StatementSearch search =
                new StatementSearch(session.log, Objects.requireNonNullElse(text, ""), session.scratch)) {
            found = search.run(from, to, match -> {
                command.endLine();
                out.println(match.index() + "  " + time(match.clockMillis()) + "  " + "%10s".formatted(match.effect())
                        + "  " + match.text()
                        + (match.of() > 1 ? "  -- statement " + match.number() + " of " + match.of() : ""));
            });
        }
        command.endLine();
        out.println("found " + found + (found == 1 ? " statement" : " statements")
                + (to == Long.MAX_VALUE ? " since " + time(from) : " from " + time(from) + " to " + time(to))
                + end(session.log.branch()));
        return found > 0;
    }

    private static String end(Branch branch) {
        return ". The backup ends at " + time(branch.latestMillis())
                + "; new writes take up to intervalSeconds to reach it";
    }

    private static long start(String since) {
        Duration back = DurationText.parse(since.strip());
        if (back == null && since.contains(":")) {
            return millis(since);
        }
        if (back == null || back.isNegative()) {
            throw new StartupException(
                    "--since " + since + " is invalid; expected a duration like 30m, 1h or 7d, or a time like 14:03");
        }
        return System.currentTimeMillis() - back.toMillis();
    }

    private static long millis(String time) {
        return TimeParser.parseLocal(time, Instant.now(), ZoneId.systemDefault())
                .toEpochMilli();
    }
}
