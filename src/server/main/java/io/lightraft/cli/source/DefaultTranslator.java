package io.lightraft.cli.source;

import io.lightraft.cli.source.ValueReader.InexactValue;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a column's default: a constant, the current time, or a random UUID. */
final class DefaultTranslator {

    /** What may follow a value: closing parentheses, and PostgreSQL's casts, such as {@code ::numeric(5,2)}. */
    private static final String CASTS = "(?:\\)|::[\\w .\"\\[\\]]+(?:\\([\\d,]+\\))?)*+";

    /** A string may have a prefix, such as DATE or X. */
    private static final String LITERAL =
            "(?:-?[\\d.]+(?:e[-+]?\\d+)?|0x\\w+|true|false|null|(?!'now')[\\w &]*'(?:[^']++|'')*+'|ARRAY ?\\[])";

    /** For example {@code ('a'::text)}, or {@code CAST(1 AS NUMERIC(5, 2))}. */
    private static final Pattern CONSTANT =
            Pattern.compile("(?i)\\(*" + LITERAL + CASTS + "|CAST\\(" + LITERAL + " AS [\\w ]+(?:\\([\\d, ]+\\))?\\)");

    /** For example {@code CURRENT_TIMESTAMP(3)}, or {@code timezone('utc'::text, now())}. */
    private static final Pattern NOW = Pattern.compile("(?i)\\(*(?:timezone\\('utc'::text, )?"
            + "(?:current_(?:timestamp|date|time)|local(?:timestamp|time)|now|curdate|curtime|utc_timestamp"
            + "|(?:transaction|statement|clock)_timestamp)(?:\\(\\d?\\))?(?: AT TIME ZONE 'utc'::text)?" + CASTS);

    /** The part of a match of {@link #NOW} that drops the time of day. */
    private static final Pattern DATE_ONLY = Pattern.compile("(?i)current_date|curdate|::date\\b");

    private static final Pattern RANDOM_UUID =
            Pattern.compile("(?i)\\(*(?:\\w+\\.)?(?:gen_random_uuid|uuid_generate_v4|random_uuid|uuid)\\(\\)" + CASTS);

    /** SQLite has no literal for infinity, but reads a number this large as it. */
    private static final String INFINITY = "9e999";

    private final Connection source;
    private final ValueReader values;
    private final boolean isUtc;

    DefaultTranslator(Connection source, ZoneId zone) {
        this.source = source;
        values = new ValueReader(zone);
        isUtc = zone.normalized().equals(ZoneOffset.UTC);
    }

    /** Returns what follows DEFAULT in SQLite, if SQLite has an equivalent. */
    Optional<String> translate(String expression, ColumnType type) throws SQLException {
        if (CONSTANT.matcher(expression).matches()) {
            return evaluate(expression, type);
        } else if (NOW.matcher(expression).matches() && isUtc) {
            return switch (type.kind()) {
                case DATE -> Optional.of("CURRENT_DATE");
                case TIME -> Optional.of("(strftime('%H:%M:%f', 'now'))");
                case DATE_TIME, INSTANT -> Optional.of(currentTimestamp(expression));
                default -> Optional.empty();
            };
        }
        boolean holdsUuids = type.kind() == ValueKind.UUID || type.kind() == ValueKind.TEXT;
        return holdsUuids && RANDOM_UUID.matcher(expression).matches() ? Optional.of("(uuid4())") : Optional.empty();
    }

    private static String currentTimestamp(String expression) {
        String time = DATE_ONLY.matcher(expression).find() ? "00:00:00.000" : "%H:%M:%f";
        return "(strftime('%Y-%m-%d " + time + "', 'now'))";
    }

    /** Lets the source read its own literal, which then takes the same path as the column's values. */
    private Optional<String> evaluate(String constant, ColumnType type) throws SQLException {
        try (Statement select = source.createStatement();
                ResultSet row = select.executeQuery("SELECT " + type.select(constant))) {
            row.next();
            return Optional.of(literal(values.read(row, 1, type)));
        } catch (InexactValue e) {
            return Optional.empty();
        }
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
