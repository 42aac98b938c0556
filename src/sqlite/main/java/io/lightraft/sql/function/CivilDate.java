package io.lightraft.sql.function;

/** Converts between days since 1970 and dates. Like SQLite, it uses the Gregorian calendar for all years. */
final class CivilDate {

    private static final int YEARS_OF_A_CYCLE = 400;
    private static final int DAYS_OF_A_CYCLE = 146_097;

    /** The days from 1 March of the year 0 to 1 January 1970. */
    private static final int EPOCH = 719_468;

    private CivilDate() {}

    /**
     * Returns the days from 1 January 1970 to a date.
     *
     * @param day the day of the month; one past the month's end rolls over into the next month
     */
    static int days(int year, int month, int day) {
        // The year begins with March, so that 29 February ends it.
        int beginning = month > 2 ? year : year - 1;
        int cycle = Math.floorDiv(beginning, YEARS_OF_A_CYCLE);
        int ofCycle = beginning - cycle * YEARS_OF_A_CYCLE;
        int ofYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1;
        return cycle * DAYS_OF_A_CYCLE + ofCycle * 365 + ofCycle / 4 - ofCycle / 100 + ofYear - EPOCH;
    }

    /** Returns the date of a day since 1970, as a decimal number such as 20240501. */
    static int date(int days) {
        int since = days + EPOCH;
        int cycle = Math.floorDiv(since, DAYS_OF_A_CYCLE);
        int ofCycle = since - cycle * DAYS_OF_A_CYCLE;
        int year = (ofCycle - ofCycle / 1_460 + ofCycle / 36_524 - ofCycle / 146_096) / 365;
        int ofYear = ofCycle - (365 * year + year / 4 - year / 100);
        int month = (5 * ofYear + 2) / 153;
        int day = ofYear - (153 * month + 2) / 5 + 1;
        int fromJanuary = month < 10 ? month + 3 : month - 9;
        return ((year + cycle * YEARS_OF_A_CYCLE + (fromJanuary <= 2 ? 1 : 0)) * 100 + fromJanuary) * 100 + day;
    }

    static int length(int year, int month) {
        if (month == 2) {
            return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28;
        }
        return month == 4 || month == 6 || month == 9 || month == 11 ? 30 : 31;
    }
}
