package io.lightraft.load.imports;

import io.lightraft.jdbc.value.TimeKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a time or timestamp column of {@code compatibility=postgresql-15} holds, as the name of its CHECK says. */
record TimeLimit(boolean hasDate, boolean isWallTime, int precision) {

    private static final Pattern OFFSET = Pattern.compile("(:\\d\\d(?:\\.\\d+)?) ?(Z|[-+]\\d\\d(:?\\d\\d){0,2})\\s*$");
    private static final int NANOSECONDS = 9;

    /** Returns empty unless the name of a column's limit declares a time or a timestamp. */
    static Optional<TimeLimit> of(String limit) {
        TimeKind kind = TimeKind.ofLimit(limit);
        return kind.isDeclared()
                ? Optional.of(new TimeLimit(
                        limit.startsWith("TIMESTAMP"),
                        kind.holds() == TimeKind.Holds.WALL_TIME,
                        kind.precision().getAsInt()))
                : Optional.empty();
    }

    /** Returns a time without the offset and the digits that the column doesn't keep. Any other text stays. */
    String fit(String text) {
        if (!hasDate) {
            return DriverForms.time(text).flatMap(this::roundedTime).orElse(text);
        }
        String kept = isWallTime ? OFFSET.matcher(text).replaceFirst("$1") : text;
        return DriverForms.timestamp(kept)
                .flatMap(stored -> DriverForms.timestamp(
                        rounded(LocalDateTime.parse(stored.replace(' ', 'T'))).toString()))
                .orElse(kept);
    }

    /** The driver stores the end of the day as {@link LocalTime#MAX}. */
    private Optional<String> roundedTime(String stored) {
        LocalDateTime time = rounded(LocalDate.EPOCH.atTime(LocalTime.parse(stored)));
        return DriverForms.time(
                (time.toLocalDate().equals(LocalDate.EPOCH) ? time.toLocalTime() : LocalTime.MAX).toString());
    }

    private LocalDateTime rounded(LocalDateTime time) {
        BigDecimal fraction = BigDecimal.valueOf(time.get(ChronoField.NANO_OF_SECOND), NANOSECONDS)
                .setScale(precision, RoundingMode.HALF_UP);
        return time.withNano(0).plusNanos(fraction.movePointRight(NANOSECONDS).longValueExact());
    }
}
