package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.node.MutantLoader;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the scripts of {@link GeneratedTransactionTests} find bugs, without a case that was written for them. */
@LongRunning
class PlantedRowLockBugTests {

    private static final int MAX_SEEDS = 100;

    @ParameterizedTest
    @EnumSource
    void changesAPlaceThatIsStillThere(PlantedRowLockBug bug) {
        assertThat(MutantLoader.plant(bug.source, bug.original, bug.replacement))
                .contains(bug.replacement);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void isCaught(PlantedRowLockBug bug, @TempDir Path directory) throws ReflectiveOperationException, SQLException {
        Method play = MutantLoader.of(bug.source, bug.original, bug.replacement)
                .loadClass(Player.class.getName())
                .getMethod("failureOf", String.class, long.class, Path.class);

        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            Optional<?> failure =
                    (Optional<?>) play.invoke(null, bug.name(), seed, directory.resolve(seed + ".sqlite"));
            if (failure.isPresent()) {
                assertThat(Player.failureOf(bug.name(), seed, directory.resolve("sound.sqlite")))
                        .as("seed %d without the bug", seed)
                        .isEmpty();
                System.out.printf(
                        "%s: caught by seed %d: %.300s%n",
                        bug, seed, failure.get().toString().replace('\n', ' '));
                return;
            }
        }
        throw new AssertionError("no seed up to " + MAX_SEEDS + " catches " + bug);
    }

    /** Is loaded once more together with each bug. */
    public static final class Player {

        private Player() {}

        public static Optional<String> failureOf(String name, long seed, Path file) throws SQLException {
            PlantedRowLockBug bug = PlantedRowLockBug.valueOf(name);
            Subject subject = Subject.ALL.stream()
                    .filter(one -> one.name().equals(bug.subject))
                    .findFirst()
                    .orElseThrow();
            Script script = bug.participants.script(subject, seed);
            try (ScriptPlayer player = new ScriptPlayer(script, file)) {
                player.play();
                return Optional.empty();
            } catch (AssertionError found) {
                return Optional.of(String.valueOf(found.getMessage()));
            }
        }
    }
}
