package io.lightraft.load.imports;

import io.lightraft.sql.text.Token;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a timestamp column of {@code compatibility=postgresql-15} holds, as the name of its CHECK says. */
record TimestampLimit(boolean isWallTime, int precision) {

    private static final Pattern OFFSET = Pattern.compile("(:\\d\\d(?:\\.\\d+)?) ?(Z|[-+]\\d\\d(:?\\d\\d){0,2})\\s*$");
    private static final int NANOSECONDS = 9;

    static Optional<TimestampLimit> of(String column, String table) {
        Matcher limit = Pattern.compile(
                        " fits TIMESTAMP(TZ)?\\((\\d)\\)\" CHECK ?\\(" + Pattern.quote(Token.quoted(column)) + " IS ")
                .matcher(table);
        return limit.find()
                ? Optional.of(new TimestampLimit(limit.group(1) == null, Integer.parseInt(limit.group(2))))
                : Optional.empty();
    }

    /** Returns a timestamp without the offset and the digits that the column doesn't keep. Any other text stays. */
    String fit(String text) {
        String kept = isWallTime ? OFFSET.matcher(text).replaceFirst("$1") : text;
        return DriverForms.timestamp(kept)
                .flatMap(stored -> DriverForms.timestamp(
                        rounded(LocalDateTime.parse(stored.replace(' ', 'T'))).toString()))
                .orElse(kept);
    }

    private LocalDateTime rounded(LocalDateTime time) {
        BigDecimal fraction = BigDecimal.valueOf(time.get(ChronoField.NANO_OF_SECOND), NANOSECONDS)
                .setScale(precision, RoundingMode.HALF_UP);
        return time.withNano(0).plusNanos(fraction.movePointRight(NANOSECONDS).longValueExact());
    }
}
