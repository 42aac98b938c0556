package io.lightraft.server.access;

import java.util.Locale;

/** What a user may do. Each role includes those before it. */
public enum UserRole {
    /** Anyone who can reach the port. Sees no data, and changes nothing. */
    ANYBODY,
    /** May see the state and the metrics of the nodes. */
    METRICS,
    READ,
    WRITE,
    /** May manage members, settings and users. */
    ADMIN;

    public boolean includes(UserRole other) {
        return compareTo(other) >= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
