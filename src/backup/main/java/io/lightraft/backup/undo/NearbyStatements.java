package io.lightraft.backup.undo;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.EntryStatements;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.text.WrittenSql;
import io.lightraft.sql.text.WrittenSql.Author;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The statements within a minute of a given time, read from the log without replaying it. If there are many, it keeps
 * the nearest ones and the unusual ones: a mistake seldom looks like the application's own writes.
 */
public final class NearbyStatements {

    private static final Duration AROUND = Duration.ofMinutes(1);
    private static final int MAX_NEAREST = 100;
    private static final int MAX_UNUSUAL = 100;

    /** A statement is unusual if at most this many differ from it only in their values. */
    private static final int MAX_ALIKE = 3;

    private static final int MAX_SHAPES = 10_000;

    /** A statement, and its position among all statements of the period. */
    public record Line(long position, long index, long clockMillis, String text) {}

    private final long millis;
    private final Deque<Line> nearest = new ArrayDeque<>();
    private final Map<String, List<Line>> byShape = new HashMap<>();
    private long total;

    /** The driver may run one statement in several steps, which get one line. */
    private String lastListed = "";

    private NearbyStatements(long millis) {
        this.millis = millis;
    }

    public static NearbyStatements read(BackupLog log, long millis) throws IOException {
        NearbyStatements nearby = new NearbyStatements(millis);
        log.forEach(millis - AROUND.toMillis(), millis + AROUND.toMillis(), nearby::add);
        return nearby;
    }

    /** Returns how many statements the period has, which may be more than {@link #lines}. */
    public long total() {
        return total;
    }

    /** Returns the statements that were kept, in log order. */
    public List<Line> lines() {
        Stream<Line> unusual = byShape.values().stream()
                .filter(alike -> alike.size() <= MAX_ALIKE)
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(this::distance))
                .limit(MAX_UNUSUAL);
        return Stream.concat(nearest.stream(), unusual)
                .distinct()
                .sorted(Comparator.comparingLong(Line::position))
                .toList();
    }

    private void add(CommittedEntry entry, long clockMillis) {
        Command command = BackupLog.command(entry);
        if (command instanceof Command.Load || (command instanceof Command.Assembled whole && !whole.onlyDrops())) {
            String text = command instanceof Command.Load
                    ? StatementText.LOAD
                    : "(a database load, an import or a very long write)";
            add(new Line(total++, entry.index(), clockMillis, text), text);
        }
        EntryStatements.list(command, (statement, result) -> {
            WrittenSql written = WrittenSql.of(statement.sql());
            boolean isListed = written.author() == Author.STEP && written.text().equals(lastListed);
            if (written.author() != Author.DRIVER && !isListed && !StatementText.isSetting(statement)) {
                lastListed = written.text();
                add(
                        new Line(total++, entry.index(), clockMillis, StatementText.shortened(statement)),
                        StatementShape.of(written, /* isInSchema= */ name -> true)
                                .sql());
            }
        });
    }

    private void add(Line line, String shape) {
        nearest.add(line);
        if (nearest.size() > MAX_NEAREST) {
            if (distance(nearest.getFirst()) >= distance(line)) {
                nearest.removeFirst();
            } else {
                nearest.removeLast();
            }
        }
        if (byShape.size() < MAX_SHAPES || byShape.containsKey(shape)) {
            List<Line> alike = byShape.computeIfAbsent(shape, key -> new ArrayList<>());
            if (alike.size() <= MAX_ALIKE) {
                alike.add(line);
            }
        }
    }

    private long distance(Line line) {
        return Math.abs(line.clockMillis() - millis);
    }
}
