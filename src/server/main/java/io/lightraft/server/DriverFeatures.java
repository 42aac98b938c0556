package io.lightraft.server;

import java.util.List;

/** What this release tells the JDBC driver that it supports. docs/driver-protocol.md explains the names. */
public final class DriverFeatures {

    /** The header of {@code /readyz} that has {@link #ALL}. */
    public static final String HEADER = "Lightraft-Features";

    public static final String ALL = "heartbeat,transaction-state,concurrent,for-update,read-committed";

    /** What a client of the frames must name. */
    public static final List<String> REQUIRED = List.of("heartbeat", "transaction-state");

    private DriverFeatures() {}
}
