package io.lightraft.jdbc;

import io.lightraft.jdbc.keys.TableKey;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.ParameterTarget;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.StatementOutline;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Chooses the form of a UUID parameter: that of its column, so that JDBC finds and writes what Hibernate does. */
final class UuidParameters {

    private final TableKeys tables;
    private final TableKeys.Query query;

    UuidParameters(TableKeys tables, TableKeys.Query query) {
        this.tables = tables;
        this.query = query;
    }

    /** @throws SQLDataException if the parameter's column is unknown, and text would silently miss the stored bytes */
    UuidForm form(ParsedSql sql, int parameter) throws SQLException {
        ParameterTarget target = sql.target(parameter);
        Optional<UuidForm> ofColumn = target == null ? Optional.empty() : formOf(target);
        if (ofColumn.isPresent()) {
            return ofColumn.get();
        }
        if (sql.outline().openParameters().contains(parameter)) {
            checkTextCanMatch(sql.outline(), parameter);
        }
        return UuidForm.TEXT;
    }

    private Optional<UuidForm> formOf(ParameterTarget target) throws SQLException {
        for (String table : target.tables()) {
            TableKey key = tables.get(table, query);
            Optional<String> column = target.among(key.columns());
            if (column.isPresent()) {
                boolean isViewOfBytes =
                        key.isVirtual() && tables.storedUuids(table, query).get(column.get()) == UuidForm.BYTES;
                return Optional.of(isViewOfBytes ? UuidForm.BYTES : tables.uuidForm(table, column.get(), query));
            }
        }
        return Optional.empty();
    }

    /** Goes by the UUID columns that the statement names. If it names none, it may reach any of its tables' by a *. */
    private void checkTextCanMatch(StatementOutline statement, int parameter) throws SQLException {
        Map<String, UuidForm> all = new LinkedHashMap<>();
        Map<String, UuidForm> named = new LinkedHashMap<>();
        for (String table : statement.tables()) {
            tables.storedUuids(table, query).forEach((column, form) -> {
                all.put(table + "." + column, form);
                if (statement.mentions(column)) {
                    named.put(table + "." + column, form);
                }
            });
        }
        Map<String, UuidForm> candidates = named.isEmpty() ? all : named;
        if (!candidates.isEmpty() && !candidates.containsValue(UuidForm.TEXT)) {
            throw new SQLDataException(
                    "Can't tell which column the UUID in parameter " + parameter + " is for. As text it would match"
                            + " nothing in " + String.join(", ", candidates.keySet()) + ", where UUIDs are 16 bytes."
                            + " Write unhex(?, '-') to send it as bytes, or CAST(? AS TEXT) for text.",
                    "22000");
        }
    }
}
