package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.rewrite.WriteText.Verb;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a {@link ListedWrite} lists of each row, as SQL.
 *
 * @param key finds the row again
 * @param values the other columns that it is given
 * @param areKnown a SQL condition that is false if RETURNING doesn't report the row's real values
 */
record ListedColumns(List<String> key, List<String> values, String areKnown) {
    private static final String ALWAYS = "1";

    /**
     * Empty if its rows can't be found again, or if their values could overwrite another transaction's unnoticed.
     *
     * @param hasHashes whether the transaction has a hash of each row that it has changed in its table
     */
    static Optional<ListedColumns> of(WriteText write, WriteEffects effects, boolean hasHashes, StatementPlanner schema)
            throws SQLException {
        TableShape table = schema.table(write.table).orElse(null);
        if (table == null) {
            return ofView(write, effects.namedInOwnTriggers(), schema);
        } else if (!table.hasRowLocks() || table.isKeyAmong(write.assigned())) {
            return Optional.empty();
        }
        boolean overwrites = !write.assigned().isEmpty() || effects.mayReplaceRowsOf(table.name());
        if (table.isVirtual()) {
            return write.verb == Verb.INSERT && !overwrites ? ofVirtualTable(write, table) : Optional.empty();
        }
        return hasHashes || table.reportsRows() || !overwrites
                ? Optional.of(ofTable(write, table, hasHashes))
                : Optional.empty();
    }

    /** An INSERT gets its defaults too, which may be random. A DELETE without hashes finds its rows only unchanged. */
    private static ListedColumns ofTable(WriteText write, TableShape table, boolean hasHashes) {
        List<String> others = table.storedColumns().stream()
                .filter(column -> !table.isKeyAmong(Set.of(column)))
                .toList();
        Stream<String> oldValues = write.verb == Verb.DELETE && !hasHashes
                ? quoted(others).stream().map(column -> "quote(" + column + ")")
                : Stream.empty();
        return new ListedColumns(
                Stream.concat(table.keyTerms().stream(), oldValues).toList(), givenOf(write, others), ALWAYS);
    }

    /** On a virtual table, RETURNING reports only the supplied values, and -1 for a generated rowid. */
    private static Optional<ListedColumns> ofVirtualTable(WriteText write, TableShape table) {
        List<String> named = quoted(write.columns(table));
        boolean namesRowid = !Collections.disjoint(write.columns(table), TableDefinition.ROWID_ALIASES);
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(new ListedColumns(List.of(), named, namesRowid ? table.rowid() + " <> -1" : ALWAYS));
    }

    /** A view has no key, but its triggers treat rows alike that agree in the columns that they name. */
    private static Optional<ListedColumns> ofView(WriteText write, Set<String> named, StatementPlanner schema)
            throws SQLException {
        List<String> all = schema.columnsOfView(write.table);
        Set<String> assigned = write.assigned();
        List<String> key = all.stream()
                .filter(column -> write.verb != Verb.INSERT && named.contains(column) && !assigned.contains(column))
                .toList();
        return (write.verb == Verb.INSERT ? all : key).isEmpty()
                ? Optional.empty()
                : Optional.of(new ListedColumns(quoted(key), givenOf(write, all), ALWAYS));
    }

    private static List<String> givenOf(WriteText write, List<String> columns) {
        return quoted(
                write.verb == Verb.INSERT
                        ? columns
                        : columns.stream().filter(write.assigned()::contains).toList());
    }

    private static List<String> quoted(List<String> columns) {
        return columns.stream().map(Token::quoted).toList();
    }

    List<String> all() {
        return Stream.concat(key.stream(), values.stream()).toList();
    }

    int size() {
        return key.size() + values.size();
    }
}
