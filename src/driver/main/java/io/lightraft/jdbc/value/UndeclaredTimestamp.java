package io.lightraft.jdbc.value;

import java.sql.Timestamp;

/**
 * What {@code getObject} gives for a column whose {@link TimeKind} is not declared, if the stored text is not what it shows
 * in the JVM's zone. Spring Data's converters see only the value, and must find a LocalDateTime as it was stored.
 */
public final class UndeclaredTimestamp extends Timestamp {
    private static final long serialVersionUID = 1;

    public UndeclaredTimestamp(Timestamp instant) {
        super(instant.getTime());
        setNanos(instant.getNanos());
    }
}
