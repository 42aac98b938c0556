package io.lightraft.server;

/** What this release tells the JDBC driver that it supports. docs/driver-protocol.md explains the names. */
public final class DriverFeatures {

    /** The header of {@code /readyz} that has {@link #ALL}. */
    public static final String HEADER = "Lightraft-Features";

    public static final String HEARTBEAT = "heartbeat";
    public static final String TRANSACTION_STATE = "transaction-state";
    public static final String ALL =
            String.join(",", HEARTBEAT, TRANSACTION_STATE, "concurrent", "for-update", "read-committed");

    private DriverFeatures() {}
}
