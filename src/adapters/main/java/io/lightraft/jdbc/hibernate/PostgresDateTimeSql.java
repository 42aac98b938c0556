package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.hibernate.DateTimeSql.Kind;
import io.lightraft.jdbc.hibernate.DateTimeSql.Operand;
import java.util.Locale;
import java.util.Optional;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/**
 * HQL's functions of timestamps in PostgreSQL's SQL. The driver translates that by what each column holds, and by the
 * session's zone, neither of which the dialect knows.
 */
final class PostgresDateTimeSql {

    private PostgresDateTimeSql() {}

    /** Gives {@code date_trunc} the type of its argument, as PostgreSQL's dialect does. */
    static void register(FunctionContributions functions) {
        functions
                .getFunctionRegistry()
                .namedDescriptorBuilder("date_trunc")
                .setArgumentCountBetween(2, 3)
                .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.useArgType(2))
                .register();
    }

    static String now(String function) {
        return switch (function) {
            case "current_date", "local_date" -> "current_date";
            case "current_time", "local_time" -> "localtime";
            case "local_datetime" -> "localtimestamp";
            default -> "current_timestamp";
        };
    }

    /** Returns a timestamp as the session's clock shows it, so that {@link DateTimeSql} can read its fields. */
    static Operand shown(String timestamp) {
        return new Operand("cast(" + timestamp + " as timestamp)", Kind.TIMESTAMP);
    }

    static String epoch(String timestamp) {
        return "cast(floor(extract(epoch from " + timestamp + ")) as bigint)";
    }

    /** Returns empty for the units that count days of the calendar. */
    static Optional<String> elapsed(String unit, String from, String to) {
        String seconds = "extract(epoch from (" + to + ")-(" + from + "))";
        return switch (unit) {
            case "HOUR" -> Optional.of("cast(trunc(" + seconds + "/3600) as bigint)");
            case "MINUTE" -> Optional.of("cast(trunc(" + seconds + "/60) as bigint)");
            case "SECOND" -> Optional.of("cast(trunc(" + seconds + ") as bigint)");
            case "NANOSECOND", "NATIVE" -> Optional.of("(cast(" + seconds + "*1000000 as bigint)*1000)");
            default -> Optional.empty();
        };
    }

    static String add(String unit, String amount, String timestamp) {
        String interval = switch (unit) {
            case "NANOSECOND", "NATIVE" -> "((" + amount + ")/1000000000.0)*interval '1 second'";
            case "QUARTER" -> "(" + amount + ")*interval '3 month'";
            default -> "(" + amount + ")*interval '1 " + unit.toLowerCase(Locale.ROOT) + "'";
        };
        return "(" + timestamp + "+" + interval + ")";
    }

    static String truncate(String unit, String timestamp) {
        return "date_trunc('" + unit.toLowerCase(Locale.ROOT) + "'," + timestamp + ")";
    }

    static String cast(String value, Kind kind, @Nullable JdbcMapping type) {
        int code = type == null ? SqlTypes.TIMESTAMP : type.getJdbcType().getDdlTypeCode();
        boolean isInstant = code == SqlTypes.TIMESTAMP_UTC || code == SqlTypes.TIMESTAMP_WITH_TIMEZONE;
        return "cast(" + value + " as "
                + (isInstant ? "timestamptz" : kind.name().toLowerCase(Locale.ROOT)) + ")";
    }
}
