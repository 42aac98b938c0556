package io.lightraft.jdbc;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.Refusal;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.AssumedSchema;
import io.lightraft.jdbc.text.Comparisons.Kind;
import io.lightraft.jdbc.text.MillisColumns;
import io.lightraft.jdbc.text.ParameterKind;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.TypedSql;
import io.lightraft.jdbc.text.ValueTarget;
import io.lightraft.jdbc.text.ValueUse;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.jdbc.value.TimeParameters;
import io.lightraft.jdbc.value.TypeMode;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a statement's values the form of their columns. A UUID always gets it, so that JDBC finds and writes what
 * Hibernate does. Decimals and texts get it with {@code types=declared}.
 */
final class ColumnForms {

    /** What a {@link TypedSql} depends on, besides the schema. */
    private record Typing(String sql, List<ParameterKind> kinds, TypeMode mode, DateTimes dateTimes)
            implements TableKeys.Derivation<TypedSql> {
        @Override
        public TypedSql from(TableColumn.Catalog catalog) throws SQLException {
            if (mode != TypeMode.DECLARED) {
                return TypedSql.asWritten(ParsedSql.of(sql), catalog);
            }
            AssumedSchema assumed = new AssumedSchema(catalog);
            return TypedSql.declared(ParsedSql.of(sql), kinds, assumed, dateTimes)
                    .assuming(assumed.comment());
        }
    }

    private record Scale(String sql) implements TableKeys.Derivation<OptionalInt> {
        @Override
        public OptionalInt from(TableColumn.Catalog catalog) throws SQLException {
            return TypedSql.scaleOfResult(sql, catalog);
        }
    }

    private interface Converting {
        BoundStatement run() throws SQLException;
    }

    final TypeMode mode;
    private final Optional<Compatibility> compatibility;
    private final TableKeys tables;
    private final DateTimes dateTimes;

    ColumnForms(TypeMode mode, Optional<Compatibility> compatibility, TableKeys tables, DateTimes dateTimes) {
        this.mode = mode;
        this.compatibility = compatibility;
        this.tables = tables;
        this.dateTimes = dateTimes;
    }

    /** Whether the text that is sent for a statement depends on the schema. */
    boolean rewrites(ParsedSql sql) {
        return mode == TypeMode.DECLARED && (sql.isDataStatement() || sql.definesQuery());
    }

    OptionalInt declaredScale(String select, TableKeys.Query query) throws SQLException {
        return tables.derive(new Scale(select), query);
    }

    /** Returns a prepared statement as it is sent. One without parameters may be a script, and is left for later. */
    BoundStatement bind(ParsedSql sql, List<Argument> given, TableKeys.Query query) throws SQLException {
        return !given.isEmpty() && compatibility.isPresent() && Compatibility.translates(sql)
                ? rewrite(sql, Dialect.POSTGRESQL, given, query)
                : bindForSqlite(sql, given, query);
    }

    private BoundStatement bindForSqlite(ParsedSql sql, List<Argument> given, TableKeys.Query query)
            throws SQLException {
        return needsColumns(sql, given) ? rewrite(sql, Dialect.SQLITE, given, query) : withComparisons(sql, given);
    }

    /** Converts a statement and its values for the schema as it is known now. */
    BoundStatement rewrite(ParsedSql sql, Dialect dialect, List<Argument> given, TableKeys.Query query)
            throws SQLException {
        return withCurrentSchema(sql, () -> convert(sql, dialect, given, query))
                .rewrittenBy(lookups -> rewrite(sql, dialect, given, lookups));
    }

    private BoundStatement withCurrentSchema(ParsedSql sql, Converting conversion) throws SQLException {
        try {
            return conversion.run();
        } catch (SQLDataException | SQLSyntaxErrorException | Refusal e) {
            // No node sees this statement, so none can say that the column has had another type for a while.
            sql.tables().forEach(tables::forget);
            return conversion.run();
        }
    }

    private BoundStatement convert(ParsedSql sql, Dialect dialect, List<Argument> given, TableKeys.Query query)
            throws SQLException {
        if (dialect == Dialect.SQLITE) {
            Typing typing = new Typing(sql.text(), kinds(sql, dialect, given), mode, dateTimes);
            return withValues(tables.derive(typing, query), given, query);
        }
        Compatibility.Translated translated = translate(sql, given, query);
        return withValues(translated, replaced(given, translated.castValues()), query);
    }

