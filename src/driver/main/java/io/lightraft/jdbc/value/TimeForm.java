package io.lightraft.jdbc.value;

/** How the rows of a column hold their dates and times. Every number sorts before every text. */
public enum TimeForm {
    /** As this driver writes them. A column without values has this form too. */
    TEXT,
    /** As milliseconds since 1970, which {@code org.xerial:sqlite-jdbc} writes. */
    MILLIS,
    /** As texts and numbers, or as Julian days. No one value can be compared with all of them. */
    OTHER
}
