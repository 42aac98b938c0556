package io.lightraft.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FolderNameTests {

    private static final Instant NOW = Instant.parse("2026-12-22T18:29:00Z");

    /** Two clusters may be started by one script. */
    @Test
    void foldersThatAreBegunAtOnceByDifferentThreadsHaveDifferentNames() {
        List<CompletableFuture<FolderName>> names = Stream.generate(() ->
                        CompletableFuture.supplyAsync(() -> FolderName.first(NOW), task -> new Thread(task).start()))
                .limit(20)
                .toList();
        assertThat(names.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
    }

    @Test
    void theNameSaysWithWhichOtherItGoesOn() {
        FolderName first = FolderName.first(NOW);
        FolderName next = first.next(NOW.plusSeconds(5), 1234);

        assertThat(next.toString()).startsWith("20261222T182905Z-").endsWith("_" + first + "_1234");
        assertThat(FolderName.parse(next.toString())).isEqualTo(next);
        assertThat(next.begun()).isEqualTo(NOW.plusSeconds(5));
        assertThat(FolderName.parse("lost+found")).isNull();
    }
}
