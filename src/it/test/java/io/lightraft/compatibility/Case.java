package io.lightraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.Oracles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An input and its expected effect. {@code NAME.sql} is sent as it is, byte for byte; so is the body of a request,
 * {@code NAME.json}, or {@code NAME.transaction.json} for an atomic one. Plain SQLite is given {@code NAME.means.sql}
 * instead if that exists, for cases where Lightraft differs on purpose or SQLite can't read the input. The first
 * line of plain SQLite's script describes the case. The expected errors and answers may follow:
 *
 * <pre>
 * -- After an error the next statement runs, as in sqlite3.
 * -- error: UNIQUE constraint failed
 * -- answer: | 3 |
 * </pre>
 *
 * @param sent the text that goes over the wire
 * @param means the script for plain SQLite
 */
record Case(String name, byte[] bytes, String sent, String means) {

    private static final String MEANS = ".means.sql";

    /** Returns the cases in a file or folder of {@code src/it/test/resources/compatibility}, sorted by name. */
    static Stream<Case> in(String place) {
        try {
            Path root = Path.of(Objects.requireNonNull(Case.class.getResource("/compatibility"))
                    .toURI());
            return in(root, root.resolve(place));
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sample databases that people use, as their authors' scripts or as dumps. */
    static Stream<Case> realDatabases() {
        return Stream.concat(
                realDatabase("chinook", "ChinookDatabase/DataSources/Chinook_Sqlite.sql"),
                realDatabase("northwind", "src/create.sql"));
    }

    private static Stream<Case> realDatabase(String project, String script) {
        String dump = project + "-dump.sql";
        return Oracles.file(project, dump, script).stream()
                .map(file -> read(dump, file).sent())
                // Within a value nc drops the CR, as sqlite3 does, and HTTP keeps it.
                .map(text -> of(project + "-dump", text.replace("\r\n", "\n")));
    }

    static Case of(String name, String text) {
        return new Case(name + ".sql", text.getBytes(UTF_8), text, text);
    }

    private static Stream<Case> in(Path root, Path place) {
        try (Stream<Path> all = Files.walk(place)) {
            List<Path> files = all.filter(Files::isRegularFile).sorted().toList();
            return files.stream()
                    .filter(file -> !file.toString().endsWith(MEANS))
                    .map(file -> read(root.relativize(file).toString(), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Case read(String name, Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            Path means = file.resolveSibling(file.getFileName().toString().replaceFirst("\\..*", MEANS));
            String text = new String(bytes, UTF_8);
            return new Case(name, bytes, text, Files.exists(means) ? Files.readString(means) : text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isScript() {
        return name.endsWith(".sql");
    }

    boolean isAtomic() {
        return name.endsWith(".transaction.json");
    }

    /** Returns a substring of each expected error, in order. No other error may occur. */
    List<String> errors() {
        return header("-- error: ");
    }

    /** Returns the texts that the answer must contain. */
    List<String> answers() {
        return header("-- answer: ");
    }

    /** Returns the texts that the answer must not contain. */
    List<String> neverAnswered() {
        return header("-- no answer: ");
    }

    private List<String> header(String key) {
        return means.lines()
                .takeWhile(line -> line.startsWith("--"))
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .toList();
    }

    @Override
    public String toString() {
        String first = means.lines().findFirst().orElse("");
        return first.startsWith("-- ") ? name + ": " + first.substring(3) : name;
    }
}
