package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests dates and times in a JVM whose zone has daylight saving time. */
@Isolated("changes the default time zone")
class DateTimesTests {

    private static final DateTimes TEXT = new DateTimes(ZoneOffset.UTC, false);
    private static final DateTimes MILLIS = new DateTimes(ZoneOffset.UTC, true);

    private final TimeZone usual = TimeZone.getDefault();

    @BeforeEach
    void liveInVienna() {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Vienna"));
    }

    @AfterEach
    void goHome() {
        TimeZone.setDefault(usual);
    }

    @Test
    void aTextIsReadAsJavaTimeReadsIt() throws SQLException {
        for (String text : List.of(
                "0001-01-01T00:00", "2024-02-29T23:59:59", "2026-12-22T10:11:12.3", "9999-12-31T01:02:03.123456789")) {
            assertThat(TEXT.dateTime(text)).isEqualTo(LocalDateTime.parse(text));
        }
        assertThat(TEXT.dateTime("10:11:12.0000000019Z")).isEqualTo("1970-01-01T10:11:12.000000001");
        for (String text : List.of("2026-02-29", "2026-13-01", "2026-01-00", "24:00:00", "10:60", "10:11:60")) {
            assertThatThrownBy(() -> TEXT.dateTime(text), text).isInstanceOf(SQLDataException.class);
        }
    }

    @Test
    void aMomentIsWrittenInOneZoneWhateverTypeItHas() {
        Instant instant = Instant.parse("2026-07-01T10:11:12.345Z");
        for (Object same : List.of(
                instant,
                Timestamp.from(instant),
                java.util.Date.from(instant),
                instant.atOffset(ZoneOffset.ofHours(5)),
                instant.atZone(ZoneId.of("Asia/Tokyo")))) {
            assertThat(TEXT.write(same, null)).as("%s", same.getClass()).isEqualTo("2026-07-01 10:11:12.345");
            assertThat(MILLIS.write(same, null)).as("%s", same.getClass()).isEqualTo(instant.toEpochMilli());
        }
    }

    @Test
    void theTwoHoursOfAnOctoberNightStayTwo() throws SQLException {
        Timestamp summer = Timestamp.from(Instant.parse("2026-10-25T00:30:00Z"));
        Timestamp winter = Timestamp.from(Instant.parse("2026-10-25T01:30:00Z"));
        assertThat(summer.toLocalDateTime()).isEqualTo(winter.toLocalDateTime());
        for (Timestamp one : List.of(summer, winter)) {
            assertThat(TEXT.timestamp(TEXT.write(one, null), null)).isEqualTo(one);
        }
    }

    @Test
    void allNineDigitsComeBack() throws SQLException {
        Instant instant = Instant.parse("2026-12-22T10:11:12.123456789Z");
        assertThat(TEXT.instant(TEXT.write(instant, null), null)).isEqualTo(instant);
    }

    @Test
    void whatHasNoZoneIsWrittenAsItIs() throws SQLException {
        assertThat(TEXT.write(LocalDate.of(2026, 7, 1), null)).isEqualTo("2026-07-01");
        assertThat(TEXT.write(java.sql.Date.valueOf("2026-07-01"), null)).isEqualTo("2026-07-01");
        assertThat(TEXT.write(LocalTime.of(10, 11), null)).isEqualTo("10:11:00.000");
        assertThat(TEXT.write(Time.valueOf("10:11:12"), null)).isEqualTo("10:11:12.000");
        assertThat(TEXT.write(LocalDateTime.of(2026, 7, 1, 10, 11), null)).isEqualTo("2026-07-01 10:11:00.000");
        assertThat(TEXT.date("2026-07-01", null)).isEqualTo(java.sql.Date.valueOf("2026-07-01"));
        assertThat(TEXT.time("10:11:12.000", null)).isEqualTo(Time.valueOf("10:11:12"));
    }

    /** At that date Vienna's clocks were five minutes off today's zone. */
    @Test
    void datesOfOldAreKeptToo() throws SQLException {
        java.sql.Date old = java.sql.Date.valueOf("1776-06-29");
        assertThat(TEXT.write(old, null)).isEqualTo("1776-06-29");
        assertThat(TEXT.date("1776-06-29", null)).isEqualTo(old).hasToString("1776-06-29");
    }

    @Test
    void otherWaysOfWritingAreRead() throws SQLException {
        Instant instant = Instant.parse("2026-07-01T10:11:12Z");
        for (Object same : List.of(
                "2026-07-01 10:11:12",
                "2026-07-01T10:11:12Z",
                "2026-07-01T12:11:12+02:00",
                "2026-07-01 12:11:12.000 +0200",
                instant.toEpochMilli(),
                2461222.924444444)) {
            assertThat(TEXT.instant(same, null)).as("%s", same).isEqualTo(instant);
        }
        assertThat(TEXT.instant("2026-07-01", null)).isEqualTo(Instant.parse("2026-07-01T00:00:00Z"));
        assertThat(TEXT.instant("2026-07-01 10:11", null)).isEqualTo(Instant.parse("2026-07-01T10:11:00Z"));
        assertThat(Conversions.to(OffsetDateTime.class, "2026-07-01 10:11:12", TEXT))
                .isEqualTo(instant.atOffset(ZoneOffset.UTC));
        assertThat(TEXT.instant("", null)).isNull();
        assertThatThrownBy(() -> TEXT.instant("yesterday", null)).isInstanceOf(SQLDataException.class);
        assertThatThrownBy(() -> TEXT.instant("2026-13-01", null)).isInstanceOf(SQLDataException.class);
    }

    /** The clocks of Vienna show this time twice. */
    @Test
    void aValueThatIsAnInstantIsTheSameInEveryZone() throws SQLException {
        Instant instant = Instant.parse("2026-10-25T01:30:00Z");
        for (Object same :
                List.of("2026-10-25 01:30:00Z", "2026-10-25T02:30+01:00", instant.toEpochMilli(), 2461338.5625)) {
            for (String zone : List.of("UTC", "Europe/Vienna", "America/New_York")) {
                assertThat(new DateTimes(ZoneId.of(zone), false).instant(same, null))
                        .as("%s with zone=%s", same, zone)
                        .isEqualTo(instant);
                assertThat(TEXT.timestamp(same, Calendar.getInstance(TimeZone.getTimeZone(zone))))
                        .as("%s with a calendar of %s", same, zone)
                        .isEqualTo(Timestamp.from(instant));
            }
        }
    }

    @Test
    void aCalendarGivesItsZoneOnlyToTextThatHasNone() throws SQLException {
        Calendar newYork = Calendar.getInstance(TimeZone.getTimeZone("America/New_York"));
        assertThat(TEXT.instant("2026-01-01 12:00:00", newYork)).isEqualTo("2026-01-01T17:00:00Z");
        assertThat(TEXT.time("12:00:00Z", newYork)).isEqualTo(TEXT.time("07:00:00", newYork));
        assertThat(TEXT.date("2026-01-01 02:00:00Z", newYork)).isEqualTo(TEXT.date("2025-12-31", newYork));
    }
}
