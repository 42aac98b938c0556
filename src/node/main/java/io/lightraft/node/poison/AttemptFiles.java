package io.lightraft.node.poison;

import io.lightraft.common.PrivateFiles;
import io.lightraft.node.snapshot.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the attempts in three small files next to a node's snapshots:
 *
 * <pre>
 *   attempt    1 INDEX COUNT     written in place before each attempt
 *   given-up   1 INDEX
 *   machine    1 BOOT INDEX      the end of the log at the node's first start after the machine booted
 * </pre>
 */
public final class AttemptFiles implements AttemptStore {

    private static final Logger log = LoggerFactory.getLogger(AttemptFiles.class);
    private static final String FORMAT = "1";
    private static final Pattern ATTEMPT = Pattern.compile(FORMAT + " (\\d{19}) (\\d)\\R");
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final SnapshotFiles files;
    private final Path attempt;
    private final long endAtBoot;

    /**
     * Opens the files, and records the end of the log if the machine was rebooted.
     *
     * @param logEnd the last index of the log, before anything is applied
     */
    public AttemptFiles(SnapshotFiles files, long logEnd) {
        this(files, logEnd, bootId());
    }

    AttemptFiles(SnapshotFiles files, long logEnd, String boot) {
        this.files = files;
        attempt = files.directory().resolve(SnapshotFiles.ATTEMPT);
        String[] known = words(SnapshotFiles.MACHINE, 1, 1);
        endAtBoot = known.length > 0 && known[1].equals(boot) ? Long.parseLong(known[2]) : begin(boot, logEnd);
    }

    /**
     * Records the boot id and the end of the log. That fails on a full disk, and the next start then assumes a reboot,
     * too.
     */
    private long begin(String boot, long logEnd) {
        try {
            write(SnapshotFiles.MACHINE, boot + " " + logEnd);
        } catch (UncheckedIOException e) {
            log.warn("{}: {}", e.getMessage(), String.valueOf(e.getCause()));
        }
        return logEnd;
    }

    /**
     * Returns an id that changes with each boot of the machine. If the system has none, it changes with each start of
     * the node.
     */
    private static String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException e) {
            return UUID.randomUUID().toString();
        }
    }

    /**
     * Reads the last attempt. The file is not synced, so it may hold garbage after a power loss; that counts as no
     * attempt.
     */
    @Override
    public Attempt last() {
        try {
            Matcher kept = ATTEMPT.matcher(
                    Files.exists(attempt) ? Files.readString(attempt, StandardCharsets.ISO_8859_1) : "");
            return kept.lookingAt()
                    ? new Attempt(Long.parseLong(kept.group(1)), Integer.parseInt(kept.group(2)))
                    : Attempt.NONE;
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + attempt, e);
        }
    }

    @Override
    public void save(Attempt last) {
        try (FileChannel channel = PrivateFiles.open(attempt, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // The line has a fixed length, so it overwrites the previous one completely.
            String line = String.format(Locale.ROOT, "%s %019d %d%n", FORMAT, last.index(), last.count());
            channel.write(ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)), 0);
        } catch (IOException e) {
            // The disk is full, which is handled elsewhere. An uncounted attempt only costs one more attempt.
            log.debug("can't write {}", attempt, e);
        }
    }

    @Override
    public long givenUp() {
        String[] words = words(SnapshotFiles.GIVEN_UP, 0, 1);
        return words.length == 0 ? 0 : Long.parseLong(words[1]);
    }

    @Override
    public void giveUp(long index) {
        write(SnapshotFiles.GIVEN_UP, Long.toString(index));
    }

    @Override
    public long doubtfulUpTo() {
        return Math.max(endAtBoot, files.leastIndexToVote());
    }

    private void write(String name, String text) {
        try {
            files.write(name, FORMAT + " " + text);
        } catch (IOException e) {
            throw new UncheckedIOException("can't write " + files.directory().resolve(name), e);
        }
    }

    /** Returns the words of a file, or an empty array if there is no such file. */
    private String[] words(String name, int texts, int numbers) {
        try {
            return Files.exists(files.directory().resolve(name)) ? files.words(name, texts, numbers) : new String[0];
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + files.directory().resolve(name), e);
        }
    }
}
