package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.transaction.Script.Mode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generated transactions of all modes keep the promises of the {@link Model}. {@code -Dsubject=upserts} selects one
 * {@link Subject}, and {@code -Dshrink=true} reduces a failing script to the turns that it needs.
 */
@Tag("thorough")
class GeneratedTransactionTests {

    private static final int TURNS = 150;

    @TempDir
    Path directory;

    static Stream<Subject> subjects() {
        return Subject.ALL.stream().filter(subject -> subject.name().matches(System.getProperty("subject", ".*")));
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aloneATransactionEqualsPlainSqlite(Subject subject) throws SQLException {
        List<Mode> modes =
                List.of(Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.READ_COMMITTED, Mode.DEFERRED, Mode.IMMEDIATE);
        playSeeds(subject, 20, seed -> List.of(modes.get((int) ((seed - 1) % modes.size()))));
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void readCommittedTransactionsLoseNoUpdateAndNeverConflict(Subject subject) throws SQLException {
        playSeeds(subject, 25, GeneratedTransactionTests::readCommittedSessions);
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void noUpdateIsLostBesideOtherModes(Subject subject) throws SQLException {
        playSeeds(subject, 12, GeneratedTransactionTests::mixedSessions);
    }

    @Test
    void theSameSeedGivesTheSameHistory() throws SQLException {
        for (long seed : Seeds.upTo(100)) {
            Subject subject = Subject.ALL.get((int) (seed % Subject.ALL.size()));
            Script script = script(subject, seed % 3 == 0 ? mixedSessions(seed) : readCommittedSessions(seed), seed);

            assertThat(historyOf(script)).as("%s, seed %d", subject, seed).isEqualTo(historyOf(script));
        }
    }

    /** Messages name transactions by their random ids. */
    private String historyOf(Script script) throws SQLException {
        try (ScriptPlayer player = new ScriptPlayer(script, directory.resolve(UUID.randomUUID() + ".sqlite"))) {
            player.play();
            return String.join("\n", player.history()).replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "ID");
        }
    }

    static List<Mode> readCommittedSessions(long seed) {
        return Collections.nCopies(3 + (int) (seed % 3), Mode.READ_COMMITTED);
    }

    private static List<Mode> mixedSessions(long seed) {
        return List.of(Mode.READ_COMMITTED, Mode.READ_COMMITTED, Mode.CONCURRENT, Mode.values()[(int) (seed % 4)]);
    }

    static Script script(Subject subject, List<Mode> sessions, long seed) {
        Random random = new Random(new Random(seed).nextLong() + subject.name().hashCode());
        return Script.generate(subject, sessions, TURNS, random);
    }

    private void playSeeds(Subject subject, int count, LongFunction<List<Mode>> sessions) throws SQLException {
        for (long seed : Seeds.upTo(count)) {
            Optional<Failure> failure = play(script(subject, sessions.apply(seed), seed));
            if (failure.isPresent()) {
                Failure shown = Boolean.getBoolean("shrink") ? shrink(failure.get()) : failure.get();
                System.out.printf(
                        "== %s, seed %d%n%s%n# FAILED: %s%n",
                        subject, seed, String.join("\n", shown.history), shown.cause.getMessage());
                throw new AssertionError(
                        "Run it again: ./mvnw test -Dtest=GeneratedTransactionTests -Dsubject='%s' -Dseeds=%d -Dshrink=true"
                                .formatted(subject, seed),
                        shown.cause);
            }
        }
    }

    private record Failure(Script script, List<String> history, Throwable cause) {}

    private Optional<Failure> play(Script script) throws SQLException {
        try (ScriptPlayer player = new ScriptPlayer(script, directory.resolve(UUID.randomUUID() + ".sqlite"))) {
            try {
                player.play();
                return Optional.empty();
            } catch (AssertionError | RuntimeException found) {
                return Optional.of(new Failure(script, player.history(), found));
            }
        }
    }

    private Failure shrink(Failure first) throws SQLException {
        Failure shortest = first;
        for (int size = TURNS / 2; size > 0; size /= 2) {
            for (int end = shortest.script.turns().size(); end > 0; end -= size) {
                shortest = play(shortest.script.without(Math.max(0, end - size), end))
                        .orElse(shortest);
            }
        }
        return shortest;
    }
}
