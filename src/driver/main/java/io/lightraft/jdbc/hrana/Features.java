package io.lightraft.jdbc.hrana;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the driver and a node name in the handshake. The driver needs all of it. */
final class Features {

    static final String NAMES = "heartbeat,transaction-state,concurrent,for-update,read-committed";

    private Features() {}

    /** Ignores the names of later releases. */
    static boolean areAmong(@Nullable String names) {
        return names != null && List.of(names.split(" *, *")).containsAll(List.of(NAMES.split(",")));
    }
}
