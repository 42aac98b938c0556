package io.lightraft.backup.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionTests {

    private static final String KEY = HexFormat.of().formatHex(random(32));
    private static final int FRAME = 1 << 20;

    @TempDir
    Path directory;

    private Path folder;

    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createDirectory(directory.resolve("backups"));
    }

    @Test
    void leavesNothingToRead() throws IOException {
        for (int i = 0; i < 2; i++) {
            write(open(KEY), "piece" + i, "hello ".repeat(1000).getBytes(UTF_8));
        }

        byte[] first = Files.readAllBytes(folder.resolve("piece0"));
        byte[] second = Files.readAllBytes(folder.resolve("piece1"));
        assertThat(new String(first, ISO_8859_1)).doesNotContain("hello", KEY);
        assertThat(Arrays.copyOfRange(first, 32, first.length))
                .as("the same body, encrypted twice")
                .isNotEqualTo(Arrays.copyOfRange(second, 32, second.length));
    }

    @Test
    void takesAKeyAsItIsMadeAndCopied() throws IOException {
        byte[] bytes = random(32);
        bytes[0] = (byte) 0xFF; // so that it is not text
        bytes[31] = '\n';
        for (byte[] key : List.of(
                KEY.getBytes(UTF_8),
                Base64.getEncoder().encode(random(32)),
                Base64.getMimeEncoder().encode(random(96)),
                "a sentence that only we know, with ümläuts".getBytes(UTF_8),
                bytes)) {
            write(open(key), "piece", key);
            assertThat(read(open(key), "piece")).isEqualTo(key);
        }
        write(open(KEY), "piece", KEY.getBytes(UTF_8));
        for (String copied : List.of(KEY + "\n", KEY + "\r\n", "\uFEFF" + KEY, KEY.replaceAll("(.{32})", "$1\n "))) {
            assertThat(read(open(copied), "piece")).as(copied).isEqualTo(KEY.getBytes(UTF_8));
        }
    }

    @Test
    void refusesAKeyThatCanBeGuessed() throws IOException {
        for (String key : List.of("", "\n", "secret", KEY.substring(0, 31) + "\n\n", " ".repeat(64))) {
            assertThatThrownBy(() -> open(key))
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining("openssl rand -hex 32")
                    .satisfies(e -> assertThat(key.isBlank() || !e.getMessage().contains(key))
                            .isTrue());
        }
    }

    @Test
    void saysWhereTheKeyFileIsMissing() {
        assertThatThrownBy(() -> Places.open(settings(directory.resolve("no.key"))))
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("there is no key file " + directory.resolve("no.key"));
        assertThatThrownBy(() -> Places.open(settings(directory)))
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("can't read the key file " + directory);
    }

    @Test
    void tellsAnotherKeyAMissingOneAndANeedlessOneApart() throws IOException {
        write(open(KEY), "encrypted", random(100));
        try (Place plain = Places.open(settings(null))) {
            write(plain, "plain", random(100));
            write(plain, "short", random(1));

            assertThatThrownBy(() -> plain.read("encrypted"))
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining("encrypted in " + folder + " is encrypted:");
        }
        assertThatThrownBy(() -> open(KEY + "x").read("encrypted"))
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("different key");
        for (String name : List.of("plain", "short")) {
            assertThatThrownBy(() -> open(KEY).read(name))
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining(name + " in " + folder + " is not encrypted");
        }
    }

    @Test
    void givesNoPieceForAnother() throws IOException {
        write(open(KEY), "log/1", random(100));
        Files.copy(folder.resolve("log/1"), folder.resolve("log/2"), StandardCopyOption.REPLACE_EXISTING);

        assertThat(read(open(KEY), "log/1")).isEqualTo(random(100));
        assertThatThrownBy(() -> read(open(KEY), "log/2"))
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("log/2 in " + folder + " can't be decrypted");
    }

    /** Missing, duplicated or swapped frames count as damage, too. */
    @Test
    @Tag("thorough")
    void givesNothingThatIsDamaged() throws IOException {
        byte[] body = random(3 * FRAME);
        write(open(KEY), "piece", body);
        byte[] whole = Files.readAllBytes(folder.resolve("piece"));
        int frame = FRAME + 16;
        assertThat(whole).hasSize(32 + 3 * frame);

        for (int length : new int[] {0, 7, 8, 31, 32, 40, 32 + frame, 32 + 2 * frame, whole.length - 1}) {
            assertDamaged("cut to " + length, Arrays.copyOf(whole, length), body);
        }
        assertDamaged("longer", Arrays.copyOf(whole, whole.length + 1), body);
        for (int at : new int[] {0, 8, 16, 31, 32, 32 + frame, whole.length - 1}) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            assertDamaged("flipped at " + at, flipped, body);
        }
        byte[] exchanged = whole.clone();
        System.arraycopy(whole, 32, exchanged, 32 + frame, frame);
        System.arraycopy(whole, 32 + frame, exchanged, 32, frame);
        assertDamaged("exchanged", exchanged, body);
    }

    /** Checks that reading fails, and that the bytes returned before the damage are correct. */
    private void assertDamaged(String how, byte[] stored, byte[] body) throws IOException {
        Files.write(folder.resolve("piece"), stored);
        assertThatThrownBy(() -> {
                    try (InputStream in = open(KEY).read("piece")) {
                        for (int position = 0; ; position++) {
                            int next = in.read();
                            if (next < 0) {
                                return;
                            }
                            if (next != (body[position] & 0xFF)) {
                                throw new AssertionError("wrong at " + position);
                            }
                        }
                    }
                })
                .as(how)
                .isInstanceOf(PlaceException.class);
    }

    private Place open(String key) throws IOException {
        return open(key.getBytes(UTF_8));
    }

    private Place open(byte[] key) throws IOException {
        return Places.open(settings(Files.write(directory.resolve("backup.key"), key)));
    }

    private PlaceSettings settings(Path keyFile) {
        return new PlaceSettings(folder.toString(), null, null, keyFile);
    }

    private static void write(Place place, String name, byte[] body) throws IOException {
        place.write(name, out -> out.write(body));
    }

    private static byte[] read(Place place, String name) throws IOException {
        try (InputStream in = place.read(name)) {
            return in.readAllBytes();
        }
    }

    private static byte[] random(int bytes) {
        byte[] result = new byte[bytes];
        new Random(bytes).nextBytes(result);
        return result;
    }
}
