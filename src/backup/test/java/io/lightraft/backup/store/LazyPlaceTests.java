package io.lightraft.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LazyPlaceTests {

    @TempDir
    Path directory;

    @Test
    void aKeyThatIsMissingIsMissedAtEachUseUntilItIsThere() throws IOException {
        Path key = directory.resolve("key");
        try (Place place = Places.openLate(new PlaceSettings(directory.toString(), null, null, key))) {
            assertThatThrownBy(() -> place.write("a", out -> out.write(1)))
                    .hasMessageContaining("there is no key file");
            Files.writeString(key, "0123456789abcdef".repeat(4));
            place.write("a", out -> out.write(1));
            assertThat(place.read("a").readAllBytes()).containsExactly(1);
        }
    }

    @Test
    void whatMeansNoPlaceIsRefusedAtOnce() {
        assertThatThrownBy(() -> Places.openLate(new PlaceSettings("ftp://host/folder", null, null, null)))
                .hasMessageContaining("a folder, or s3://BUCKET/PREFIX");
        assertThatThrownBy(() -> Places.openLate(new PlaceSettings("s3://", null, null, null)))
                .hasMessageContaining("s3://BUCKET/PREFIX");
    }
}
