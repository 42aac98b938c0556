package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.ZoneHistory.Yearly;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Looks up a zone's offset at a time, in SQLite's own SQL: it runs on any release, and calls no Java for each row. Times
 * under the zone's present rules take a few comparisons of texts, and only those in the week of a change need a date
 * function. Earlier ones are looked up by their year.
 *
 * @param result gives the SQL for an offset that is found
 */
record OffsetSql(ZoneHistory zone, Reading reading, Function<ZoneOffset, String> result) {

    /** What the text of a time means. */
    enum Reading {
        UTC,
        /** Like that, but the old offset holds until the local times that a change repeats are over. */
        UTC_BEHIND_REPETITION,
        /** Like that, but gives the earliest local time that {@link #LOCAL} reads as this instant or a later one. */
        UTC_AT_EARLIEST,
        /** As PostgreSQL reads a local time: a skipped one has the offset before the change, and a repeated one that after. */
        LOCAL,
        /** As the driver stores an instant: a repeated local time has the offset before the change. */
        STORED;

        /** Returns how far a change's first text with the new offset is ahead of its time in UTC. */
        int seconds(ZoneOffset before, ZoneOffset after) {
            return switch (this) {
                case UTC -> 0;
                case UTC_BEHIND_REPETITION -> Math.max(0, before.getTotalSeconds() - after.getTotalSeconds());
                case UTC_AT_EARLIEST -> after.getTotalSeconds() - before.getTotalSeconds();
                case LOCAL -> after.getTotalSeconds();
                case STORED -> Math.max(before.getTotalSeconds(), after.getTotalSeconds());
            };
        }
    }

    private static final DateTimeFormatter TO_SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final DateTimeFormatter IN_YEAR = DateTimeFormatter.ofPattern("MM-dd");
    private static final int DAYS_OF_WEEK = 7;

    /** A change, by the first text that has its offset. */
    private record Step(LocalDateTime from, ZoneOffset offset) {}

    /** @param time is repeated about fifteen times */
    String at(String time) {
        List<Step> steps = zone.changes().stream().map(this::step).toList();
        if (steps.isEmpty()) {
            return result.apply(zone.first());
        }
        Step last = steps.get(steps.size() - 1);
        String present = zone.yearly().isEmpty() ? result.apply(last.offset) : byYearlyChanges(time);
        if (!zone.isComplete() && steps.size() == 1) {
            return present;
        }
        StringBuilder cases = new StringBuilder("CASE").append(from(last, time, present));
        if (steps.size() > 2) {
            cases.append(from(steps.get(1), time, byTables(steps.subList(0, steps.size() - 1), time)));
        }
        if (steps.size() > 1) { // the end of local mean time is often decades earlier
            cases.append(from(steps.get(0), time, result.apply(steps.get(0).offset)));
        }
        return cases + " ELSE " + result.apply(zone.first()) + " END";
    }

