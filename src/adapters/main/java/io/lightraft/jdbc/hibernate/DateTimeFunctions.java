package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.hibernate.DateTimeSql.Kind;
import io.lightraft.jdbc.hibernate.DateTimeSql.Operand;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.metamodel.model.domain.internal.ArrayTupleType;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.Format;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.JdbcLiteral;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.jspecify.annotations.Nullable;

/** Chooses the SQL for a call of a date function, by the types of its arguments and by how their values are stored. */
final class DateTimeFunctions {

    private final ConnectionTraits traits;
    private final @Nullable TimeZone jdbcZone;
    private final JdbcMapping localDateTime;
    private final @Nullable JdbcMapping clockType;

    /** Whether the driver knows what the columns hold, so that timestamps get {@link PostgresDateTimeSql}. */
    private final boolean isDeclared;

    /**
     * @param jdbcZone the value of {@code hibernate.jdbc.time_zone}
     * @param clockType the type like which the current time is written; null for the type of the function that asks for it
     */
    DateTimeFunctions(
            ConnectionTraits traits,
            @Nullable TimeZone jdbcZone,
            JdbcMapping localDateTime,
            @Nullable JdbcMapping clockType,
            boolean isDeclared) {
        this.isDeclared = isDeclared;
        this.traits = traits;
        this.jdbcZone = jdbcZone;
        this.localDateTime = localDateTime;
        this.clockType = clockType;
    }

    /** Returns the functions for values that are compared or combined, and so must be in one zone. */
    DateTimeFunctions among(List<? extends SqlAstNode> values) {
        List<SqlAstNode> sources = TimestampSources.of(values);
        if (!sources.isEmpty()) {
            boolean hasColumn = sources.stream().anyMatch(EarlierTimes::isColumn);
            return new DateTimeFunctions(
                    traits,
                    jdbcZone,
                    localDateTime,
                    mapping(sources.get(0)),
                    hasColumn ? sources.stream().noneMatch(traits.earlierTimes()::include) : isDeclared);
        }
        List<? extends SqlAstNode> clocks = TimestampSources.dates(values);
        return clockType != null || clocks.isEmpty() ? this : withClockType(mapping(clocks.get(0)));
    }

    /** Returns the functions for the arguments of a call. The hour or day of the current time is the JVM's. */
    DateTimeFunctions within(FunctionExpression call) {
        List<? extends SqlAstNode> arguments = call.getArguments();
        boolean readsFields = switch (call.getFunctionName()) {
            case "extract" -> !unit(arguments.get(0)).equals("EPOCH");
            case "format" -> true;
            default -> false;
        };
        DateTimeFunctions outer = readsFields && clockType == null ? withClockType(localDateTime) : this;
        return outer.among(TimestampSources.dates(arguments));
    }

    private DateTimeFunctions withClockType(@Nullable JdbcMapping type) {
        return new DateTimeFunctions(traits, jdbcZone, localDateTime, type, isDeclared);
    }

    boolean isDeclared() {
        return isDeclared;
    }

    private boolean isDeclaredTimestamp(SqlAstNode value) {
        return isDeclared && kind(value) == Kind.TIMESTAMP;
    }

    /** Returns the type that decides the zone and the format of a value. */
    private @Nullable JdbcMapping storedType(SqlAstNode value) {
        boolean isClock = kind(value) == Kind.TIMESTAMP
                && TimestampSources.of(List.of(value)).isEmpty();
        return isClock && clockType != null ? clockType : mapping(value);
    }

    /** Returns a pattern with {@code ?1} for the first argument, or null if the call is not one of a date function. */
    @Nullable
    String pattern(FunctionExpression call) {
        List<? extends SqlAstNode> arguments = call.getArguments();
        return switch (call.getFunctionName()) {
            case "extract" -> extract(arguments);
            case "timestampdiff" -> difference(arguments);
            case "timestampadd" -> add(arguments);
            case "trunc" -> truncate(arguments);
            case "format" -> format(arguments);
            case "cast" -> cast(arguments);
            default -> null;
        };
    }

    /** For {@code extract(unit from value)}. */
    private String extract(List<? extends SqlAstNode> arguments) {
        String unit = unit(arguments.get(0));
        return unit.equals("EPOCH") && isDeclaredTimestamp(arguments.get(1))
                ? PostgresDateTimeSql.epoch("?2")
                : DateTimeSql.extract(unit, operand(arguments, 1));
    }

