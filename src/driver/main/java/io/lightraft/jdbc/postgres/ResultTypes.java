package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Finds the types of a result's columns, since SQLite reports none for those that it computes. A nameless type leaves
 * the choice to the value.
 *
 * @param sql as the program wrote it
 * @param parameters the types that are known, by the parameter's number
 */
record ResultTypes(String sql, Map<Integer, DataType> parameters) implements TableKeys.Derivation<List<DeclaredType>> {

    @Override
    public List<DeclaredType> from(TableColumn.Catalog catalog) throws SQLException {
        return ofColumns(catalog, ResultTypes::declared);
    }

    /** Returns the types for a table that holds the result. As in PostgreSQL, they have no length or scale. */
    List<DeclaredType> forCopy(TableColumn.Catalog catalog) throws SQLException {
        return ofColumns(
                catalog, (typed, column) -> DeclaredType.of(typed.type().size().name()));
    }

    private List<DeclaredType> ofColumns(
            TableColumn.Catalog catalog, BiFunction<Typed, Names.Column, DeclaredType> declared) throws SQLException {
        ParsedSql query = ParsedSql.of(sql);
        Binding binding = query.firstWord().equals("EXPLAIN")
                ? null
                : Binding.of(query, catalog, parameters).orElse(null);
        if (binding == null) {
            return List.of();
        }
        List<DeclaredType> row = new ArrayList<>();
        for (Names.Column column : binding.names().columns(binding.tree().root())) {
            row.add(declared.apply(binding.types().typed(column), column));
        }
        return List.copyOf(row);
    }

    private static DeclaredType declared(Typed typed, Names.Column column) {
        DataType type = typed.type();
        return switch (type.kind()) {
            case BOOLEAN, DATE, TIME, TIMESTAMP -> type.size();
            case DECIMAL ->
                typed.places().isPresent() ? DeclaredType.ofScale(typed.places().getAsInt()) : DataType.NUMERIC.size();
            case INTEGER -> (Types.isLong(type) ? type : DataType.UNKNOWN).size();
            case UNKNOWN -> (adds(column) ? DataType.BIGINT : type).size();
            default -> DataType.UNKNOWN.size();
        };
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
