package io.lightraft.sql.feed;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The queries that find the rows which a new row of a watched table conflicts with. REPLACE deletes such rows without
 * firing a trigger, so they are saved beforehand.
 */
final class ConflictQueries {

    /**
     * A query for the identity of the row that new values conflict with in one unique index.
     *
     * @param arguments for each of its parameters, the index in {@link #reported}
     */
    record Query(String sql, List<Integer> arguments) {}

    /** What a BEFORE INSERT trigger sees of a rowid that SQLite has yet to choose. */
    static final Long UNKNOWN_ROWID = -1L;

    /** The index of the rowid among the reported values. */
    private static final int ROWID_INDEX = 0;

    private final List<TableColumn> columns;
    private final String from;
    private final String selectIdentity;
    private final Rules rules;
    private final boolean indexesComputeWithRowid;

    // Filled while the constructor builds the queries.
    private final List<Query> queries = new ArrayList<>();
    private final List<String> reported;
    /** The indexes in {@link #reported} where a NULL stands for a default that can't be known beforehand. */
    private final Set<Integer> unpredictable = new HashSet<>();

    // Indexes in the reported values.
    private final BitSet generated;
    private final BitSet defaulted;

    /**
     * Builds a query for the rowid, and one for each unique index.
     *
     * @param from the FROM clause for the table
     * @param rowid a name of the rowid; null if it has none
     * @param identity see {@link WatchedTable#identity}
     */
    ConflictQueries(TableDefinition table, String from, @Nullable String rowid, List<String> identity, Rules rules) {
        this.from = from;
        this.rules = rules;
        columns = table.columns();
        selectIdentity = "SELECT " + String.join(", ", identity) + from;
        reported = new ArrayList<>(identity);
        if (rowid != null) {
            queries.add(new Query(selectIdentity + whereRowid(Token.quoted(rowid)), List.of(ROWID_INDEX)));
        }
        for (UniqueIndex index : ConflictOrder.sorted(table.uniqueIndexes())) {
            queries.add(queryFor(index));
        }
        indexesComputeWithRowid = rules.findsAllReplacedRows() && rowid != null && computesWith(rowid, table);
        generated = indexesOf(TableColumn::generated);
        defaulted = indexesOf(column -> column.nullReplacement() != null);
    }

    private BitSet indexesOf(Predicate<TableColumn> isWanted) {
        Set<String> names = columns.stream()
                .filter(isWanted)
                .map(column -> Token.quoted(column.name()))
                .collect(Collectors.toSet());
        BitSet indexes = new BitSet();
        for (int i = 0; i < reported.size(); i++) {
            indexes.set(i, names.contains(reported.get(i)));
        }
        return indexes;
    }

    /** Returns the indexes of the reported values that SQLite fills in after the BEFORE triggers. */
    BitSet unsettled(List<@Nullable Object> reportedValues, boolean choosesRowid) {
        BitSet indexes = new BitSet();
        for (int i = 0; i < reported.size(); i++) {
            boolean isRowid = reported.get(i).equals(reported.get(ROWID_INDEX));
            boolean getsDefault = defaulted.get(i) && reportedValues.get(i) == null;
            indexes.set(i, generated.get(i) || getsDefault || (choosesRowid && isRowid));
        }
        return indexes;
    }

    List<Query> queries() {
        return queries;
    }

    /** Returns the quoted columns that triggers report of a new row: its identity, and what else the queries need. */
    List<String> reported() {
        return reported;
    }

