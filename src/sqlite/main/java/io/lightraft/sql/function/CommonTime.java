package io.lightraft.sql.function;

/** Parses the common time formats into milliseconds since 1970, for the years 0 to 9999. */
final class CommonTime {

    /** The result for a value that is not in a common format, and is left to SQLite. */
    static final long UNKNOWN = Long.MIN_VALUE;

    static final long DAY = 86_400_000;

    /** The start of the year 0. {@link #LAST} is the end of 9999. */
    private static final long FIRST = -62_167_219_200_000L;

    private static final long LAST = 253_402_300_799_999L;

    private static final int DATE = "YYYY-MM-DD".length();
    private static final int MINUTES = "YYYY-MM-DD HH:MM".length();
    private static final int SECONDS = "YYYY-MM-DD HH:MM:SS".length();

    private static final int NO_DIGITS = -1;

    private CommonTime() {}

    static boolean isCommon(long time) {
        return time >= FIRST && time <= LAST;
    }

    /**
     * Parses {@code YYYY-MM-DD}, optionally with a time of day (down to milliseconds) and a Z, or returns {@link
     * #UNKNOWN}.
     */
    static long parse(byte[] text) {
        int end = text.length;
        if (end > DATE && text[end - 1] == 'Z') {
            end--;
        }
        if (end != DATE && end != MINUTES && end != SECONDS && (end < SECONDS + 2 || end > SECONDS + 4)
                || end == DATE && end < text.length
                || text[4] != '-'
                || text[7] != '-') {
            return UNKNOWN;
        }
        int century = two(text, 0);
        int year = two(text, 2);
        int month = two(text, 5);
        int day = two(text, 8);
        if ((century | year | month | day) < 0 || month < 1 || month > 12 || day < 1) {
            return UNKNOWN;
        }
        year += century * 100;
        if (day > 28 && day > CivilDate.length(year, month)) {
            return UNKNOWN; // SQLite treats 31 February as a day in March
        }
        long time = CivilDate.days(year, month, day) * DAY;
        return end == DATE ? time : plusTimeOfDay(time, text, end);
    }

    private static long plusTimeOfDay(long date, byte[] text, int end) {
        int hour = two(text, DATE + 1);
        int minute = two(text, DATE + 4);
        int second = end == MINUTES ? 0 : two(text, MINUTES + 1);
        if (text[DATE] != ' ' && text[DATE] != 'T'
                || text[DATE + 3] != ':'
                || end > MINUTES && text[MINUTES] != ':'
                || end > SECONDS && text[SECONDS] != '.'
                || (hour | minute | second) < 0
                || hour > 23
                || minute > 59
                || second > 59) {
            return UNKNOWN;
        }
        int millis = 0;
        int unit = 100;
        for (int i = SECONDS + 1; i < end; i++) {
            int digit = text[i] - '0';
            if (digit < 0 || digit > 9) {
                return UNKNOWN;
            }
            millis += digit * unit;
            unit /= 10;
        }
        return date + ((hour * 60L + minute) * 60 + second) * 1000 + millis;
    }

    /** Parses two digits. Returns a negative number if they are not digits. */
    private static int two(byte[] text, int at) {
        int tens = text[at] - '0';
        int ones = text[at + 1] - '0';
        return tens < 0 || tens > 9 || ones < 0 || ones > 9 ? NO_DIGITS : tens * 10 + ones;
    }

    /** Converts seconds since 1970 to milliseconds, or returns {@link #UNKNOWN} if they are out of range. */
    static long ofSeconds(long seconds) {
        return seconds >= FIRST / 1000 && seconds <= LAST / 1000 ? seconds * 1000 : UNKNOWN;
    }
}