    /** For {@code timestampdiff(unit, from, to)}. */
    private String difference(List<? extends SqlAstNode> arguments) {
        String unit = unit(arguments.get(0));
        return PostgresDateTimeSql.elapsed(unit, "?2", "?3")
                .filter(sql -> isDeclaredTimestamp(arguments.get(1)) || isDeclaredTimestamp(arguments.get(2)))
                .orElseGet(() -> DateTimeSql.difference(unit, operand(arguments, 1), operand(arguments, 2)));
    }

    /** For {@code timestampadd(unit, amount, value)}. */
    private String add(List<? extends SqlAstNode> arguments) {
        JdbcMapping amount = mapping(arguments.get(1));
        boolean whole = amount != null && amount.getJdbcType().isInteger();
        // Hibernate calls a Duration attribute seconds here, although it stores nanoseconds.
        boolean nanos = amount != null && amount.getJdbcJavaType().getJavaTypeClass() == Duration.class;
        String given = unit(arguments.get(0));
        String unit = nanos && given.equals("SECOND") ? "NANOSECOND" : given;
        if (isDeclaredTimestamp(arguments.get(2))) {
            return PostgresDateTimeSql.add(unit, "?2", "?3");
        }
        return stored(DateTimeSql.add(unit, "?2", whole, operand(arguments, 2)), arguments.get(2));
    }

    /** For {@code trunc(value, unit)}. The function of that name for numbers gets null. */
    private @Nullable String truncate(List<? extends SqlAstNode> arguments) {
        if (arguments.size() != 2 || kind(arguments.get(0)) == null) {
            return null;
        } else if (isDeclaredTimestamp(arguments.get(0))) {
            return PostgresDateTimeSql.truncate(unit(arguments.get(1)), "?1");
        }
        return stored(DateTimeSql.truncate(unit(arguments.get(1)), operand(arguments, 0)), arguments.get(0));
    }

    /** For {@code format(value as pattern)}. */
    private @Nullable String format(List<? extends SqlAstNode> arguments) {
        if (arguments.size() == 2 && arguments.get(1) instanceof Format format) {
            return DateTimeSql.format(operand(arguments, 0), format.getFormat());
        }
        return null;
    }

    /** For {@code cast(value as type)}. A type other than a date or time gets null. */
    private @Nullable String cast(List<? extends SqlAstNode> arguments) {
        Kind to = kind(arguments.get(1));
        if (to == null) {
            return null;
        } else if (isDeclaredTimestamp(arguments.get(0)) || isDeclaredTimestamp(arguments.get(1))) {
            return PostgresDateTimeSql.cast("?1", to, mapping(arguments.get(1)));
        }
        String text = kind(arguments.get(0)) == null ? to.of("?1") : DateTimeSql.cast(operand(arguments, 0), to);
        return stored(text, arguments.get(1));
    }

    /** Whether a call asks for the current date or time. */
    static boolean isNow(FunctionExpression call) {
        return switch (call.getFunctionName()) {
            case "current_date", "current_time", "current_timestamp", "instant", "offset_datetime" -> true;
            case "local_date", "local_time", "local_datetime" -> true;
            default -> false;
        };
    }

    /** Returns the SQL for the current date or time. Its parameter takes {@link #offset}. */
    String now(FunctionExpression call) {
        Kind kind = kind(call);
        return stored((kind == null ? Kind.TIMESTAMP : kind).of("'now',?"), call);
    }

    /** Returns the SQL for the current date or time as a column stores it, for statements that can take no parameter. */
    String nowLike(Expression column, Kind kind) {
        return stored(kind.of("'now'," + DateTimeSql.offset(zone(mapping(column)), Instant.now())), column);
    }

    /** Returns the modifier that turns the cluster's clock, which is UTC, into the zone in which a type is stored. */
    String offset(FunctionExpression call) {
        return DateTimeSql.offsetAt(zone(storedType(call)), Instant.now());
    }

    private ZoneId zone(@Nullable JdbcMapping type) {
        if (type == null || isMillis(type)) {
            return ZoneOffset.UTC;
        }
        int code = type.getJdbcType().getDefaultSqlTypeCode();
        if (DateTimeTypes.isLocal(type) || code == SqlTypes.DATE) {
            return ZoneId.systemDefault();
        } else if (code == SqlTypes.TIMESTAMP_UTC || code == SqlTypes.TIME_UTC) {
            return ZoneOffset.UTC;
        } else if (jdbcZone != null) {
            return jdbcZone.toZoneId();
        }
        return code == SqlTypes.TIME ? ZoneId.systemDefault() : traits.zone();
    }

