package io.lightraft;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the project's source files, whichever module they are in. Tests run in the project's root folder. */
public final class Sources {

    private Sources() {}

    /** Returns the modules' folders of {@code main} or {@code test} sources. */
    public static List<Path> roots(String kind) {
        return Stream.of(Objects.requireNonNull(new File("src").listFiles()))
                .map(module -> module.toPath().resolve(kind + "/java/io/lightraft"))
                .filter(Files::isDirectory)
                .sorted()
                .toList();
    }

    /** Returns a main source file, such as {@code raft/Raft.java}. */
    public static Path file(String file) {
        return roots("main").stream()
                .map(root -> root.resolve(file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no such source file: " + file));
    }
}
