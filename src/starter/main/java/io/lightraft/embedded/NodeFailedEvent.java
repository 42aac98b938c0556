package io.lightraft.embedded;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this application's node has failed for good, for example because of its disk. From then on its
 * DataSource fails and health is DOWN, until the application is restarted. Listeners run on one of the node's threads,
 * and must not wait for the node to stop.
 */
public final class NodeFailedEvent extends ApplicationEvent {

    NodeFailedEvent(Throwable cause) {
        super(cause);
    }

    public Throwable cause() {
        return (Throwable) getSource();
    }
}
