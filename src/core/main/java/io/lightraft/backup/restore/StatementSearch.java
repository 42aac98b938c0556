package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the statements in a backup's log around a given time. This lets a user find the statement that did the damage,
 * and restore to the index before it.
 */
public final class StatementSearch {

    private static final Duration AROUND = Duration.ofMinutes(1);
    private static final int MAX_STATEMENTS = 100;
    private static final int MAX_CHARS = 200;

    /**
     * One statement of the listing.
     *
     * @param text the SQL followed by its parameters, truncated if long
     */
    public record Line(long index, long clockMillis, String text) {}

    private StatementSearch() {}

    /**
     * Returns the statements from a minute before to a minute after the given time, in log order. If there are many,
     * only the nearest are returned. A damaged piece gets a line that says so.
     */
    public static List<Line> around(Place place, Branch branch, long millis) throws IOException {
        long from = millis - AROUND.toMillis();
        long to = millis + AROUND.toMillis();
        List<Line> lines = new ArrayList<>();
        long next = 0;
        boolean isAnyRead = false;
        IOException failure = null;
        for (PieceName name : branch.pieces()) {
            if (name.latestMillis() < from || name.earliestMillis() > to || name.last() < next) {
                continue;
            }
            try {
                for (Entry entry : name.read(place).entries()) {
                    long clock = Piece.clockMillis(entry);
                    if (entry.index() >= next && clock >= from && clock <= to) {
                        texts(entry).forEach(text -> lines.add(new Line(entry.index(), clock, text)));
                        dropFarthest(lines, millis);
                    }
                }
                isAnyRead = true;
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                failure = e;
                lines.add(new Line(name.first(), name.earliestMillis(), "(" + e.getMessage() + ")"));
            }
            next = name.last() + 1;
        }
        if (failure != null && !isAnyRead) {
            throw failure;
        }
        return lines;
    }

    private static void dropFarthest(List<Line> lines, long millis) {
        while (lines.size() > MAX_STATEMENTS) {
            long ofFirst = Math.abs(lines.get(0).clockMillis() - millis);
            long ofLast = Math.abs(lines.get(lines.size() - 1).clockMillis() - millis);
            lines.remove(ofFirst >= ofLast ? 0 : lines.size() - 1);
        }
    }

    private static List<String> texts(Entry entry) {
        Command command = CommandCodec.decode(CommittedEntry.of(entry, false).command());
        List<String> texts = new ArrayList<>();
        if (command instanceof Command.Load) {
            texts.add("(a database load)");
        } else if (command instanceof Command.Assembled) {
            texts.add("(a database load, or a very long write)");
        }
        command.forEachStatement(statement -> texts.add(text(statement)));
        return texts;
    }

    private static String text(Statement statement) {
        String values = statement.positional().isEmpty() && statement.named().isEmpty()
                ? ""
                : "  " + statement.positional()
                        + (statement.named().isEmpty() ? "" : statement.named().toString());
        String text = (statement.sql().strip() + values).replaceAll("\\s+", " ");
        return text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "…" : text;
    }
}
