package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys of the rows that a connection's transaction has inserted. AUTOINCREMENT counts within the transaction, so a
 * rollback would free keys that the program has seen. The leader prevents that when a transaction ends, and this class when it
 * rolls back to a savepoint.
 */
final class UncommittedKeys {

    /** @param key empty after an upsert, whose rowid may be that of an earlier statement */
    private record Last(String table, ParsedSql insert, OptionalLong key, long transaction) {}

    /** By the table's name in upper case. */
    private final Map<String, Last> tables = new ConcurrentHashMap<>();

    void inserted(String table, ParsedSql insert, OptionalLong key, long transaction) {
        tables.put(SqlNames.upper(table), new Last(table, insert, key, transaction));
    }

    void forget() {
        tables.clear();
    }

    OptionalLong lastIn(String table, long transaction) {
        Last last = tables.get(SqlNames.upper(table));
        return last != null && last.transaction == transaction ? last.key : OptionalLong.empty();
    }

    /** Commits the counters of a transaction that is about to roll back to a savepoint. */
    void spend(long transaction, TableKeys cache, Compatibility.Session session) throws SQLException {
        List<Last> inserts = tables.values().stream()
                .filter(last -> last.transaction == transaction)
                .toList();
        forget();
        Optional<TableKeys.Query> outside = inserts.isEmpty() ? Optional.empty() : session.outsideTransaction();
        for (Last last : outside.isPresent() ? inserts : List.<Last>of()) {
            if (hasDrawn(last, cache.catalog(outside.get()))) {
                outside.get()
                        .run(
                                "UPDATE sqlite_sequence SET seq = ?1 WHERE name = ?2 COLLATE NOCASE AND seq < ?1",
                                last.key.isPresent() ? last.key.getAsLong() : counterOf(last.table, session),
                                last.table);
            }
        }
    }

    /** Returns a table's counter as the transaction sees it. */
    private static long counterOf(String table, Compatibility.Session session) throws SQLException {
        return Long.parseLong(new Schema(session)
                .names("SELECT coalesce(max(seq), 0) FROM sqlite_sequence WHERE name = ? COLLATE NOCASE", table)
                .get(0));
    }

    /** A key that the program has supplied doesn't move the sequence. */
    private static boolean hasDrawn(Last last, TableColumn.Catalog catalog) throws SQLException {
        for (String definition : catalog.definitions(last.table)) {
            CreateTable table = CreateTable.parse(definition);
            for (CreateTable.Column column : table == null ? List.<CreateTable.Column>of() : table.primaryKey()) {
                if (Sequences.of(column).isPresent() && table != null && table.isRowid(column)) {
                    return leavesOut(last.insert, column.name());
                }
            }
        }
        return false;
    }

    private static boolean leavesOut(ParsedSql sql, String key) throws SQLException {
        if (!(sql.tree(Dialect.SQLITE).map(SyntaxTree::root).orElse(null) instanceof Syntax.Insert insert)) {
            return false;
        }
        boolean isListed = insert.columns().isEmpty()
                ? insert.rows().isPresent()
                : insert.columns().stream().anyMatch(column -> column.is(key));
        return !isListed
                || insert.all(Literal.class).stream()
                        .anyMatch(value -> value.kind() == Literal.Kind.NULL); // what DEFAULT becomes
    }
}
