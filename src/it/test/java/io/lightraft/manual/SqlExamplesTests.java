package io.lightraft.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the SQL of each page on a new node, with the URL that the page gives. Where it gives none, a reader may have the
 * recommended URL or nc, so the example must work with both.
 */
@Tag("thorough")
class SqlExamplesTests {

    @TempDir
    Path directory;

    static List<Arguments> pagesAndDoors() throws IOException {
        List<Arguments> runs = new ArrayList<>();
        for (Path page : Example.pages()) {
            List<Example> examples = Example.of(page);
            if (examples.stream().anyMatch(Reader::canRun)) {
                runs.add(Arguments.of(page, Example.RECOMMENDED));
            }
            if (examples.stream()
                    .anyMatch(example ->
                            example.doors().isEmpty() && !example.statements().isEmpty())) {
                runs.add(Arguments.of(page, Example.NC));
            }
        }
        return runs;
    }

    @ParameterizedTest(name = "{0}, by default with {1}")
    @MethodSource("pagesAndDoors")
    void everyExampleRunsAsItStands(Path page, String defaultDoor) throws Exception {
        run(page, Example.of(page), defaultDoor);
    }

    @Test
    void anExampleThatDoesNotFitItsUrlOrItsRemarkIsReported() {
        Path page = Path.of("new.md");
        List<Example> examples = Example.of(page, """
                # A new page

                Use this URL:

                ```properties
                spring.datasource.url=jdbc:lightraft://127.0.0.1:4001/?types=declared
                ```

                ```sql
                SELECT '7'::integer;
                ```

                <!-- runs with: compatibility=postgresql-15 -->
                ```sql
                SELECT '7'::integer;  -- 8
                ```
                """);

        assertThat(examples).extracting(Example::line).containsExactly(5, 9, 14);
        assertThatThrownBy(() -> run(page, examples, Example.RECOMMENDED))
                .hasMessageContainingAll("new.md:9", "new.md:14");
    }

    private void run(Path page, List<Example> examples, String defaultDoor) throws Exception {
        try (Reader reader = new Reader(directory)) {
            reader.createGivenTables(page);
            SoftAssertions softly = new SoftAssertions();
            for (Example example : tablesFirst(examples)) {
                List<String> doors = example.doors().isEmpty() ? List.of(defaultDoor) : example.doors();
                softly.assertThatCode(() -> reader.run(example, doors))
                        .as(
                                "%s with %s; if it needs a table, create that in %s",
                                example, doors, Reader.givenTables(page))
                        .doesNotThrowAnyException();
            }
            softly.assertAll();
        }
    }

    /** A page may lead with its point, and define the table further down. */
    private static List<Example> tablesFirst(List<Example> examples) {
        return examples.stream()
                .filter(Reader::canRun)
                .sorted(Comparator.comparing(example -> !example.code().contains("CREATE TABLE")))
                .toList();
    }
}
