package io.lightraft.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.archive.Branch.Gap;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BranchTests {

    private static final FolderName FOLDER = FolderName.first(Instant.EPOCH);

    private static PieceName piece(long first, long last, long millis) {
        return new PieceName(FOLDER.toString(), first, last, millis, millis, "0123456789abcdef", false);
    }

    private static CopyName copy(long index, long millis) {
        return new CopyName(FOLDER.toString(), index, millis, "0123456789abcdef");
    }

    private static Branch branch(List<CopyName> copies, PieceName... pieces) {
        return new Branch(FOLDER, List.of(pieces), copies, List.of(), 0);
    }

    /** A new leader writes an entry that has no timestamp. */
    @Test
    void entriesWithoutAClockHideNoWriteBefore() {
        Branch branch = branch(List.of(copy(1, 100)), piece(2, 5, 200), piece(6, 6, 0));

        assertThat(branch.latestMillis()).isEqualTo(200);
        assertThat(branch.ranges()).singleElement().satisfies(range -> {
            assertThat(range.lastIndex()).isEqualTo(6);
            assertThat(range.lastMillis()).isEqualTo(200);
        });
    }

    @Test
    void aGapIsWhatLaterEntriesLack() {
        assertThat(branch(List.of(copy(1, 100)), piece(2, 5, 200), piece(8, 9, 300))
                        .gaps())
                .containsExactly(new Gap(6, 7));
        assertThat(branch(List.of(copy(1, 100)), piece(4, 5, 200)).gaps()).containsExactly(new Gap(2, 3));
        assertThat(branch(List.of(copy(1, 100), copy(4, 200)), piece(4, 5, 200)).gaps())
                .as("the log behind an old copy that is kept as it is proven")
                .isEmpty();
    }
}
