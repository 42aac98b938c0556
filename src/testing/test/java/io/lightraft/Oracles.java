package io.lightraft;

import java.nio.file.Files;
import java.nio.file.Path;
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
     * @param project names the folder in {@code oracles}, or in the property {@code lightraft.oracles}. The property
     *     {@code lightraft.PROJECT} names another place for one project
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
        Path folder =
                place != null ? Path.of(place) : Path.of(System.getProperty("lightraft.oracles", "oracles"), project);
        return Stream.of(names).map(folder::resolve).filter(Files::exists).findFirst();
    }
}
