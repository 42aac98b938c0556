package io.lightraft.jdbc.postgres;

import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the names of time zones as PostgreSQL does. Java would read the sign of "UTC+2" the other way round. */
final class ZoneNames {

    private static final String HOURS_AND_MINUTES = "([+-]?)(\\d{1,2})(?::([0-5]\\d))?";
    private static final Pattern POSIX = Pattern.compile("(?i)(?:UTC|GMT|<[^>]+>)?" + HOURS_AND_MINUTES);
    private static final Pattern INTERVAL = Pattern.compile(HOURS_AND_MINUTES);
    private static final Pattern HOURS = Pattern.compile("[+-]?\\d{1,2}(\\.\\d+)?");
    private static final int MAX_SECONDS = ZoneOffset.MAX.getTotalSeconds();

    private ZoneNames() {}

    /** Returns a zone of the IANA database, or an offset as POSIX writes it, with a plus for the west. */
    static Optional<ZoneId> find(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of)
                .or(() -> offset(POSIX.matcher(name), -1));
    }

    /** Reads the value of SET TIME ZONE, in which a number or an interval has a plus for the east. */
    static ZoneId ofSetting(Cursor value) throws SQLException {
        boolean isInterval = value.accept("INTERVAL");
        String name = value.until("HOUR").replaceAll("['\"\\s]", "");
        Optional<ZoneId> zone;
        if (isInterval) {
            zone = offset(INTERVAL.matcher(name), 1);
        } else if (HOURS.matcher(name).matches()) {
            zone = ofSeconds((int) (Double.parseDouble(name) * 3600));
        } else {
            zone = find(name);
        }
        return zone.orElseThrow(() ->
                new SQLException("Unknown time zone: " + name + ". Write a name such as 'Europe/Berlin'.", "22023"));
    }

    private static Optional<ZoneId> offset(Matcher parts, int east) {
        if (!parts.matches()) {
            return Optional.empty();
        }
        int minutes =
                Integer.parseInt(parts.group(2)) * 60 + (parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
        return ofSeconds(minutes * 60 * (parts.group(1).equals("-") ? -east : east));
    }

    private static Optional<ZoneId> ofSeconds(int seconds) {
        return Math.abs(seconds) > MAX_SECONDS ? Optional.empty() : Optional.of(ZoneOffset.ofTotalSeconds(seconds));
    }

    /** Returns a name that {@link #find} reads as the same zone. */
    static String shown(ZoneId zone) {
        if (find(zone.getId()).equals(Optional.of(zone)) || !(zone.normalized() instanceof ZoneOffset offset)) {
            return zone.getId();
        } else if (offset.equals(ZoneOffset.UTC)) {
            return "UTC";
        }
        String east = offset.getId().replaceFirst(":00$", "");
        return "<" + east + ">" + (east.startsWith("+") ? "-" : "+") + east.substring(1);
    }
}
