package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A CREATE TEMP TABLE … AS in two steps, of which only an INSERT depends on the data.
 *
 * @param create makes the same columns, and no row
 * @param drop undoes that
 */
public record TableCopy(Statement original, Statement create, Statement fill, Statement drop) {

    /** Whether the statement, which creates a TEMP object, makes a new table from a query. */
    public static boolean hasQuery(String sql, StatementPlanner schema) {
        Tokens tokens = new Tokens(sql);
        SqlHead head = SqlHead.of(sql);
        return head.word().equals("TABLE")
                && !schema.isTemporary(head)
                && tokens.find(0, tokens.size(), "AS") < tokens.size();
    }

    /** Splits a statement that {@link #hasQuery}. Empty if the steps might do something else. */
    public static Optional<TableCopy> of(Statement statement, StatementPlanner schema) throws SQLException {
        String sql = statement.sql();
        String table = SqlHead.of(sql).table();
        if (table == null || schema.catalog().find(table) != null || !schema.accepts(sql)) {
            return Optional.empty();
        }
        SourceText source = new SourceText(sql);
        Tokens tokens = source.tokens;
        int query = tokens.find(0, tokens.size(), "AS") + 1;
        int limit = tokens.find(query, tokens.size(), "LIMIT");
        String create = sql.substring(0, tokens.get(limit - 1).end()) + " LIMIT 0";
        Optional<List<@Nullable Object>> values = source.parameters().valuesOf(statement);
        if (values.isEmpty() || !schema.accepts(create)) {
            return Optional.empty();
        }
        String name = "temp." + Token.quoted(table);
        return Optional.of(new TableCopy(
                statement,
                new Statement(create, values.get().subList(0, new SourceText(create).parameterCount()), Map.of()),
                SqlFragment.of("INSERT INTO " + name)
                        .then(source.cut(query, tokens.size()))
                        .bind(values.get()),
                Statement.of("DROP TABLE " + name)));
    }
}