    private Compatibility.Translated translate(ParsedSql sql, List<Argument> given, TableKeys.Query query)
            throws SQLException {
        return compatibility
                .orElseThrow()
                .rewrite(
                        sql,
                        number -> number > given.size()
                                ? null
                                : given.get(number - 1).given(),
                        casts -> kinds(sql, Dialect.POSTGRESQL, replaced(given, casts)),
                        query);
    }

    /** Like {@link #rewrite}, for a statement that {@link Compatibility#callsSequences}. It runs those calls. */
    BoundStatement draw(ParsedSql sql, List<Argument> given, Compatibility.Session session) throws SQLException {
        return withCurrentSchema(sql, () -> drawOnce(sql, given, session)).rewrittenBy(_ -> draw(sql, given, session));
    }

    private BoundStatement drawOnce(ParsedSql sql, List<Argument> given, Compatibility.Session session)
            throws SQLException {
        Compatibility.Translated translated = translate(sql, given, session);
        int count = translated.draws().ownParameters();
        if (given.size() < count) {
            throw new SQLException(
                    "Parameter " + (given.size() + 1) + " is not set. Use a PreparedStatement.",
                    SqlStates.WRONG_PARAMETERS);
        }
        List<Argument> own = replaced(given, translated.castValues()).subList(0, count);
        TypedSql statement = translated.statement();
        List<@Nullable Long> drawn = compatibility.orElseThrow().draw(translated.draws(), session, (index, soFar) -> {
            BoundStatement query = withValues(statement.before().get(index), followedBy(own, soFar), session);
            return session.run(query.sql(), query.values().toArray()).getFirst();
        });
        return withValues(translated, followedBy(own, drawn), session);
    }

    private static List<Argument> followedBy(List<Argument> own, List<@Nullable Long> drawn) {
        return Stream.concat(own.stream(), drawn.stream().map(value -> new Argument(value, value, Kind.PLAIN)))
                .toList();
    }

    /** @param values by the number of their parameter */
    private List<Argument> replaced(List<Argument> given, Map<Integer, Object> values) throws SQLException {
        List<Argument> all = values.isEmpty() ? given : new ArrayList<>(given);
        for (Map.Entry<Integer, Object> value : values.entrySet()) {
            all.set(value.getKey() - 1, Argument.of(value.getValue(), dateTimes, null));
        }
        return all;
    }

    private BoundStatement withValues(Compatibility.Translated translated, List<Argument> given, TableKeys.Query query)
            throws SQLException {
        BoundStatement bound = withValues(translated.statement(), given, query);
        translated.keys().refuse(translated.statement().parameters(), bound.values());
        return bound;
    }

    private BoundStatement withValues(TypedSql typed, List<Argument> given, TableKeys.Query query) throws SQLException {
        TableColumn.Catalog catalog = tables.catalog(query);
        List<Argument> sent = mode == TypeMode.DECLARED ? new ArrayList<>() : new ArrayList<>(given);
        for (TypedSql.Parameter parameter : typed.parameters()) {
            if (parameter.given() >= given.size()) {
                break; // a Statement has no values, which the node reports
            }
            ValueTarget target = parameter.target();
            Argument argument = given.get(parameter.given());
            Optional<Object> millis = argument.isTimeAsText() && !dateTimes.asMillis()
                    ? new MillisColumns(catalog).convert(Objects.requireNonNull(argument.given()), target)
                    : Optional.empty();
            Argument converted = millis.isPresent()
                    ? new Argument(argument.given(), millis.get(), Kind.PLAIN)
                    : convert(timeFor(argument, target), target, catalog);
            if (parameter.sent() < sent.size()) {
                sent.set(parameter.sent(), converted);
            } else {
                sent.add(converted);
            }
        }
        return withComparisons(typed.sql(), sent);
    }

