package io.lightraft.sql.feed.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClaimsTests {

    private long nanos;
    private Leadership ofLeader = new Leadership(1, NodeId.of(0), true);
    private final Claims leader = new Claims(() -> ofLeader, (peer, json, timeout) -> new byte[0], () -> nanos);
    private final Claims follower = new Claims(
            () -> new Leadership(1, NodeId.of(0), false), (peer, json, timeout) -> leader.handle(json), () -> nanos);

    private boolean claims(String holder) {
        return follower.claim("mail", holder, Duration.ZERO);
    }

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void oneHolderHasANameAtAllNodesUntilItReleasesIt() {
        assertThat(leader.claim("mail", "a", Duration.ZERO)).isTrue();
        assertThat(claims("a")).isTrue();
        assertThat(follower.claim("other", "b", Duration.ZERO)).isTrue();
        follower.release("mail", "b");
        assertThat(claims("b")).isFalse();

        follower.release("mail", "a");
        assertThat(claims("b")).isTrue();
    }

    @Test
    void aReadThatArrivesAfterItsHoldersReleaseKeepsNobodyOut() {
        claims("a");
        follower.release("mail", "a");

        claims("a");

        assertThat(claims("b")).isTrue();
    }

    @Test
    void aClaimExpiresFifteenSecondsAfterItsLastRenewal() {
        claims("a");
        pass(14);
        claims("a");
        pass(14);
        assertThat(claims("b")).isFalse();
        pass(2);
        assertThat(claims("b")).isTrue();
        assertThat(claims("a")).isFalse();
    }

    @Test
    void aNewTermAcceptsTheFirstToAsk() {
        claims("a");
        ofLeader = new Leadership(2, null, false);
        assertThatThrownBy(() -> claims("a")).isInstanceOf(ReplicaException.NoLeader.class);

        ofLeader = new Leadership(3, NodeId.of(0), true);
        assertThat(claims("b")).isTrue();
    }
}
