package io.lightraft.jdbc;

import io.lightraft.jdbc.keys.TableKey;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.ParameterTarget;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.Optional;

/** Chooses the form of a UUID parameter: that of its column, so that JDBC finds and writes what Hibernate does. */
final class UuidParameters {

    private final TableKeys tables;
    private final TableKeys.Query query;

    UuidParameters(TableKeys tables, TableKeys.Query query) {
        this.tables = tables;
        this.query = query;
    }

    UuidForm form(ParsedSql sql, int parameter) throws SQLException {
        ParameterTarget target = sql.target(parameter);
        if (target == null) {
            return UuidForm.TEXT;
        }
        for (String table : target.tables()) {
            TableKey key = tables.get(table, query);
            Optional<String> column = target.among(key.columns(), key.generated());
            if (column.isPresent()) {
                return tables.uuidForm(table, column.get(), query);
            }
        }
        return UuidForm.TEXT;
    }
}
