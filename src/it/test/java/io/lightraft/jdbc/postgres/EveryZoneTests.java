package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.postgres.OffsetSql.Reading;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The driver's SQL and a node's functions find the JDK's offset on both sides of each change, in each of its zones. */
@Tag("thorough")
class EveryZoneTests {

    private static final DateTimeFormatter STORED = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS");

    /** Within 28 years, each day of the year falls on each weekday. */
    private static final Instant END = Instant.parse("2065-01-01T00:00:00Z");

    @Test
    void offsetsAreThoseOfTheJdk() throws SQLException {
        Set<ZoneRules> seen = new HashSet<>();
        try (OneNode node = OneNode.shared();
                Connection connection = node.connect("?types=sqlite")) {
            for (String name : ZoneId.getAvailableZoneIds()) {
                if (seen.add(ZoneId.of(name).getRules())) {
                    check(connection, ZoneId.of(name));
                }
            }
        }
    }

    private static void check(Connection connection, ZoneId id) throws SQLException {
        Zone zone = new Zone.Named(id);
        Fragment value = Fragment.plain("value");
        String query =
                "SELECT %s value, %s, session_offset(value), %s, session_offset_of_local(value) FROM json_each(?)"
                        .formatted(
                                ZoneComment.complete(id),
                                zone.offset(value, Reading.UTC, Zone.Form.SECONDS),
                                zone.offset(value, Reading.LOCAL, Zone.Form.SECONDS));
        ZoneRules rules = id.getRules();
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setString(
                    1,
                    timesAroundChanges(rules).stream()
                            .map(STORED::format)
                            .collect(Collectors.joining("\", \"", "[\"", "\"]")));
            ResultSet row = statement.executeQuery();
            while (row.next()) {
                LocalDateTime time = LocalDateTime.parse(row.getString(1), STORED);
                int atUtc = rules.getOffset(time.toInstant(ZoneOffset.UTC)).getTotalSeconds();
                ZoneOffsetTransition change = rules.getTransition(time);
                int atLocal = (change != null && change.isOverlap() ? change.getOffsetAfter() : rules.getOffset(time))
                        .getTotalSeconds();
                assertThat(new int[] {row.getInt(2), row.getInt(3), row.getInt(4), row.getInt(5)})
                        .as("%s in %s", time, id)
                        .containsExactly(atUtc, atUtc, atLocal, atLocal);
            }
        }
    }

    private static List<LocalDateTime> timesAroundChanges(ZoneRules rules) {
        List<LocalDateTime> times = new ArrayList<>(List.of(
                LocalDateTime.of(1, 7, 1, 0, 0),
                LocalDateTime.of(2400, 2, 29, 0, 0),
                LocalDateTime.of(9999, 7, 1, 0, 0)));
        ZoneOffsetTransition change = rules.nextTransition(Instant.parse("1800-01-01T00:00:00Z"));
        while (change != null && change.getInstant().isBefore(END)) {
            LocalDateTime inUtc = LocalDateTime.ofInstant(change.getInstant(), ZoneOffset.UTC);
            LocalDateTime local = change.getDateTimeAfter();
            times.addAll(List.of(
                    inUtc.minusNanos(1_000_000), inUtc, local.minusNanos(1_000_000), local, local.plusYears(1)));
            change = rules.nextTransition(change.getInstant());
        }
        return times;
    }
}
