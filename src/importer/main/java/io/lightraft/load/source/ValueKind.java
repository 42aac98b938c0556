package io.lightraft.load.source;

/** How a column's values are converted. */
enum ValueKind {
    BOOLEAN,
    INTEGER,
    DECIMAL,
    FLOAT,
    DOUBLE,
    TEXT,
    /** The value of an enum. */
    LABEL,
    JSON,
    BYTES,
    UUID,
    DATE,
    TIME,
    OFFSET_TIME,
    DATE_TIME,
    INSTANT;

    boolean isTemporal() {
        return switch (this) {
            case DATE, TIME, OFFSET_TIME, DATE_TIME, INSTANT -> true;
            default -> false;
        };
    }
}
