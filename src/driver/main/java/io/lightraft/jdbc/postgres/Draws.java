package io.lightraft.jdbc.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What each execution of a statement must get from sequences first. The values go into parameters that
 * {@link SequenceCalls} has added after the program's own.
 *
 * @param count the query that counts the rows which each draw a value
 */
public record Draws(int ownParameters, List<Draw> draws, OptionalInt count) {

    /** Those of each draw: its value, and the step from one row to the next. */
    static final int PARAMETERS = 2;

    /**
     * One call.
     *
     * @param arguments the query that selects those after the sequence's name
     */
    public record Draw(String function, String sequence, boolean isForEachRow, OptionalInt arguments) {}

    /** Runs the queries that belong to a statement. */
    public interface Queries {
        /**
         * Runs the query with this index.
         *
         * @param drawn the values of the added parameters, with 0 for those that are still to be drawn
         */
        @Nullable
        Object[] firstRow(int query, List<@Nullable Long> drawn) throws SQLException;
    }

    /** Returns the values of the added parameters. */
    List<@Nullable Long> run(SequenceUse sequences, Compatibility.Session session, Queries queries)
            throws SQLException {
        List<@Nullable Long> drawn = new ArrayList<>(Collections.nCopies(PARAMETERS * draws.size(), 0L));
        if (count.isPresent()) {
            session.execute("SELECT 1 FOR UPDATE"); // the write lock keeps the rows as they are counted
            long rows = Long.parseLong(String.valueOf(queries.firstRow(count.getAsInt(), drawn)[0]));
            drawForRows(rows, sequences, session, drawn);
        }
        for (int i = 0; i < draws.size(); i++) {
            Draw draw = draws.get(i);
            if (!draw.isForEachRow) {
                List<@Nullable Object> arguments = draw.arguments.isEmpty()
                        ? List.of()
                        : Arrays.asList(queries.firstRow(draw.arguments.getAsInt(), drawn));
                List<Object> given = new ArrayList<>();
                for (Object argument : arguments) {
                    if (argument != null) {
                        given.add(argument);
                    }
                }
                drawn.set(
                        PARAMETERS * i,
                        given.size() < arguments.size() // with a NULL, setval does nothing and gives NULL
                                ? null
                                : Long.valueOf(sequences.call(draw.function, draw.sequence, given, session)));
            }
        }
        return drawn;
    }

    /** Takes one run of values from each sequence. Its calls take turns within a row. */
    private void drawForRows(
            long rows, SequenceUse sequences, Compatibility.Session session, List<@Nullable Long> drawn)
            throws SQLException {
        Map<String, List<Integer>> bySequence = new TreeMap<>();
        for (int i = 0; i < draws.size(); i++) {
            if (draws.get(i).isForEachRow) {
                bySequence
                        .computeIfAbsent(draws.get(i).sequence, _ -> new ArrayList<>())
                        .add(PARAMETERS * i);
            }
        }
        for (Map.Entry<String, List<Integer>> sequence : bySequence.entrySet()) {
            List<Integer> places = sequence.getValue();
            Sequences.Run run = sequences.draw(sequence.getKey(), rows * places.size(), session);
            for (int turn = 0; turn < places.size(); turn++) {
                drawn.set(places.get(turn), run.first() + run.step() * turn);
                drawn.set(places.get(turn) + 1, run.step() * places.size());
            }
        }
    }
}
