package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Tests the schema lock among instances that share a registry. */
class ClusterLockTests {

    private final Map<String, String> registry = new ConcurrentHashMap<>();

    private ClusterLock lock(int node) {
        return new ClusterLock(
                NodeId.of(node),
                () -> registry,
                (name, value, timeout) -> {
                    if (value == null) {
                        registry.remove(name);
                    } else {
                        registry.put(name, value);
                    }
                },
                10);
    }

    /** Node 2 was killed while it held the lock, and never comes back. */
    @Test
    void oneThatHasDiedIsWaitedForOnce() {
        registry.put("turn/2", "1 3");
        ClusterLock lock = lock(0);
        lock.lock();
        assertThat(registry).containsOnlyKeys("turn/0");
        lock.unlock();
        assertThat(registry).isEmpty();
    }
}
