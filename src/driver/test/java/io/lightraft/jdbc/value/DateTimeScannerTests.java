package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.value.DateTimes.DateTimeText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DateTimeScannerTests {
    private static final Pattern GRAMMAR = Pattern.compile("(?:(\\d{4}-\\d{2}-\\d{2})(?:[ T]+|$))?"
            + "(?:(\\d{2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?)\\d*\\s*(Z|[+-]\\d{2}(?::?\\d{2}){0,2})?)?");

    private static final List<String> VALID = List.of(
            "2026-12-22",
            "2024-02-29T",
            "2026-12-22 10:11:12.345",
            "2026-12-22T10:11Z",
            "0001-01-01 23:59:59.1234567891 -0130",
            "10:11",
            "10:11:12+01",
            "10:11:12.3+01:00:30");

    private static final String CHARACTERS = "0123456789-+:. TZ\tx\u0663";

    @Test
    void readsWhatItsGrammarHasAndNothingElse() {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int i = 0; i < 50_000; i++) {
            String text = edited(VALID.get(random.nextInt(VALID.size())), random);
            assertThat(scanned(text)).as("'%s', seed %d", text, seed).isEqualTo(matched(text));
        }
    }

    private static String edited(String valid, Random random) {
        StringBuilder text = new StringBuilder(valid);
        for (int edits = random.nextInt(4); edits > 0; edits--) {
            int at = random.nextInt(text.length() + 1);
            char inserted = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
            text.replace(at, at + random.nextInt(4), random.nextBoolean() ? String.valueOf(inserted) : "");
        }
        return text.toString().strip();
    }

    private static Optional<DateTimeText> scanned(String text) {
        try {
            return Optional.of(new DateTimeScanner(text).read());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<DateTimeText> matched(String text) {
        Matcher parts = GRAMMAR.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDate date = parts.group(1) == null ? LocalDate.EPOCH : LocalDate.parse(parts.group(1));
            LocalTime time = parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2));
            ZoneOffset offset = parts.group(3) == null ? null : ZoneOffset.of(parts.group(3));
            return Optional.of(new DateTimeText(date.atTime(time), offset, parts.group(1) != null));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
