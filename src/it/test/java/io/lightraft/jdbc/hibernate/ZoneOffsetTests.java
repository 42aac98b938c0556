package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code @CurrentTimestamp} has a zone's offsets in its SQL, and HQL sends one as a parameter. Both give the same time. */
class ZoneOffsetTests {

    private static final Instant START = Instant.parse("2026-01-15T12:00:00Z");
    private static final Instant END = Instant.parse("2031-01-15T12:00:00Z");
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private final Units sqlite = new Units("jdbc:sqlite::memory:");

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/St_Johns", "Australia/Lord_Howe", "Asia/Kolkata", "UTC"})
    void onBothSidesOfEachChangeOfOffsetInFiveYears(String name) throws SQLException {
        ZoneId zone = ZoneId.of(name);
        String preparedAtStart = DateTimeSql.offset(zone, START);
        for (Instant moment : momentsAroundChanges(zone)) {
            String clock = String.valueOf(moment.getEpochSecond());
            String query = "SELECT datetime(" + clock + ", 'unixepoch', %s)";

            List<String> generated = sqlite.sql(query.formatted(preparedAtStart.replace("unixepoch()", clock)));
            List<String> inHql = sqlite.sql(query.formatted("?"), DateTimeSql.offsetAt(zone, moment));

            assertThat(generated)
                    .as("at %s", moment)
                    .isEqualTo(inHql)
                    .containsExactly(FORMAT.format(LocalDateTime.ofInstant(moment, zone)));
        }
    }

    private static List<Instant> momentsAroundChanges(ZoneId zone) {
        List<Instant> moments = new ArrayList<>(List.of(START, END));
        ZoneOffsetTransition change = zone.getRules().nextTransition(START);
        while (change != null && change.getInstant().isBefore(END)) {
            moments.add(change.getInstant().minusSeconds(1));
            moments.add(change.getInstant());
            change = zone.getRules().nextTransition(change.getInstant());
        }
        return moments;
    }
}
