package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * Golden files with the bytes of each format, as they were when the format got its version number. They are in {@code
 * src/testing/test/resources/formats}; each line has a name, a space, and text or hexadecimal digits. A change to a format
 * shows up here and needs a new version number, unless the format was never released.
 */
public final class Golden {

    private final String file;
    private final Map<String, String> kept = new TreeMap<>();

    private Golden(String file, String text) {
        this.file = file;
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int space = line.indexOf(' ');
            kept.put(line.substring(0, space), line.substring(space + 1));
        });
    }

    /** Reads a file, and unpacks it if its name ends in {@code .gz}. */
    public static Golden of(String file) {
        try (InputStream in = Golden.class.getResourceAsStream("/formats/" + file)) {
            assertThat(in).as("src/testing/test/resources/formats/%s", file).isNotNull();
            try (InputStream text = file.endsWith(".gz") ? new GZIPInputStream(in) : in) {
                return new Golden(file, new String(text.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asserts that the golden file has exactly these values, by name. */
    public void assertEqual(Map<String, String> now) {
        StringBuilder text = new StringBuilder();
        now.forEach((name, value) -> text.append(name).append(' ').append(value).append('\n'));
        assertThat(now)
                .as(
                        "the formats of this release, to be compared with src/testing/test/resources/formats/%s:%n%s",
                        file, text)
                .isEqualTo(kept);
    }

    public Set<String> names() {
        return kept.keySet();
    }

    public byte[] bytes(String name) {
        return HexFormat.of().parseHex(text(name));
    }

    public String text(String name) {
        String value = kept.get(name);
        if (value == null) {
            throw new AssertionError(name + " is not in src/testing/test/resources/formats/" + file);
        }
        return value;
    }

    public static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
