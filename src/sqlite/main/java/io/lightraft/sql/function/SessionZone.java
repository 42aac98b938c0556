package io.lightraft.sql.function;

import io.lightraft.sql.command.SqlErrors;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.core.DB;

/**
 * A time zone as a client has described it; see docs/driver-protocol.md. The JDK's zone data is not used, because it may
 * differ between nodes. All times and offsets are in seconds.
 *
 * @param offsets by the time from which each holds
 * @param yearly the changes in each year after the last of those times
 */
record SessionZone(NavigableMap<Long, Integer> offsets, List<YearlyChange> yearly) {

    static final SessionZone UTC = new SessionZone(new TreeMap<>(Map.of(Long.MIN_VALUE, 0)), List.of());

    private static final long DAY = 86_400;
    private static final int MAX_YEARLY_CHANGES = 8;
    private static final Pattern ITEM = Pattern.compile(
            "(?:(?<from>-?\\d{1,12})=|(?<month>\\d\\d?)\\.(?<day>\\d\\d?)\\.(?<weekday>[1-7])\\.(?<second>-?\\d{1,6})=)?"
                    + "(?<offset>-?\\d{1,5})");

    /** A change so many seconds after midnight in UTC, on the first such weekday from a day of the year on. */
    record YearlyChange(int month, int day, DayOfWeek weekday, int second, int offset) {
        long in(int year) {
            return LocalDate.of(year, month, day)
                                    .with(TemporalAdjusters.nextOrSame(weekday))
                                    .toEpochDay()
                            * DAY
                    + second;
        }
    }

    static SessionZone parse(String description) throws SQLException {
        NavigableMap<Long, Integer> offsets = new TreeMap<>();
        List<YearlyChange> yearly = new ArrayList<>();
        try {
            for (String text : description.split(" ", -1)) {
                Matcher item = ITEM.matcher(text);
                if (!item.matches() || yearly.size() == MAX_YEARLY_CHANGES) {
                    throw invalid(text);
                }
                int offset = ZoneOffset.ofTotalSeconds(number(item, "offset")).getTotalSeconds();
                if (item.group("month") != null) {
                    YearlyChange change = new YearlyChange(
                            number(item, "month"),
                            number(item, "day"),
                            DayOfWeek.of(number(item, "weekday")),
                            number(item, "second"),
                            offset);
                    change.in(1); // fails unless every year has that day
                    yearly.add(change);
                } else {
                    offsets.put(
                            item.group("from") == null ? Long.MIN_VALUE : Long.parseLong(item.group("from")), offset);
                }
            }
        } catch (DateTimeException e) {
            throw invalid(description);
        }
        return new SessionZone(offsets, yearly);
    }

    private static int number(Matcher item, String group) {
        return Integer.parseInt(item.group(group));
    }

    private static SQLException invalid(String text) {
        return DB.newSQLException(
                SqlErrors.ERROR, "the statement's zone comment is not valid at '" + text + "'. Correct or remove it");
    }

    boolean isFixed() {
        return yearly.isEmpty() && offsets.size() == 1 && offsets.containsKey(Long.MIN_VALUE);
    }

    int offsetAt(long time) throws SQLException {
        Map.Entry<Long, Integer> listed = offsets.floorEntry(time);
        if (listed == null) {
            throw DB.newSQLException(
                    SqlErrors.ERROR,
                    "a view that a trigger reads needs the session's time zone for a time long ago. Write AT TIME ZONE"
                            + " with a zone's name in the view");
        }
        long since = listed.getKey();
        int offset = listed.getValue();
        if (since == offsets.lastKey()) {
            int year = LocalDate.ofEpochDay(Math.floorDiv(time, DAY)).getYear();
            for (YearlyChange change : yearly) {
                long ofYear = change.in(year);
                long latest = ofYear <= time ? ofYear : change.in(year - 1);
                if (latest > since) {
                    since = latest;
                    offset = change.offset;
                }
            }
        }
        return offset;
    }

    /** As in PostgreSQL, a local time that is skipped has the offset before the change, and a repeated one that after it. */
    int offsetOfLocal(long localTime) throws SQLException {
        int after = offsetAt(localTime + DAY);
        return offsetAt(localTime - after) == after ? after : offsetAt(localTime - DAY);
    }
}
