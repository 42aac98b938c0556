package io.lightraft.load.source;

import io.lightraft.load.source.ValueReader.InexactValue;
import io.lightraft.sql.text.Token;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a column's default: a constant, the current time, or a random UUID. */
final class DefaultTranslator {

    /** What may follow a value: closing parentheses, and PostgreSQL's casts, such as {@code ::numeric(5,2)}. */
    private static final String CASTS = "(?:\\)|::[\\w .\"\\[\\]]+(?:\\([\\d,]+\\))?)*+";

    /** A string may have a prefix, such as DATE or X. */
    private static final String LITERAL =
            "(?:-?[\\d.]+(?:e[-+]?\\d+)?|0x\\w+|true|false|null|(?!'now')[\\w &]*'(?:[^']++|'')*+'|ARRAY ?\\[]"
                    + "|jsonb?_(?:build_)?(?:array|object)\\(\\))";

    /** For example {@code ('a'::text)}, or {@code CAST(1 AS NUMERIC(5, 2))}. */
    private static final Pattern CONSTANT =
            Pattern.compile("(?i)\\(*" + LITERAL + CASTS + "|CAST\\(" + LITERAL + " AS [\\w ]+(?:\\([\\d, ]+\\))?\\)");

    /** For example {@code CURRENT_TIMESTAMP(3)}, or {@code timezone('utc'::text, now())}. */
    private static final Pattern NOW = Pattern.compile("(?i)\\(*(?:timezone\\('utc'::text, )?"
            + "(?:current_(?:timestamp|date|time)|local(?:timestamp|time)|now|'now'::text(?=\\)::)|curdate|curtime|utc_timestamp"
            + "|(?:transaction|statement|clock)_timestamp)(?:\\(\\d?\\))?(?: AT TIME ZONE 'utc'::text)?" + CASTS);

    /** The part of a match of {@link #NOW} that drops the time of day. */
    private static final Pattern DATE_ONLY = Pattern.compile("(?i)current_date|curdate|::date\\b");

    /** The part of a match of {@link #NOW} that ignores the session's zone. */
    private static final Pattern IN_UTC = Pattern.compile("(?i)utc");

    private static final Pattern RANDOM_UUID = Pattern.compile(
            "(?i)\\(*(?:\\w+\\.)?(?:gen_random_uuid|uuid_generate_v4|random_uuid|uuid|uuid_?v[47])\\(\\)" + CASTS);

    /** SQLite has no literal for infinity, but reads a number this large as it. */
    private static final String INFINITY = "9e999";

    private final Connection source;
    private final ValueReader values;
    private final ZoneId zone;

    DefaultTranslator(Connection source, ZoneId zone) {
        this.source = source;
        values = new ValueReader(zone);
        this.zone = zone.normalized();
    }

    /** Returns what follows DEFAULT in SQLite, if SQLite has an equivalent. */
    Optional<String> translate(String expression, ColumnType type) throws SQLException {
        if (CONSTANT.matcher(expression).matches()) {
            return expression.contains(Dialect.LOST_CHARACTER) ? Optional.empty() : evaluate(expression, type);
        } else if (isCurrentTime(expression)) {
            return currentTime(expression, type);
        }
        boolean holdsUuids = type.kind() == ValueKind.UUID || type.kind() == ValueKind.TEXT;
        if (holdsUuids && RANDOM_UUID.matcher(expression).matches()) {
            return Optional.of(expression.contains("v7(") ? "(uuid7())" : "(uuid4())");
        }
        return Optional.empty();
    }

    static boolean isCurrentTime(String expression) {
        return NOW.matcher(expression).matches();
    }

    /** Whether a current time is a local one. MySQL's DATETIME may also hold instants, so its default stays one. */
    static boolean followsSession(String expression, ColumnType type) {
        boolean isWallTime = type.kind() == ValueKind.DATE_TIME && type.limit().isPresent();
        return (isWallTime || type.kind() == ValueKind.DATE || type.kind() == ValueKind.TIME)
                && !IN_UTC.matcher(expression).find();
    }

    /** An instant's default can follow only a zone without summer time. Other times are those of the session. */
    private Optional<String> currentTime(String expression, ColumnType type) {
        ZoneId wanted = IN_UTC.matcher(expression).find() ? ZoneOffset.UTC : zone;
        boolean isLocal = followsSession(expression, type);
        boolean isUtc = !isLocal && wanted.equals(ZoneOffset.UTC);
        String now;
        if (isLocal) {
            now = "'now', 'utc', 'localtime'";
        } else if (wanted instanceof ZoneOffset offset) {
            now = isUtc ? "'now'" : "'now', '" + offset.getTotalSeconds() + " seconds'";
        } else {
            return Optional.empty();
        }
        boolean hasWholeSeconds = type.declaration().scale().equals(OptionalInt.of(0)) || expression.contains("(0)");
        String time = hasWholeSeconds ? "%H:%M:%S.000" : "%H:%M:%f";
        String dateAndTime = "%Y-%m-%d " + (DATE_ONLY.matcher(expression).find() ? "00:00:00.000" : time);
        return switch (type.kind()) {
            case DATE -> Optional.of(isUtc ? "CURRENT_DATE" : "(date(" + now + "))");
            case TIME -> Optional.of("(strftime('" + time + "', " + now + "))");
            case DATE_TIME, INSTANT -> Optional.of("(strftime('" + dateAndTime + "', " + now + "))");
            default -> Optional.empty();
        };
    }

    /** Lets the source read its own literal, which then takes the same path as the column's values. */
    private Optional<String> evaluate(String constant, ColumnType type) throws SQLException {
        try (Statement select = source.createStatement();
                ResultSet row = select.executeQuery("SELECT " + type.select(constant))) {
            row.next();
            Object value = values.read(row, 1, type);
            return Optional.of(literal(value instanceof Double number ? rounded(number, type) : value));
        } catch (InexactValue e) {
            return Optional.empty();
        }
    }

    /** The source rounds a default like any value that it stores. */
    private static Number rounded(Double number, ColumnType type) {
        OptionalInt scale = type.kind() == ValueKind.INTEGER
                ? OptionalInt.of(0)
                : type.declaration().scale();
        return scale.isPresent() ? BigDecimal.valueOf(number).setScale(scale.getAsInt(), RoundingMode.HALF_UP) : number;
    }

    private static String literal(@Nullable Object value) {
        if (value instanceof String text) {
            return Token.literal(text);
        } else if (value instanceof byte[] bytes) {
            return "X'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value == null ? "NULL" : value.toString().replace("Infinity", INFINITY);
    }
}
