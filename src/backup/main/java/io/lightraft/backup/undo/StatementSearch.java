package io.lightraft.backup.undo;

import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.apply.EntryStatements;
import io.lightraft.sql.apply.EntryStatements.Outcome;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.WrittenSql;
import io.lightraft.sql.text.WrittenSql.Author;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the statements in a backup's log that contain a text. The log doesn't say how many rows they changed, so the
 * search restores the database at the first match, and replays the log from there. Not thread-safe.
 */
public final class StatementSearch implements AutoCloseable {

    private static final int MAX_MATCHES_PER_ENTRY = 1_000;
    private static final int ENTRIES_PER_BATCH = 16;

    /** What generated SQL puts around names, and people leave out. */
    private static final Pattern NAME_DECORATION = Pattern.compile("[\"`\\[\\]]|\\bmain\"?\\.");

    /**
     * A statement that was found.
     *
     * @param effect how many rows it changed, or why there is no such number
     * @param number its position in its entry, from 1
     * @param of how many statements the entry has
     */
    public record Match(long index, long clockMillis, String effect, String text, int number, int of) {}

    private final BackupLog log;
    private final String wanted;
    private final Path file;
    private @Nullable DetachedState state;
    private long applied;
    private long total;
    private boolean canReplay = true;

    /**
     * Prepares a search.
     *
     * @param text what to find in a statement or its parameters; case, spacing and the quotes of names don't matter
     * @param scratch a directory with space for one copy of the database
     */
    public StatementSearch(BackupLog log, String text, Path scratch) {
        this.log = log;
        wanted = normalized(StatementText.oneLine(text));
        file = scratch.resolve("search.sqlite");
    }

    /** Reports the matches of a period in log order, and returns their number. */
    public long run(long fromMillis, long toMillis, Consumer<Match> found) throws IOException {
        log.forEach(fromMillis, toMillis, (entry, clockMillis) -> {
            Command command = BackupLog.command(entry);
            Matches inLog = new Matches(entry.index(), clockMillis);
            EntryStatements.list(command, inLog);
            if (!inLog.kept.isEmpty()
                    || (command instanceof Command.Assembled whole && !whole.onlyDrops())
                    || command instanceof Command.Load) {
                Matches replayed = new Matches(entry.index(), clockMillis);
                Outcome outcome = replay(entry, replayed);
                (outcome == null ? inLog : replayed).report(outcome, found);
            }
        });
        return total;
    }

    /** Returns null if the state before the entry can't be restored. */
    private @Nullable Outcome replay(CommittedEntry entry, Matches matches) throws IOException {
        if (!canReplay || log.branch().copies().stream().noneMatch(copy -> copy.index() < entry.index())) {
            return null;
        }
        try {
            Outcome outcome = advanceTo(entry.index() - 1).apply(entry, matches);
            applied = entry.index();
            return outcome;
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            log.remarks()
                    .add("Some row counts are unknown, and writes of over 1 MiB were not searched, because the log"
                            + " can't be replayed up to entry " + entry.index() + ": " + e.getMessage());
            canReplay = false;
            return null;
        }
    }

    private DetachedState advanceTo(long index) throws IOException {
        if (state == null) {
            log.restore(Target.index(index), file);
            state = DetachedState.open(file);
            applied = index;
        }
        while (applied < index) {
            List<CommittedEntry> batch = new ArrayList<>();
            while (applied < index && batch.size() < ENTRIES_PER_BATCH) {
                batch.add(log.entry(++applied));
            }
            state.apply(batch);
        }
        return state;
    }

    private static String normalized(String text) {
        return NAME_DECORATION.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    @Override
    public void close() {
        if (state != null) {
            state.close();
        }
    }

    /** Collects the matches of one entry. */
    private final class Matches implements EntryStatements.Listener {

        private record Kept(int number, String effect, String text) {

            /** Joins the steps in which the driver has run one statement. Their counts of rows would mean nothing. */
            Kept withStep(Kept step) {
                boolean changesSchema = effect.equals(StatementText.SCHEMA) || step.effect.equals(StatementText.SCHEMA);
                return new Kept(number, changesSchema ? StatementText.SCHEMA : "-", text);
            }
        }

        private final long index;
        private final long clockMillis;
        private final List<Kept> kept = new ArrayList<>();
        private int statements;
        private int omitted;
        private boolean hasSteps;

        Matches(long index, long clockMillis) {
            this.index = index;
            this.clockMillis = clockMillis;
        }

        @Override
        public void accept(Statement statement, @Nullable StatementResult result) {
            statements++;
            WrittenSql written = WrittenSql.of(statement.sql());
            hasSteps |= written.author() == Author.STEP;
            boolean isDriversOwn =
                    written.author() == Author.DRIVER || (hasSteps && StatementText.isSetting(statement));
            boolean isUnwanted = isDriversOwn && !wanted.contains(WrittenSql.DRIVER_LABEL);
            if (isUnwanted
                    || !normalized(StatementText.searched(written, statement)).contains(wanted)) {
                return;
            }
            Kept match =
                    new Kept(statements, StatementText.effect(statement, result), StatementText.shortened(statement));
            int last = kept.size() - 1;
            if (written.author() == Author.STEP
                    && last >= 0
                    && kept.get(last).text.equals(match.text)) {
                kept.set(last, kept.get(last).withStep(match));
            } else if (kept.size() < MAX_MATCHES_PER_ENTRY) {
                kept.add(match);
            } else {
                omitted++;
            }
        }

        void report(@Nullable Outcome outcome, Consumer<Match> found) {
            if (outcome == Outcome.TOO_HEAVY || outcome == Outcome.REPEATED) {
                return; // another entry has the same statements, and their effect
            }
            if (outcome == Outcome.LOADED && StatementText.LOAD.contains(wanted)) {
                total++;
                found.accept(new Match(index, clockMillis, "all rows", StatementText.LOAD, 1, 1));
            }
            total += kept.size() + omitted;
            for (Kept each : kept) {
                String effect = outcome == Outcome.ROLLED_BACK ? "failed" : each.effect();
                found.accept(new Match(index, clockMillis, effect, each.text(), each.number(), statements));
            }
            if (omitted > 0) {
                found.accept(new Match(index, clockMillis, "-", "(" + omitted + " more matches in this entry)", 1, 1));
            }
        }
    }
}
