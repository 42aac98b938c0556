package io.lightraft.jdbc.value;

import java.time.ZoneId;

/** A connection that reports the time zone in which it writes instants, such as a {@link java.sql.Timestamp}. */
public interface TimeZoneSource {
    ZoneId zone();
}
