package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.node.MutantLoader;
import io.lightraft.sql.transaction.Script.Mode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the scripts of {@link GeneratedTransactionTests} find bugs, without a case that was written for them. */
@LongRunning
class PlantedRowLockBugTests {

    @ParameterizedTest
    @EnumSource
    void changesAPlaceThatIsStillThere(PlantedRowLockBug bug) {
        assertThat(MutantLoader.plant(bug.source, bug.original, bug.replacement))
                .contains(bug.replacement);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void isCaught(PlantedRowLockBug bug, @TempDir Path directory) throws ReflectiveOperationException {
        Optional<?> failure = (Optional<?>) MutantLoader.of(bug.source, bug.original, bug.replacement)
                .loadClass(Search.class.getName())
                .getMethod("firstFailure", String.class, Path.class)
                .invoke(null, bug.subject, directory);

        assertThat(failure).as("a script that fails with %s", bug).isPresent();
        System.out.printf(
                "%s: caught by %.300s%n", bug, failure.orElseThrow().toString().replace('\n', ' '));
    }

    /** Is loaded together with the bug. */
    public static final class Search {

        /** Requests that wake up together race, so a script that finds a bug may miss it the next time. */
        private static final int SEEDS = 100;

        private static final int TURNS = 150;

        private Search() {}

        public static Optional<String> firstFailure(String name, Path directory) throws SQLException {
            Subject subject = Subject.ALL.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            for (long seed = 1; seed <= SEEDS; seed++) {
                // The first ones are the scripts that pass without a bug.
                Random random = new Random(new Random(seed).nextLong() + name.hashCode());
                Script script = Script.generate(
                        subject, Collections.nCopies(3 + (int) (seed % 3), Mode.READ_COMMITTED), TURNS, random);
                try (ScriptPlayer player = new ScriptPlayer(script, directory.resolve(seed + ".sqlite"))) {
                    player.play();
                } catch (AssertionError found) {
                    return Optional.of("seed " + seed + ": " + found.getMessage());
                }
            }
            return Optional.empty();
        }
    }
}
