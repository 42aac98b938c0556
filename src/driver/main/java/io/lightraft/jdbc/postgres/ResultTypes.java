package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the types of a result's columns, since SQLite reports none for those that it computes. A nameless type leaves
 * the choice to the value.
 *
 * @param sql as the program wrote it
 */
record ResultTypes(String sql, ParameterTypes parameters) implements TableKeys.Derivation<List<DeclaredType>> {

    /** @param limit the {@link Declaration#limit} of the one column that it selects, or "" */
    record Copied(DataType type, String limit) {}

    private interface Declaring<T> {
        T of(Binding binding, Names.Column column) throws SQLException;
    }

    @Override
    public List<DeclaredType> from(TableColumn.Catalog catalog) throws SQLException {
        return ofColumns(catalog, ResultTypes::declared);
    }

    /** Returns the types for a table that holds the result. */
    List<Copied> forCopy(TableColumn.Catalog catalog) throws SQLException {
        return ofColumns(
                catalog,
                (binding, column) -> new Copied(binding.types().typed(column).type(), limitOf(binding, column)));
    }

    private static String limitOf(Binding binding, Names.Column column) throws SQLException {
        Optional<Names.Column> source = Optional.of(column);
        while (source.isPresent() && source.get().origins().size() == 1) {
            switch (source.get().origins().getFirst()) {
                case Names.Stored stored -> {
                    return binding.columns().column(stored).declaration().limit();
                }
                case Names.Selected selected ->
                    source = selected.value().bare() instanceof Reference name
                            ? binding.names().resolve(name)
                            : Optional.empty();
            }
        }
        return "";
    }

    private <T> List<T> ofColumns(TableColumn.Catalog catalog, Declaring<T> declared) throws SQLException {
        ParsedSql query = ParsedSql.of(sql);
        Binding binding = query.firstWord().equals("EXPLAIN")
                ? null
                : Binding.of(query, catalog, parameters).orElse(null);
        if (binding == null) {
            return List.of();
        }
        List<T> row = new ArrayList<>();
        for (Names.Column column : binding.names().columns(binding.tree().root())) {
            row.add(declared.of(binding, column));
        }
        return List.copyOf(row);
    }

    private static DeclaredType declared(Binding binding, Names.Column column) throws SQLException {
        Typed typed = binding.types().typed(column);
        DataType type = typed.type();
        if (type.equals(DataType.LONG_SUM)) {
            return DeclaredType.ofScale(0);
        }
        return switch (type.kind()) {
            case BOOLEAN, DATE -> type.size();
            case TIME, TIMESTAMP -> type.size().holding(type.time());
            case DECIMAL ->
                typed.places().isPresent()
                        ? DeclaredType.ofScale(typed.places().getAsInt())
                        : typed.isComputed() ? DeclaredType.COMPUTED_DECIMAL : DataType.NUMERIC.size();
            case FLOAT -> type.isSingle() ? DeclaredType.SINGLE : DataType.UNKNOWN.size();
            case TEXT ->
                type.isPadded()
                        ? new DeclaredType(DeclaredType.PADDED, type.size().precision(), 0)
                        : DataType.UNKNOWN.size();
            case INTEGER -> (Types.isLong(type) ? DataType.BIGINT : DataType.UNKNOWN).size();
            case JSON -> type.equals(DataType.JSONB) ? DeclaredType.JSONB : DeclaredType.JSON;
            case UUID -> DeclaredType.UUID_OBJECT;
            case UNKNOWN -> (adds(column) ? DataType.BIGINT : type).size();
            case ARRAY -> ofArray(binding, column);
            default -> DataType.UNKNOWN.size();
        };
    }

    private static DeclaredType ofArray(Binding binding, Names.Column column) throws SQLException {
        Optional<Expression> aggregated = aggregated(binding, column, new Nesting());
        if (aggregated.isPresent()) {
            return binding.types().of(aggregated.get()).size().inArray();
        }
        DataType element = DataType.ofElementsIn(
                binding.bases().of(column).map(Declaration::limitOf).orElse(""));
        return element.size().inArray();
    }

    /** Returns the argument of the {@code array_agg} that gives a column its values. */
    private static Optional<Expression> aggregated(Binding binding, Names.Column column, Nesting nesting)
            throws SQLException {
        nesting.descend(1);
        if (!(column.origins().get(0) instanceof Names.Selected first)) {
            return Optional.empty();
        }
        Optional<Names.Column> inner =
                first.value().bare() instanceof Reference name ? binding.names().resolve(name) : Optional.empty();
        return inner.isPresent()
                ? aggregated(binding, inner.get(), nesting)
                : first.value().all(Call.class).stream()
                        .filter(call -> call.function().equals("ARRAY_AGG"))
                        .flatMap(call -> call.arguments().stream())
                        .findFirst();
    }

    /** A count or sum is a bigint if it is an integer at all. */
    private static boolean adds(Names.Column column) {
        return column.origins().stream()
                .filter(Names.Selected.class::isInstance)
                .flatMap(origin -> ((Names.Selected) origin).value().all(Call.class).stream())
                .anyMatch(
                        call -> call.function().equals("SUM") || call.function().equals("COUNT"));
    }
}