    /** Whether a date must get a time of day before it is compared with another value, as both are texts. */
    boolean needsTimeOfDay(Expression value, Expression other) {
        return kind(value) == Kind.DATE && kind(other) == Kind.TIMESTAMP && !traits.millis() && !isDeclared;
    }

    /**
     * Converts a literal to the type of the timestamp that it is compared with, which may be stored in another zone.
     * Returns null for other values.
     */
    @Nullable
    Literal literalLike(Expression value, Expression other) {
        JdbcMapping type = mapping(other);
        if (!(value instanceof Literal literal) || other instanceof Literal || type == null || isDeclared) {
            return null;
        }
        Object given = literal.getLiteralValue();
        Timestamp moment = asTimestamp(given);
        if (moment == null || type.getJdbcJavaType().isInstance(given)) {
            return null;
        } else if (kind(other) == Kind.TIMESTAMP) {
            return literalOf(moment, type);
        }
        return needsTimeOfDay(other, value) ? literalOf(moment, localDateTime) : null;
    }

    private static Literal literalOf(Timestamp moment, JdbcMapping type) {
        return new JdbcLiteral<>(type.getJdbcJavaType().wrap(moment, null), type);
    }

    private static @Nullable Timestamp asTimestamp(@Nullable Object value) {
        if (value instanceof LocalDateTime local) {
            return Timestamp.valueOf(local);
        } else if (value instanceof LocalDate date) {
            return Timestamp.valueOf(date.atStartOfDay());
        } else if (value instanceof Timestamp same) {
            return same;
        }
        return value instanceof Date date ? new Timestamp(date.getTime()) : null;
    }

    /** Returns an argument's placeholder, converted to text if the value is stored as milliseconds. */
    private Operand operand(List<? extends SqlAstNode> arguments, int index) {
        SqlAstNode argument = arguments.get(index);
        Kind known = kind(argument);
        Kind kind = known == null ? Kind.TIMESTAMP : known;
        String sql = "?" + (index + 1);
        if (isDeclaredTimestamp(argument)) {
            return PostgresDateTimeSql.shown(sql);
        }
        return new Operand(isMillis(storedType(argument)) ? kind.of(sql + "/1000.0,'unixepoch'") : sql, kind);
    }

    /** Converts SQL that gives a text to the form in which another value is stored. */
    private String stored(String text, SqlAstNode like) {
        return isMillis(storedType(like)) ? "cast(round(unixepoch(" + text + ",'subsec')*1000) as integer)" : text;
    }

    private boolean isMillis(@Nullable JdbcMapping type) {
        return traits.millis() && type != null && !DateTimeTypes.isLocal(type);
    }

    static @Nullable Kind kind(SqlAstNode node) {
        JdbcMapping mapping = mapping(node);
        JdbcType type = mapping == null ? null : mapping.getJdbcType();
        return switch (type == null ? SqlTypes.NULL : type.getDdlTypeCode()) {
            case SqlTypes.DATE -> Kind.DATE;
            case SqlTypes.TIME, SqlTypes.TIME_UTC, SqlTypes.TIME_WITH_TIMEZONE -> Kind.TIME;
            case SqlTypes.TIMESTAMP, SqlTypes.TIMESTAMP_UTC, SqlTypes.TIMESTAMP_WITH_TIMEZONE -> Kind.TIMESTAMP;
            default -> null;
        };
    }

    static @Nullable JdbcMapping mapping(SqlAstNode node) {
        JdbcMappingContainer type = node instanceof Expression expression ? expression.getExpressionType() : null;
        if (type == null || type instanceof ArrayTupleType) { // which throws when asked for its values
            return null;
        }
        return type.getJdbcTypeCount() == 1 ? type.getSingleJdbcMapping() : null;
    }

    /** Uses reflection because the enum is in different packages in Hibernate 6 and 7. */
    private static String unit(SqlAstNode node) {
        try {
            return ((Enum<?>) node.getClass().getMethod("getUnit").invoke(node)).name();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Expected a unit such as day, but got " + node, e);
        }
    }
}
