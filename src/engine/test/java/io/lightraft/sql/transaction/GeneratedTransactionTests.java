package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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

    @TempDir
    Path directory;

    static Stream<Subject> subjects() {
        return Subject.ALL.stream().filter(subject -> subject.name().matches(System.getProperty("subject", ".*")));
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aloneATransactionEqualsPlainSqlite(Subject subject) throws SQLException {
        playSeeds(subject, 20, Participants.ALONE);
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void readCommittedTransactionsLoseNoUpdateAndNeverConflict(Subject subject) throws SQLException {
        playSeeds(subject, 25, Participants.READ_COMMITTED);
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void noUpdateIsLostBesideOtherModes(Subject subject) throws SQLException {
        playSeeds(subject, 12, Participants.MIXED);
    }

    @Test
    void theSameSeedGivesTheSameHistory() throws SQLException {
        for (long seed : Seeds.upTo(100)) {
            Subject subject = Subject.ALL.get((int) (seed % Subject.ALL.size()));
            Script script = (seed % 3 == 0 ? Participants.MIXED : Participants.READ_COMMITTED).script(subject, seed);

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

    private void playSeeds(Subject subject, int count, Participants participants) throws SQLException {
        for (long seed : Seeds.upTo(count)) {
            Optional<Failure> failure = play(participants.script(subject, seed));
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
        for (int size = first.script.turns().size() / 2; size > 0; size /= 2) {
            for (int end = shortest.script.turns().size(); end > 0; end -= size) {
                shortest = play(shortest.script.without(Math.max(0, end - size), end))
                        .orElse(shortest);
            }
        }
        return shortest;
    }
}
