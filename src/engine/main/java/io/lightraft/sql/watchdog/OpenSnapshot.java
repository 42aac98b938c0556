package io.lightraft.sql.watchdog;

import java.util.function.Supplier;

/** A snapshot that a connection reads. As long as it is open, the write-ahead log can't start over. */
public final class OpenSnapshot {

    public enum Kind {
        /** It ends with its request. */
        QUERY,
        /** It ends when its client says so. */
        TRANSACTION
    }

    final Kind kind;

    /** Names its reader for operators. It may block. */
    final Supplier<String> reader;

    /** How long the watchdog has seen it. Confined to that thread. */
    long ageMillis;

    public OpenSnapshot(Kind kind, Supplier<String> reader) {
        this.kind = kind;
        this.reader = reader;
    }
}