    /** Whether the conflicts of a new row can't be found, because they depend on a default that it will get. */
    boolean needsUnknownDefault(List<@Nullable Object> reportedValues) {
        for (int index : unpredictable) {
            if (reportedValues.get(index) == null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the WHERE clause for the row whose rowid is the first parameter. */
    static String whereRowid(String rowidSql) {
        return " WHERE " + rowidSql + " = " + RawStatements.parameter(0);
    }

    /** Whether a unique index has an expression or a generated column whose value may depend on a column. */
    private boolean computesWith(String column, TableDefinition definition) {
        boolean generatedFromIt = definition.generatedFrom().contains(AsciiCase.lower(column));
        return definition.uniqueIndexes().stream()
                .flatMap(index -> index.terms().stream())
                .filter(term -> term.column() == null || term.column().generated())
                .flatMap(term -> namedIn(term).stream())
                .anyMatch(named -> named.name().equals(column) || (named.generated() && generatedFromIt));
    }

    /** Whether the conflicts of a new row can't be found, because they depend on the rowid that it will get. */
    boolean needsUnknownRowid(List<@Nullable Object> reportedValues) {
        return indexesComputeWithRowid && UNKNOWN_ROWID.equals(reportedValues.get(ROWID_INDEX));
    }

    /**
     * Returns the WHERE clause for the row that has the wanted values in an index. It compares row values, as a long
     * chain of ANDs would exceed SQLite's depth of expressions.
     */
    String where(UniqueIndex index, Function<Term, String> wanted) {
        StringJoiner terms = new StringJoiner(", ", "(", ")");
        StringJoiner values = new StringJoiner(", ", "(", ")");
        for (Term term : index.terms()) {
            String collate = " COLLATE " + Token.quoted(term.collation());
            // A COLLATE inside of an expression would decide the comparison, though the index ignores it.
            boolean overrides = term.column() == null && rules.findsAllReplacedRows();
            terms.add(overrides ? "(" + term.sql() + ")" + collate : term.sql());
            values.add(wanted.apply(term) + collate);
        }
        return " WHERE " + terms + " = " + values + (index.where() == null ? "" : " AND (" + index.where() + ")");
    }

    private Query queryFor(UniqueIndex index) {
        List<Integer> arguments = new ArrayList<>();
        String where = where(index, term -> {
            if (term.column() != null) {
                return newValue(term.column(), arguments);
            }
            return rules.findsAllReplacedRows() ? onTypedRow(term, arguments) : onBareValues(term, arguments);
        });
        return new Query(selectIdentity + where, arguments);
    }

    private List<TableColumn> namedIn(Term term) {
        Set<String> words = SqlLexer.tokens(term.sql()).stream()
                .map(token -> AsciiCase.lower(token.text()))
                .collect(Collectors.toSet());
        return columns.stream()
                .filter(column -> words.contains(AsciiCase.lower(column.name())))
                .toList();
    }

    /**
     * Returns the SQL for an expression's value in the new row. That row must compare like one of the table, and CAST
     * can't give a value an affinity without converting it. So the row is the union of none of the table's rows, which
     * supplies the collations, and of subqueries that each take the affinity of their last SELECT.
     */
    private String onTypedRow(Term term, List<Integer> arguments) {
        StringBuilder names = new StringBuilder();
        StringBuilder values = new StringBuilder();
        for (TableColumn column : namedIn(term)) {
            String quoted = Token.quoted(column.name());
            String value = newValue(column, arguments);
            if (column.nullReplacement() != null) {
                unpredictable.add(reported.indexOf(quoted)); // only storing a default converts it to the column's type
            }
            names.append(", ").append(quoted);
            values.append(", (SELECT %s UNION ALL SELECT %s%s WHERE 0)".formatted(value, quoted, from));
        }
        return "(WITH new_row AS MATERIALIZED (SELECT 0%s%s WHERE 0 UNION ALL SELECT 0%s) SELECT %s FROM new_row)"
                .formatted(names, from, values, term.sql());
    }

    /** The same under older rules, where the row's values have no affinity and no collation. */
    private String onBareValues(Term term, List<Integer> arguments) {
        String row = namedIn(term).stream()
                .map(column -> ", " + newValue(column, arguments) + " AS " + Token.quoted(column.name()))
                .collect(Collectors.joining());
        return "(SELECT " + term.sql() + " FROM (SELECT 0" + row + "))";
    }

    /** Returns the SQL for the value that a column is about to get, and adds it to the arguments. */
    private String newValue(TableColumn column, List<Integer> arguments) {
        // Before an UPDATE, some releases of SQLite compute a generated column only from columns that a trigger names.
        for (TableColumn needed : column.generated() ? columns : List.of(column)) {
            if (!reported.contains(Token.quoted(needed.name()))) {
                reported.add(Token.quoted(needed.name()));
            }
            boolean hasKnownDefault = !column.generated() && constantDefault(needed) != null;
            if (needed.nullReplacement() != null && !hasKnownDefault) {
                unpredictable.add(reported.indexOf(Token.quoted(needed.name())));
            }
        }
        String value = RawStatements.parameter(arguments.size());
        arguments.add(reported.indexOf(Token.quoted(column.name())));
        String replacement = constantDefault(column);
        return replacement == null ? value : "coalesce(" + value + ", " + replacement + ")";
    }

    /**
     * Returns the SQL for the default that replaces a NULL. Returns null if there is none, or if it may call a
     * function: that could draw from the entry's random numbers.
     */
    private static @Nullable String constantDefault(TableColumn column) {
        String fallback = column.nullReplacement();
        if (fallback == null) {
            return null;
        }
        boolean mayCallFunction = SqlLexer.tokens(fallback).stream().anyMatch(token -> token.isOther('('));
        return mayCallFunction ? null : SchemaText.defaultValue(fallback);
    }
}
