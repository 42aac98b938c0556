package io.lightraft.server.access;

import java.util.Locale;

/** What a user may do. Each role includes those of a lower rank. */
public enum UserRole {
    /** Anyone who can reach the port. Sees no data, and changes nothing. */
    ANYBODY(0),
    /** May see the state and the metrics of the nodes. */
    METRICS(1),
    READ(2),
    WRITE(3),
    /** May manage members, settings and users. */
    ADMIN(4);

    private final int rank;

    UserRole(int rank) {
        this.rank = rank;
    }

    public boolean includes(UserRole other) {
        return rank >= other.rank;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
