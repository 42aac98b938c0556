package io.lightraft.sql.apply;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import io.lightraft.sql.rows.DifferingRow;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The alarm about rows that write sets have overwritten, although they were not as the leader had found them. Their old
 * values are in a file beside the database, one row in each line. The alarm stands as long as that file exists, as no
 * comparison of the nodes can show what a write was computed from. Thread-safe.
 */
final class DifferingRows {

    private static final Logger log = LoggerFactory.getLogger(DifferingRows.class);

    /** @param index that of the entry which has written the row */
    record Finding(long index, DifferingRow row) {

        String line() {
            return "entry " + index + ": " + row.describe().replace('\n', ' ');
        }
    }

    private final Path file;
    private final Path dismissedFile;
    private volatile boolean keepsFile = true;

    /** The entry and the table in the file's first line. */
    private volatile Optional<String> first;

    /** The first entry that has met such a row since the database was opened; 0 if none has. */
    private volatile long firstIndex;

    DifferingRows(Path database) {
        file = Path.of(database + ".differing-rows");
        dismissedFile = Path.of(file + "-dismissed");
        first = Files.exists(file) ? Optional.of(withoutValues(firstLineOf(file))) : Optional.empty();
    }

    private static String firstLineOf(Path file) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            return lines.lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file, e);
        }
    }

    /** Those who see an alarm may have no right to read the row, or even its key. */
    private static String withoutValues(String line) {
        SqlLexer words = new SqlLexer(line);
        for (Token word = words.next(); word != null; word = words.next()) {
            if (word.kind() == Token.Kind.QUOTED) {
                return line.substring(0, word.end()).replaceFirst("the row", "a row");
            }
        }
        return "a row";
    }

    /** For a copy of the database that belongs to no node. */
    void keepNoFile() {
        keepsFile = false;
    }

    /** Returns when the rows are on disk. A failure to write them doesn't hold up the entries, and the log names the first. */
    synchronized void add(List<Finding> rows) {
        String shown = withoutValues(rows.get(0).line());
        boolean isNews = first.isEmpty();
        if (firstIndex == 0) {
            firstIndex = rows.get(0).index();
        }
        first = first.or(() -> Optional.of(shown));
        if (!keepsFile) {
            return;
        } else if (isNews) {
            log.error("{}", alarm().orElse(shown));
        }
        try {
            Iterable<String> lines = () -> rows.stream().map(Finding::line).iterator();
            Files.write(PrivateFiles.ensure(file), lines, StandardOpenOption.APPEND);
            Disks.sync(file);
            Disks.sync(Disks.directoryOf(file));
        } catch (IOException e) {
            log.error("can't keep {} differing rows in {} ({}). The first is of {}", rows.size(), file, e, shown);
        }
    }

    /** Names the entry and the table of the first row since the last {@link #dismiss}. */
    Optional<String> first() {
        return first;
    }

    long firstIndex() {
        return firstIndex;
    }

    Optional<String> alarm() {
        return first.map(line -> "A transaction has written a row that differed between this node and the leader ("
                + line + "). " + file + " has the keys and old values of all such rows.");
    }

    /** Ends the alarm, and keeps the old values under another name. Doesn't wait for the disk. */
    void dismiss() {
        if (first.isPresent()) {
            DaemonThreads.create("differing-rows", this::moveAway).start();
        }
    }

    private synchronized void moveAway() {
        try {
            if (Files.exists(file)) {
                Files.move(file, dismissedFile, StandardCopyOption.REPLACE_EXISTING);
            }
            first = Optional.empty();
        } catch (IOException e) {
            log.error("can't end the alarm about differing rows: {}", e.toString());
        }
    }
}
