package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenFilesTests {

    private long free = 1_000;
    private long nanos;
    private int counts;

    private final OpenFiles files = new OpenFiles(
            () -> {
                counts++;
                return free;
            },
            () -> nanos);

    private int takeAll(int descriptorsEach) {
        int clients = 0;
        while (files.tryTake(descriptorsEach)) {
            free -= descriptorsEach;
            clients++;
        }
        return clients;
    }

    @Test
    void oneKindOfClientMayTakeAllButTheReserveAndIsRarelyCounted() {
        assertThat(takeAll(1)).isEqualTo(1_000 - OpenFiles.RESERVE);
        assertThat(counts).isLessThan(20);
    }

    @Test
    void whatOneKindHasClosedIsFreeForAnother() {
        takeAll(1);
        free += 10;
        nanos += OpenFiles.REFUSAL_LIFETIME_NANOS;

        assertThat(takeAll(2)).isEqualTo(5);
    }

    @Test
    void aFullProcessDoesNotCountForEachRefusal() {
        takeAll(1);
        int before = counts;

        assertThat(files.tryTake(1)).isFalse();
        assertThat(counts).isEqualTo(before);
    }

    @Test
    void filesThatOthersHaveOpenedAreNoticed() {
        assertThat(files.tryTake(1)).isTrue();
        free = OpenFiles.RESERVE;
        nanos += OpenFiles.COUNT_LIFETIME_NANOS;

        assertThat(files.tryTake(1)).isFalse();
    }
}
