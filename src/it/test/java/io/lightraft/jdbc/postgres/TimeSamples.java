package io.lightraft.jdbc.postgres;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Random;

/** Zones, and the instants at which conversions between them go wrong. */
final class TimeSamples {

    /** Lord Howe's clocks change by half an hour. */
    static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata", "Australia/Lord_Howe");

    private static final long FROM = Instant.parse("1975-01-01T00:00:00Z").getEpochSecond();
    private static final long UNTIL = Instant.parse("2045-01-01T00:00:00Z").getEpochSecond();
    private static final int[] NANOS = {
        0, 0, 500_000_000, 123_000_000, 123_456_000, 123_456_789, 999_999_999, 499_999_500
    };

    private TimeSamples() {}

    static <T> T oneOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns an instant that is often near a change of the zone's clocks or its midnight, or rounds to one. */
    static Instant instant(Random random, ZoneId zone) {
        Instant any = Instant.ofEpochSecond(random.nextLong(FROM, UNTIL));
        ZoneOffsetTransition change = zone.getRules().nextTransition(any);
        Instant midnight = any.atZone(zone).toLocalDate().atStartOfDay(zone).toInstant();
        Instant near = oneOf(random, List.of(any, midnight, change == null ? midnight : change.getInstant()));
        if (random.nextInt(4) == 0) {
            return near.minusSeconds(random.nextInt(3) * 1800L).minusNanos(oneOf(random, List.of(1, 500, 501, 1000)));
        }
        return near.plusSeconds(random.nextInt(-8, 9) * 900L - random.nextInt(2))
                .plusNanos(NANOS[random.nextInt(NANOS.length)]);
    }
}
