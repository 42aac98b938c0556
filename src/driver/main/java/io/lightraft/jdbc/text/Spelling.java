package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.DateTimes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One of the ways in which a column may hold a value. Defaults, triggers and other clients don't write the driver's. */
public enum Spelling {
    /** As the driver stores it. Of the texts for one time, this sorts last. */
    STORED,
    /** Without a fraction of zero, as SQLite's functions write a time. */
    WITHOUT_FRACTION,
    /** Midnight is only a date. Of the texts for one time, this sorts first. */
    SHORTEST,
    /** As {@code dates=millis} stores a timestamp. */
    MILLIS,
    /** As the program gave it. */
    GIVEN;

    private static final Pattern WHOLE_SECOND =
            Pattern.compile("((?:\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d)\\.000");
    private static final String MIDNIGHT = " 00:00:00";

    /** Returns this spelling of a value. One that has no such spelling stays in its stored form. */
    Object of(Object given, Object stored) {
        return switch (this) {
            case STORED -> stored;
            case GIVEN -> given;
            case MILLIS -> DateTimes.millisForm(given.toString()).orElse(stored);
            case WITHOUT_FRACTION, SHORTEST -> stored instanceof String text ? shortened(text) : stored;
        };
    }

    private String shortened(String stored) {
        Matcher whole = WHOLE_SECOND.matcher(stored);
        if (!whole.matches()) {
            return stored;
        }
        String text = whole.group(1);
        return this == SHORTEST && text.endsWith(MIDNIGHT)
                ? text.substring(0, text.length() - MIDNIGHT.length())
                : text;
    }
}
