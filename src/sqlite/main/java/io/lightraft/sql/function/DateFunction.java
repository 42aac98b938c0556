package io.lightraft.sql.function;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One of SQLite's date functions. Common calls are computed in Java, with exactly SQLite's results. The others go to
 * SQLite on a second connection, which takes three times as long.
 */
final class DateFunction extends OverridingFunction {

    enum Kind {
        DATE,
        TIME,
        DATETIME,
        JULIANDAY,
        UNIXEPOCH,
        STRFTIME;

        String sqlName() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns the index of the time argument. The arguments after it are modifiers. */
        int timeAt() {
            return this == STRFTIME ? 1 : 0;
        }
    }

    private static final byte[] NOW = {'n', 'o', 'w'};

    private static final int MAX_MODIFIERS = 8;

    /** The start of 1970, in milliseconds since Julian day 0. */
    private static final long JULIAN_EPOCH = 210_866_760_000_000L;

    private static final double JULIAN_END = 464_269_060_800_000.0;

    private final Kind kind;
    private final int timeAt;
    private final @Nullable CommonModifier[] known = new CommonModifier[MAX_MODIFIERS];
    private final TimeText text = new TimeText();
    private long lastDay = Long.MIN_VALUE;
    private String lastDate = "";

    private final LongSupplier now;

    /**
     * Creates a date function.
     *
     * @param now the current time in milliseconds since 1970
     * @param uncommon computes the calls that this class doesn't handle
     */
    DateFunction(Kind kind, LongSupplier now, Body uncommon) {
        super(kind.sqlName(), uncommon);
        this.kind = kind;
        this.now = now;
        timeAt = kind.timeAt();
    }

    @Override
    boolean tryFastPath() throws SQLException {
        int modifiers = args() - timeAt - 1;
        if (modifiers == -1) {
            return answer(now.getAsLong());
        }
        if (modifiers < -1 || modifiers > MAX_MODIFIERS) {
            return false;
        }
        if (modifiers == 2 && isZone(0) && isZone(1)) {
            return false; // they may ask for the session's zone
        }
        boolean ofSeconds = modifiers > 0 && modifier(0).kind() == CommonModifier.Kind.OF_SECONDS;
        long time = ofSeconds ? ofSeconds() : ofText();
        if (time == CommonTime.UNKNOWN && value_type(timeAt) == NULL) {
            result();
            return true;
        }
        int next = ofSeconds ? 1 : 0;
        while (next < modifiers && CommonTime.isCommon(time)) {
            time = modifier(next++).apply(time);
        }
        return CommonTime.isCommon(time) && answer(time);
    }

    private boolean isZone(int index) throws SQLException {
        return modifier(index).kind() == CommonModifier.Kind.NONE;
    }

    private CommonModifier modifier(int index) throws SQLException {
        byte[] given = value_blob(timeAt + 1 + index);
        CommonModifier modifier = known[index];
        if (modifier == null || !modifier.is(given)) {
            modifier = CommonModifier.parse(given == null ? new byte[0] : given);
            known[index] = modifier;
        }
        return modifier;
    }

    private long ofText() throws SQLException {
        byte[] given = value_blob(timeAt); // also for a blob, which SQLite reads as text here
        if (given == null) {
            return CommonTime.UNKNOWN;
        }
        return Arrays.equals(given, NOW) ? now.getAsLong() : CommonTime.parse(given);
    }

    private long ofSeconds() throws SQLException {
        return switch (value_type(timeAt)) {
            case INTEGER -> CommonTime.ofSeconds(value_long(timeAt));
            case REAL -> ofRealSeconds(value_double(timeAt));
            default -> CommonTime.UNKNOWN;
        };
    }

    /** Converts fractional seconds to milliseconds, rounding as SQLite does. */
    private static long ofRealSeconds(double seconds) {
        double millis = seconds * 1000.0 + JULIAN_EPOCH;
        return millis >= 0 && millis < JULIAN_END ? (long) (millis + 0.5) - JULIAN_EPOCH : CommonTime.UNKNOWN;
    }

    private boolean answer(long time) throws SQLException {
        switch (kind) {
            case UNIXEPOCH -> {
                result(Math.floorDiv(time, 1000L));
                return true;
            }
            case JULIANDAY -> {
                result((time + JULIAN_EPOCH) / (double) CommonTime.DAY);
                return true;
            }
            case DATE -> {
                result(date(Math.floorDiv(time, CommonTime.DAY)));
                return true;
            }
            default -> text.begin(time);
        }
        switch (kind) {
            case TIME -> text.putTimeOfDay();
            case DATETIME -> text.putDateAndTime();
            default -> {
                byte[] format = value_blob(0);
                if (format == null || !text.put(format)) {
                    return false;
                }
            }
        }
        result(text.toString());
        return true;
    }

    /** Formats a day. Caches the last result, because consecutive rows often have the same date. */
    private String date(long day) {
        if (day != lastDay) {
            text.begin(day * CommonTime.DAY);
            text.putDate();
            lastDay = day;
            lastDate = text.toString();
        }
        return lastDate;
    }
}
