package io.lightraft.jdbc.postgres;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The offsets of a time zone, from this JVM's zone data. They are sent to the nodes, whose own data may differ.
 *
 * @param first the offset before the first change
 * @param isComplete false if the changes of long ago are left out
 * @param yearly the changes in each year after the last listed one, in their order
 */
record ZoneHistory(ZoneOffset first, boolean isComplete, List<ZoneOffsetTransition> changes, List<Yearly> yearly) {

    /** Any year that has no 29 February. */
    static final int COMMON_YEAR = 2001;

    /** Far more than the clocks of a client and a node differ. */
    private static final Duration RECENT = Duration.ofDays(366);

    /** Reading one takes longer than preparing a row of a batch, each of which may need it. */
    private static final Map<ZoneId, ZoneHistory> KNOWN = new ConcurrentHashMap<>();

    /** A change so many seconds after midnight in UTC, on the first such weekday from a day on. */
    record Yearly(MonthDay day, DayOfWeek weekday, long second, ZoneOffset before, ZoneOffset after) {

        private static Yearly of(ZoneOffsetTransitionRule rule) {
            int indicator = rule.getDayOfMonthIndicator();
            MonthDay day = MonthDay.of(
                    rule.getMonth(), indicator > 0 ? indicator : rule.getMonth().minLength() + indicator - 5);
            DayOfWeek weekday = Objects.requireNonNull(rule.getDayOfWeek(), "a yearly change of offset has no weekday");
            LocalDate date = day.atYear(COMMON_YEAR).with(TemporalAdjusters.nextOrSame(weekday));
            long second = rule.createTransition(COMMON_YEAR).toEpochSecond()
                    - date.atStartOfDay().toEpochSecond(ZoneOffset.UTC);
            return new Yearly(day, weekday, second, rule.getOffsetBefore(), rule.getOffsetAfter());
        }
    }

    static ZoneHistory of(ZoneId zone) {
        return KNOWN.computeIfAbsent(zone, ZoneHistory::read);
    }

    private static ZoneHistory read(ZoneId zone) {
        ZoneRules rules = zone.getRules();
        List<ZoneOffsetTransition> changes = rules.getTransitions();
        return new ZoneHistory(
                changes.isEmpty()
                        ? rules.getOffset(Instant.EPOCH)
                        : changes.get(0).getOffsetBefore(),
                /* isComplete= */ true,
                changes,
                rules.getTransitionRules().stream()
                        .map(Yearly::of)
                        .sorted(Comparator.comparing(Yearly::day))
                        .toList());
    }

    /** Returns the part that the current time and later ones need. It begins with the change before that. */
    ZoneHistory recent() {
        Instant since = Instant.now().minus(RECENT);
        int older = (int) changes.stream()
                .filter(change -> change.getInstant().isBefore(since))
                .count();
        return older == 0
                ? this
                : new ZoneHistory(
                        changes.get(older - 1).getOffsetAfter(),
                        /* isComplete= */ false,
                        changes.subList(older - 1, changes.size()),
                        yearly);
    }

    /** Returns the comment that tells a node the session's zone; see docs/driver-protocol.md. */
    String comment() {
        StringJoiner items = new StringJoiner(" ", ZoneComment.START, "*/");
        if (isComplete) {
            items.add(String.valueOf(first.getTotalSeconds()));
        }
        for (ZoneOffsetTransition change : changes) {
            items.add(change.toEpochSecond() + "=" + change.getOffsetAfter().getTotalSeconds());
        }
        for (Yearly change : yearly) {
            items.add(change.day.getMonthValue() + "." + change.day.getDayOfMonth() + "." + change.weekday.getValue()
                    + "." + change.second + "=" + change.after.getTotalSeconds());
        }
        return items.toString();
    }
}
