package io.lightraft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds test data that other projects publish and that is not part of this project. */
public final class Oracles {

    private static final String MISSING =
            "its test data are missing. One command gets them: see \"External test data\" in docs/testing.md";

    private Oracles() {}

    /**
     * Returns a folder of a project's test data, or skips the test if it is missing.
     *
     * @param project names the folder in {@code oracles}; the property {@code lightraft.PROJECT} names another place
     * @param names possible paths of the data in that folder; the first one that exists is used
     */
    public static Path folder(String project, String... names) {
        return find(project, names).orElseGet(() -> Assumptions.abort(project + ": " + MISSING));
    }

    /**
     * Like {@link #folder}, for a file that is one input of many. A missing file is reported, and the test continues.
     */
    public static Optional<Path> file(String project, String... names) {
        Optional<Path> file = find(project, names);
        if (file.isEmpty()) {
            new SkippedTests().report(project, MISSING);
        }
        return file;
    }

    private static Optional<Path> find(String project, String... names) {
        String place = System.getProperty("lightraft." + project);
        List<Path> places = place != null
                ? List.of(Path.of(place))
                : Stream.of("oracles", "../shared", "../shared/data")
                        .map(parent -> Path.of(parent, project))
                        .toList();
        return places.stream()
                .flatMap(each -> Stream.of(names).map(each::resolve))
                .filter(Files::exists)
                .findFirst();
    }
}
