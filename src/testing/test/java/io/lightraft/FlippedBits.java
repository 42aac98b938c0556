package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Damages a SQLite file that is not open, as a failing disk would. */
public final class FlippedBits {

    public static final int PAGE_BYTES = 4096;

    private FlippedBits() {}

    /** Changes the first letter of a text. SQLite doesn't notice that. */
    public static void inValue(Path file, String text) throws IOException {
        flip(file, offsetOf(file, text), 0);
    }

    /** Makes the page that holds a text unreadable. */
    public static void inPageHeader(Path file, String text) throws IOException {
        flip(file, pageOf(file, text), 4);
    }

    /** Returns the offset of the first page that holds a text. */
    public static int pageOf(Path file, String text) throws IOException {
        return offsetOf(file, text) / PAGE_BYTES * PAGE_BYTES;
    }

    public static void flip(Path file, int offset, int bit) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= (byte) (1 << bit);
        Files.write(file, bytes);
    }

    private static int offsetOf(Path file, String text) throws IOException {
        int offset = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text);
        assertThat(offset).as("the place of %s in %s", text, file).isPositive();
        return offset;
    }
}