    private Step step(ZoneOffsetTransition change) {
        long seconds = change.toEpochSecond() + reading.seconds(change.getOffsetBefore(), change.getOffsetAfter());
        return new Step(LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC), change.getOffsetAfter());
    }

    private static String from(Step step, String time, String offset) {
        return " WHEN " + time + " >= '" + withoutZeros(TO_SECONDS.format(step.from)) + "' THEN " + offset;
    }

    private static String withoutZeros(String time) {
        return time.replaceFirst("( 00)?(:00)*$", "");
    }

    /**
     * Looks the offset up in texts that have a field for each year, since SQLite needs quadratic time to prepare a branch
     * for each change. One text has the years' first changes, one their second, and so on. A last one has a letter for
     * the offset, by the year and the number of its changes that are still to come.
     *
     * @param steps of which the first gives only the offset before the others
     */
    private String byTables(List<Step> steps, String time) {
        NavigableMap<Integer, List<Step>> byYear = steps.stream()
                .skip(1)
                .collect(Collectors.groupingBy(step -> step.from.getYear(), TreeMap::new, Collectors.toList()));
        int most = byYear.values().stream().mapToInt(List::size).max().orElseThrow();
        List<ZoneOffset> offsets = steps.stream().map(Step::offset).distinct().toList();
        StringBuilder letters = new StringBuilder();
        ZoneOffset standing = steps.get(0).offset;
        for (int year = byYear.firstKey(); year <= byYear.lastKey(); year++) {
            List<Step> own = byYear.getOrDefault(year, List.of());
            for (int coming = 0; coming <= most; coming++) {
                ZoneOffset offset = coming < own.size() ? own.get(own.size() - 1 - coming).offset : standing;
                letters.append(letter(offsets.indexOf(offset)));
            }
            standing = own.isEmpty() ? standing : own.get(own.size() - 1).offset;
        }
        StringBuilder position = new StringBuilder(fieldOfYear(time, byYear.firstKey(), most + 1));
        for (int number = 0; number < most; number++) {
            position.append(" + ").append(isComing(number, byYear, time));
        }
        StringBuilder cases = new StringBuilder("CASE substr('" + letters + "', " + position + ", 1)");
        for (ZoneOffset offset : offsets) {
            if (!offset.equals(standing)) {
                cases.append(" WHEN '" + letter(offsets.indexOf(offset)) + "' THEN " + result.apply(offset));
            }
        }
        return offsets.size() == 1 ? result.apply(standing) : cases + " ELSE " + result.apply(standing) + " END";
    }

    private static char letter(int index) {
        return (char) ('a' + index);
    }

    private static String fieldOfYear(String time, int firstYear, int width) {
        return "max(substr(" + time + ", 1, 4) - " + firstYear + ", 0) * " + width + " + 1";
    }

    /** Returns whether a time is before the change of its year that has this number. A blank field is before any time. */
    private static String isComing(int number, NavigableMap<Integer, List<Step>> byYear, String time) {
        NavigableMap<Integer, String> fields = new TreeMap<>();
        byYear.forEach((year, steps) -> {
            if (number < steps.size()) {
                fields.put(
                        year,
                        withoutZeros(TO_SECONDS.format(steps.get(number).from)).substring("YYYY-".length()));
            }
        });
        int width = fields.values().stream().mapToInt(String::length).max().orElseThrow();
        StringBuilder text = new StringBuilder();
        for (int year = fields.firstKey() - 1; year <= fields.lastKey(); year++) {
            text.append(("%-" + width + "s").formatted(fields.getOrDefault(year, "")));
        }
        return "(substr(%s, 6) < substr('%s', %s, %s))"
                .formatted(time, text, fieldOfYear(time, fields.firstKey() - 1, width), width);
    }

    private String byYearlyChanges(String time) {
        StringBuilder cases = new StringBuilder("CASE");
        for (Yearly change : zone.yearly()) {
            long seconds = change.second() + reading.seconds(change.before(), change.after());
            LocalDate earliest = change.day()
                    .atYear(ZoneHistory.COMMON_YEAR)
                    .atStartOfDay()
                    .plusSeconds(seconds)
                    .toLocalDate();
            String exact = "datetime(substr(" + time + ", 1, 5) || '" + IN_YEAR.format(change.day()) + "', 'weekday "
                    + change.weekday().getValue() % DAYS_OF_WEEK + "', '" + seconds + " seconds')";
            cases.append(" WHEN substr(%1$s, 6) < '%2$s' AND (substr(%1$s, 6) < '%3$s' OR %1$s < %4$s) THEN %5$s"
                    .formatted(
                            time,
                            IN_YEAR.format(earliest.plusDays(DAYS_OF_WEEK)),
                            IN_YEAR.format(earliest),
                            exact,
                            result.apply(change.before())));
        }
        return cases + " ELSE " + result.apply(zone.yearly().get(0).before()) + " END";
    }
}
