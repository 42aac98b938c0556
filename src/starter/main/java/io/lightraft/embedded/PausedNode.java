package io.lightraft.embedded;

import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Stops the node while its Spring context is paused, because another context may need the folder. Spring pauses
 * contexts that a later test may reuse. When the context closes, the node stops later instead, after all beans that use
 * the DataSource.
 */
final class PausedNode implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {

    private final EmbeddedNode node;
    private volatile boolean running;
    private volatile boolean closing;

    PausedNode(EmbeddedNode node) {
        this.node = node;
    }

    /** Returns the lowest phase, so that the node starts first and stops last. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void start() {
        if (node.status() == null) {
            node.start();
        }
        running = true;
    }

    @Override
    public void stop() {
        if (!closing) {
            node.stop();
        }
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        closing = true;
    }
}
