package io.lightraft.sql.function;

import java.nio.charset.StandardCharsets;

/** Formats times as the date functions do. An instance is reused, because creating one takes longer than formatting. */
final class TimeText {

    /** The longest format that is handled here. Longer ones are rare. */
    static final int MAX_FORMAT = 50;

    /** The most characters that one character of a format can produce. */
    private static final int MAX_EACH = 10;

    private final byte[] text = new byte[MAX_FORMAT * MAX_EACH];
    private int end;
    private int days;
    private int date;
    private int millis;

    /** Clears the text, and sets the time to format. */
    void begin(long time) {
        end = 0;
        days = (int) Math.floorDiv(time, CommonTime.DAY);
        millis = (int) (time - days * CommonTime.DAY);
        date = CivilDate.date(days);
    }

    @Override
    public String toString() {
        return new String(text, 0, end, StandardCharsets.ISO_8859_1);
    }

    private void put(char c) {
        text[end++] = (byte) c;
    }

    private void putTwo(int number) {
        text[end++] = (byte) ('0' + number / 10);
        text[end++] = (byte) ('0' + number % 10);
    }

    private void putThree(int number) {
        text[end++] = (byte) ('0' + number / 100);
        putTwo(number % 100);
    }

    void putDate() {
        putYear();
        put('-');
        putTwo(date / 100 % 100);
        put('-');
        putTwo(date % 100);
    }

    private void putYear() {
        putTwo(date / 1_000_000);
        putTwo(date / 10_000 % 100);
    }

    void putTimeOfDay() {
        putMinutes();
        put(':');
        putTwo(second());
    }

    private void putMinutes() {
        putTwo(millis / 3_600_000);
        put(':');
        putTwo(millis / 60_000 % 60);
    }

    private int second() {
        return millis / 1000 % 60;
    }

    void putDateAndTime() {
        putDate();
        put(' ');
        putTimeOfDay();
    }

    /** Formats the time like strftime(). Returns false if the format has to be left to SQLite. */
    boolean put(byte[] format) {
        if (format.length > MAX_FORMAT) {
            return false;
        }
        for (int i = 0; i < format.length; i++) {
            if (format[i] <= 0) { // not ASCII, or a NUL, where SQLite stops
                return false;
            }
            if (format[i] != '%') {
                put((char) format[i]);
            } else if (++i == format.length || !putField(format[i])) {
                return false;
            }
        }
        return true;
    }

    private boolean putField(byte field) {
        switch (field) {
            case 'Y' -> putYear();
            case 'm' -> putTwo(date / 100 % 100);
            case 'd' -> putTwo(date % 100);
            case 'H' -> putTwo(millis / 3_600_000);
            case 'M' -> putTwo(millis / 60_000 % 60);
            case 'S' -> putTwo(second());
            case 'F' -> putDate();
            case 'T' -> putTimeOfDay();
            case 'R' -> putMinutes();
            case 'f' -> {
                putTwo(second());
                put('.');
                putThree(millis % 1000);
            }
            case 'j' -> putThree(dayOfYear() + 1);
            case 'w' -> put((char) ('0' + weekday()));
            // The days before the first Monday are in week 0.
            case 'W' -> putTwo((dayOfYear() + 7 - (weekday() + 6) % 7) / 7);
            case 's' -> putSeconds();
            case '%' -> put('%');
            default -> {
                return false;
            }
        }
        return true;
    }

    private int dayOfYear() {
        return days - CivilDate.days(date / 10_000, 1, 1);
    }

    /** The day of the week, counted from Sunday. */
    private int weekday() {
        return Math.floorMod(days + 4, 7);
    }

    private void putSeconds() {
        String seconds = Long.toString(days * (CommonTime.DAY / 1000) + millis / 1000);
        for (int i = 0; i < seconds.length(); i++) {
            put(seconds.charAt(i));
        }
    }
}