    /** Leaves out the kinds that don't matter, or an INSERT would be rewritten for each combination of NULLs. */
    private List<ParameterKind> kinds(ParsedSql sql, Dialect dialect, List<Argument> arguments) throws SQLException {
        if (mode != TypeMode.DECLARED || arguments.isEmpty()) {
            return List.of();
        }
        Set<Integer> stored = sql.storedParameters(dialect);
        List<ParameterKind> kinds = new ArrayList<>(arguments.size());
        for (Argument argument : arguments) {
            kinds.add(stored.contains(kinds.size()) ? ParameterKind.TEXT : argument.parameterKind());
        }
        return kinds;
    }

    private boolean needsColumns(ParsedSql sql, List<Argument> arguments) {
        for (Argument argument : arguments) {
            if (mode == TypeMode.DECLARED || argument.isUuid() || argument.isTimeAsText()) {
                return sql.isDataStatement() || rewrites(sql);
            }
        }
        return false;
    }

    /** Returns the date or time that a value means for a column, if the column decides that. */
    private Argument timeFor(Argument argument, ValueTarget target) throws SQLException {
        DeclaredType type = target.column().type();
        if (!type.isDateOrTime() || argument.value() == null) {
            return argument;
        }
        Optional<?> meant = type.isDate() ? argument.day() : Optional.empty();
        if (compatibility.isPresent()) {
            TimeParameters times = new TimeParameters(compatibility.get().dateTimes());
            TimeKind kind = TimeKind.ofLimit(target.column().declaration().limit());
            meant = type.isDate()
                    ? times.besideDates(argument.given())
                    : times.convert(
                            argument.given(), type, target.use() == ValueUse.COMPARED ? kind.unrounded() : kind);
        }
        return meant.isEmpty() || meant.get().equals(argument.given())
                ? argument
                : Argument.of(meant.get(), dateTimes, null);
    }

    private Argument convert(Argument argument, ValueTarget target, TableColumn.Catalog catalog) throws SQLException {
        Object given = argument.given();
        Object value = argument.value();
        if (value == null || value instanceof Long) {
            return argument;
        } else if (target.equals(ValueTarget.NONE)) {
            // As a text it would sort after all numbers. Where it becomes one, the SQL has its places.
            return compatibility.isPresent() && argument.kind() == Kind.DECIMAL
                    ? asNumber(given, value).orElse(argument)
                    : argument;
        } else if (given instanceof UUID id) {
            return new Argument(id, catalog.uuidForm(target.column()).write(id), Kind.PLAIN);
        } else if (mode == TypeMode.SQLITE) {
            return argument.isUuid() ? new Argument(given, value, target.kindOf(value)) : argument;
        } else if (argument.isWrittenFor(target.column().type())) {
            boolean isSettled = target.column().type().isDateOrTime();
            return isSettled ? new Argument(given, target.spell(value), Kind.PLAIN) : argument;
        }
        // As a double, 2.675f is 2.67499995.
        boolean keepsFloatDigits = given instanceof Float real
                && Float.isFinite(real)
                && target.use() != ValueUse.COMPARED
                && target.column().type().isDecimal();
        Object meant = keepsFloatDigits ? Double.valueOf(String.valueOf(given)) : value;
        Object converted = target.convert(meant, dateTimes, catalog);
        boolean isDecimalText = argument.kind() == Kind.DECIMAL && converted instanceof String;
        if (isDecimalText
                && target.column().type().isNumber()
                && target.spared().filter(converted::equals).isEmpty()) {
            // On its way to the column, as in greatest(price, ?), a text would be above all numbers.
            Optional<Argument> number = asNumber(given, converted);
            if (number.isPresent()) {
                return number.get();
            }
        }
        return new Argument(given, converted, isDecimalText ? Kind.DECIMAL : target.kindOf(converted));
    }

    /** Returns empty for a decimal with more digits than SQLite's numbers have. */
    private static Optional<Argument> asNumber(@Nullable Object given, Object text) {
        return Decimals.parse(text)
                .flatMap(Decimals::exactValue)
                .map(number -> new Argument(given, number, Kind.PLAIN));
    }

    private static BoundStatement withComparisons(ParsedSql sql, List<Argument> arguments) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>(arguments.size());
        boolean plain = true;
        for (Argument argument : arguments) {
            values.add(argument.value());
            plain &= argument.kind() == Kind.PLAIN;
        }
        return new BoundStatement(
                plain
                        ? sql
                        : sql.comparing(arguments.stream().map(Argument::kind).toList()),
                values);
    }
}
