package io.lightraft.sql.feed.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.read.FeedPages.Page;
import io.lightraft.sql.feed.read.FeedPages.Place;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReaderLimitsTests {

    private static Page page(int bytes) {
        return new Page(List.of(), bytes, new Place(Position.parse("1.00000000"), List.of(), 1), true, 0);
    }

    @Test
    void aHeapOf256MegabytesTakes600WaitersAndStillAnswersReadsThatDontWait() {
        ReaderLimits limits = new ReaderLimits(240 << 20);
        ReaderLimits.Share first = limits.admit(true);
        for (int i = 1; i < 600; i++) {
            limits.admit(true);
        }

        assertThatThrownBy(() -> limits.admit(true)).isInstanceOf(ReplicaException.Busy.class);
        limits.admit(false).close();
        assertThat(limits.waiting()).isEqualTo(600);
        first.close();
        assertThat(limits.waiting()).isEqualTo(599);
    }

    @Test
    void whileSlowClientsHoldTheLargePagesOthersGetSmallOnes() {
        ReaderLimits limits = new ReaderLimits(1 << 20);
        ReaderLimits.Share slow = limits.admit(false);
        ReaderLimits.Share other = limits.admit(false);
        assertThat(slow.readPage(Duration.ZERO, ReaderLimitsTests::page).isLarge())
                .isTrue();

        assertThat(other.readPage(Duration.ZERO, ReaderLimitsTests::page).isLarge())
                .isFalse();
        assertThatThrownBy(() -> other.readPage(Duration.ZERO, bytes -> page(300_000)))
                .isInstanceOf(ReplicaException.Busy.class);

        slow.close();
        assertThat(other.readPage(Duration.ZERO, ReaderLimitsTests::page).isLarge())
                .isTrue();
    }
}
