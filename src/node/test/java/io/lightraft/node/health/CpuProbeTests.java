package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.DaemonThreads;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class CpuProbeTests {

    @Test
    void findsThatOtherThreadsTakeTheProcessors() throws Exception {
        CpuProbe probe = new CpuProbe(DaemonThreads.named("probe"));
        AtomicBoolean ended = new AtomicBoolean();
        for (int i = 0; i < 8 * Runtime.getRuntime().availableProcessors(); i++) {
            DaemonThreads.create("rival", () -> {
                        while (!ended.get()) {
                            Thread.onSpinWait();
                        }
                    })
                    .start();
        }
        try {
            assertThat(probe.measureSlowdown().get(1, TimeUnit.MINUTES)).isGreaterThan(2);
        } finally {
            ended.set(true);
        }
    }
}
