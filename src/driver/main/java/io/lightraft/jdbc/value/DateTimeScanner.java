package io.lightraft.jdbc.value;

import io.lightraft.jdbc.value.DateTimes.DateTimeText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code 2026-12-22 10:11:12.345+01:00}, or only its date or its time. A regular expression or a formatter takes
 * longer than receiving the whole row. For one use.
 */
final class DateTimeScanner {

    private static final int NANO_DIGITS = 9;

    private final String text;
    private int at;

    /** @param text has no surrounding whitespace */
    DateTimeScanner(String text) {
        this.text = text;
    }

    /** @throws DateTimeException if the text is no date or time */
    DateTimeText read() {
        boolean hasDate = text.startsWith("-", "2026".length());
        LocalDate date = hasDate ? date() : LocalDate.EPOCH;
        if (hasDate && at == text.length()) {
            return new DateTimeText(date.atStartOfDay(), null, true);
        } else if (hasDate && !skipAll(" T")) {
            throw unexpected();
        }
        LocalTime time = hasDate && at == text.length() ? LocalTime.MIDNIGHT : time();
        return new DateTimeText(LocalDateTime.of(date, time), offset(), hasDate);
    }

    private LocalDate date() {
        return LocalDate.of(number(4), numberAfter('-'), numberAfter('-'));
    }

    private LocalTime time() {
        int hour = number(2);
        int minute = numberAfter(':');
        if (!skip(':')) {
            return LocalTime.of(hour, minute);
        }
        return LocalTime.of(hour, minute, number(2), skip('.') ? nanos() : 0);
    }

    private int nanos() {
        int nanos = number(1);
        for (int place = 1; place < NANO_DIGITS; place++) {
            nanos = 10 * nanos + (isAtDigit() ? number(1) : 0);
        }
        return nanos;
    }

    /** Digits that the time has no place for are dropped. */
    private @Nullable ZoneOffset offset() {
        skipAll("0123456789");
        skipAll(" \t\n\u000B\f\r");
        String rest = text.substring(at);
        if (rest.length() == "+1".length()) { // which ZoneOffset would take
            throw unexpected();
        }
        return rest.isEmpty() ? null : ZoneOffset.of(rest);
    }

    private int numberAfter(char separator) {
        if (!skip(separator)) {
            throw unexpected();
        }
        return number(2);
    }

    private int number(int digits) {
        int number = 0;
        for (int i = 0; i < digits; i++) {
            if (!isAtDigit()) {
                throw unexpected();
            }
            number = 10 * number + text.charAt(at++) - '0';
        }
        return number;
    }

    private boolean isAtDigit() {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    private boolean skip(char wanted) {
        boolean isThere = at < text.length() && text.charAt(at) == wanted;
        at += isThere ? 1 : 0;
        return isThere;
    }

    /** Returns whether there was any of these characters. */
    private boolean skipAll(String characters) {
        int start = at;
        while (at < text.length() && characters.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at > start;
    }

    private DateTimeException unexpected() {
        return new DateTimeException("no date or time at character " + at);
    }
}
