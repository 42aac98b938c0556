package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.UndeclaredTimestamp;
import java.sql.JDBCType;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.convert.ReadingConverter;
import org.springframework.data.convert.WritingConverter;
import org.springframework.data.jdbc.core.mapping.JdbcValue;

/**
 * Converters for dates and times without a time zone. Spring Data's own converters turn them into instants in the JVM's
 * zone. The driver writes instants in another zone, so a date could become the day before.
 */
final class LocalTimes {

    private LocalTimes() {}

    /**
     * Returns the converters.
     *
     * @param zone the time zone in which the driver writes instants
     */
    static List<Object> converters(ZoneId zone, CompatibilityMode mode) {
        ReadDateTime dateTime = new ReadDateTime(zone, mode);
        return List.of(
                new WriteDate(),
                new WriteTime(),
                dateTime,
                new ReadDate(dateTime),
                new ReadTime(dateTime),
                new ReadOffsetDateTime(zone));
    }

    @WritingConverter
    private static final class WriteDate implements Converter<LocalDate, JdbcValue> {
        @Override
        public JdbcValue convert(LocalDate date) {
            return JdbcValue.of(date, JDBCType.DATE);
        }
    }

    @WritingConverter
    private static final class WriteTime implements Converter<LocalTime, JdbcValue> {
        @Override
        public JdbcValue convert(LocalTime time) {
            return JdbcValue.of(time, JDBCType.TIME);
        }
    }

    @ReadingConverter
    private record ReadDateTime(ZoneId zone, CompatibilityMode mode) implements Converter<Timestamp, LocalDateTime> {
        @Override
        public LocalDateTime convert(Timestamp moment) {
            return mode.isPostgresql() && !(moment instanceof UndeclaredTimestamp)
                    ? moment.toLocalDateTime()
                    : moment.toInstant().atZone(zone).toLocalDateTime();
        }
    }

    @ReadingConverter
    private record ReadDate(ReadDateTime dateTime) implements Converter<Timestamp, LocalDate> {
        @Override
        public LocalDate convert(Timestamp moment) {
            return dateTime.convert(moment).toLocalDate();
        }
    }

    @ReadingConverter
    private record ReadTime(ReadDateTime dateTime) implements Converter<Timestamp, LocalTime> {
        @Override
        public LocalTime convert(Timestamp moment) {
            return dateTime.convert(moment).toLocalTime();
        }
    }

    /** Spring Data has this converter only in its dialects for other databases. */
    @ReadingConverter
    private record ReadOffsetDateTime(ZoneId zone) implements Converter<Timestamp, OffsetDateTime> {
        @Override
        public OffsetDateTime convert(Timestamp moment) {
            return moment.toInstant().atZone(zone).toOffsetDateTime();
        }
    }
}
