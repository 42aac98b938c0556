package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.rewrite.WritePlan.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the {@link WritePlan} of one statement. */
final class WritePlanner {

    static final List<String> COUNT_FUNCTIONS = List.of("last_insert_rowid", "changes");

    /** The alias of the rows in a {@link WritePlan.Returned}. */
    private static final String NEW_VALUES = Token.quoted("new values");

    private final StatementPlanner schema;
    private final WriteText write;
    private final SourceText source;
    private final Tokens tokens;
    private final WriteEffects effects;

    /** Empty for a view. */
    private final Optional<TableShape> table;

    WritePlanner(String sql, StatementPlanner schema) throws SQLException {
        this.schema = schema;
        write = new WriteText(sql);
        source = write.source;
        tokens = write.tokens;
        effects = WriteEffects.of(write, schema);
        table = schema.table(write.table);
        source.keepColumnNames(write.returning + 1, write.order(), schema);
    }

    WritePlan plan() throws SQLException {
        if (table.isEmpty()) {
            return plan(Unrepeatable.VIEW, Optional.empty(), new WritePlan.Reported());
        } else if (write.verb != WriteText.Verb.INSERT) {
            return plan(updateOrDelete(), Optional.empty(), updatedOrDeletedRows());
        }
        InsertPlanner insert = new InsertPlanner(write, table(), effects, schema);
        Optional<Numbering> numbering = insert.numbering();
        return plan(insert.method(numbering), numbering, insert.ownRows());
    }

    private WritePlan plan(Method method, Optional<Numbering> numbering, WritePlan.OwnRows ownRows) {
        return new WritePlan(
                write.table,
                table.filter(TableShape::isTemporary).isPresent(),
                write.verb == WriteText.Verb.INSERT,
                tokens.hasSubquery(write.returning, write.order()) ? Unrepeatable.SUBQUERY_IN_RETURNING : method,
                numbering,
                ownRows,
                effects,
                source.parameters(),
                withCounts());
    }

    private TableShape table() {
        return table.orElseThrow();
    }

    private WritePlan.OwnRows updatedOrDeletedRows() throws SQLException {
        boolean movesRows = table().isKeyAmong(write.assigned());
        if (table().reportsRows()) {
            return movesRows ? new WritePlan.Unreported() : new WritePlan.Reported();
        } else if (table().isVirtual() || write.order() < tokens.size()) {
            return new WritePlan.Unreported();
        }
        return probed(List.of(source.cut(0, write.returning)), table(), effects, schema);
    }

    /** @param writes variants of a statement, without RETURNING */
    static WritePlan.OwnRows probed(
            List<SqlFragment> writes, TableShape table, WriteEffects effects, StatementPlanner schema)
            throws SQLException {
        List<SqlFragment> probes = new ArrayList<>();
        for (SqlFragment write : writes) {
            SqlFragment probe = write.then("RETURNING " + table.keyList(""));
            if (!table.hasRowLocks() || effects.mayRollBack() || !schema.accepts(probe.sql())) {
                return new WritePlan.Unreported();
            }
            probes.add(probe);
        }
        return new WritePlan.Probed(probes);
    }

    private Method updateOrDelete() throws SQLException {
        int set = write.set();
        int where = write.where();
        int from = tokens.find(set, where, "FROM");
        if (!table().hasRowLocks()) {
            return Unrepeatable.UNKNOWN_ROWS;
        } else if (tokens.definesCommonTable(write.table)) {
            return Unrepeatable.NO_EQUAL_FORM; // a search would read that instead of the table
        } else if (from < where) {
            return joined(from);
        } else if (table().isVirtual() && tokens.names(set, where).contains(write.table)) {
            return Unrepeatable.NO_EQUAL_FORM; // such as highlight(), which needs the MATCH
        }
        SqlFragment rows =
                SqlFragment.of("FROM").then(source.cut(write.target, set)).then(source.cut(where, write.returning));
        if (tokens.hasSubquery(set, where)) {
            return computed(rows);
        } else if (isKeyed(where)) {
            return new WritePlan.Keyed();
        }
        return searched(
                SqlFragment.of("SELECT " + table().keyList(""))
                        .then(rows)
                        .then(source.cut(write.order(), tokens.size())),
                where);
    }

    /** Plans an UPDATE … FROM. It is a search if the other table only chooses the rows, as when a worker claims jobs. */
    private Method joined(int from) throws SQLException {
        int where = write.where();
        boolean hasOneTable = tokens.findComma(from, where) == where && tokens.find(from, where, "JOIN") == where;
        SqlFragment own = SqlFragment.of("FROM").then(source.cut(write.target, write.set()));
        SqlFragment both = own.then(",").then(source.cut(from + 1, where));
        SqlFragment rows = both.then(source.cut(where, write.returning));
        // With FROM, SQLite computes all new values before the first trigger runs.
        if (!hasOneTable || effects.passesOn() || write.order() < tokens.size() || !setsOwnValues(from, own, both)) {
            return returned(rows, Unrepeatable.JOIN);
        }
        return searched(SqlFragment.of("SELECT DISTINCT " + qualifiedKey()).then(rows), from);
    }

    private String qualifiedKey() {
        return table().keyList(tokens.name(write.afterTarget - 1));
    }

    /** Whether the SET clause, which ends at that position, means the same without the other table. */
    private boolean setsOwnValues(int end, SqlFragment own, SqlFragment both) throws SQLException {
        Set<String> names = tokens.names(write.set(), end);
        if (tokens.hasSubquery(write.set(), end)
                || !Collections.disjoint(names, TableDefinition.ROWID_ALIASES)
                || !schema.accepts(source.cut(write.start, end).sql())) {
            return false;
        }
        // Where no column has its name, "x" is a text and TRUE is 1. A name in backticks is always a column.
        for (String name : names) {
            SqlFragment column = SqlFragment.of("SELECT `" + name.replace("`", "``") + "`");
            if (schema.accepts(limited(column.then(both), 0).sql())
                    && !schema.accepts(column.then(own).sql())) {
                return false;
            }
        }
        return true;
    }

    /** @param query selects the keys of the rows */
    private Method searched(SqlFragment query, int afterSet) throws SQLException {
        SqlFragment search = limited(query, WritePlan.MAX_LISTED_ROWS);
        if (!schema.accepts(search.sql())) {
            return Unrepeatable.NO_EQUAL_FORM;
        }
        return new WritePlan.Searched(
                table(),
                search,
                largeSearch(query),
                ColumnUse.of(source.cut(0, write.start).then(query).sql(), schema.catalog()),
                source.cut(write.start, write.afterTarget)
                        .then(source.cut(write.set(), afterSet))
                        .then("WHERE"),
                source.cut(write.returning, write.order()));
    }

    private Optional<SqlFragment> largeSearch(SqlFragment query) {
        if (!table().definition().hasRowid() || schema.catalog().find("json_each") != null) {
            return Optional.empty();
        }
        return Optional.of(source.cut(0, write.start)
                .then(
                        "SELECT count(*), json_group_array(found) FROM (SELECT NULL AS found WHERE 0 UNION ALL SELECT * FROM (")
                .then(query)
                .then("))"));
    }

    private Method computed(SqlFragment rows) throws SQLException {
        int where = write.where();
        if (needsJsonValues()) {
            return Unrepeatable.NO_EQUAL_FORM;
        }
        // RETURNING may change the order of the rows, which such a subquery could notice.
        Method ofSeveral =
                mayReadOwnTable() ? Unrepeatable.SUBQUERY_IN_SET : returned(rows, Unrepeatable.SUBQUERY_IN_SET);
        int firstValue = source.parameterCount() + table().keyWidth();
        SqlFragment results = SqlFragment.of("SELECT " + table().keyList(""));
        List<SqlFragment> assignments = new ArrayList<>();
        for (int at = write.set() + 1; at < where; at = tokens.findComma(at, where) + 1) {
            if (!tokens.isName(at)) {
                return ofSeveral; // a list of columns
            }
            // The plus keeps an affinity from converting the value on its way out.
            results = results.then(", +(")
                    .then(source.cut(at + 2, tokens.findComma(at, where)))
                    .then(")");
            assignments.add(source.cut(at, at + 2).then(SqlFragment.parameter(firstValue + assignments.size())));
        }
        SqlFragment query = limited(results.then(rows).then(source.cut(write.order(), tokens.size())), 1);
        SqlFragment update = source.cut(write.start, write.afterTarget)
                .then("SET")
                .then(SqlFragment.join(", ", assignments))
                .then("WHERE")
                .then(table().hasKey(source.parameterCount()))
                .then(source.cut(write.returning, write.order()));
        return schema.accepts(query.sql())
                ? new WritePlan.Computed(query, update, ofSeveral)
                : Unrepeatable.NO_EQUAL_FORM;
    }

    private boolean needsJsonValues() throws SQLException {
        return write.passesJsonOn(effects, schema) && schema.mayMakeJson(tokens, 0, write.where());
    }

    /** Whether a subquery in WITH or SET may read the table, also through a view or a virtual table. */
    private boolean mayReadOwnTable() {
        String names = IntStream.concat(IntStream.range(0, write.start), IntStream.range(write.set(), write.where()))
                .filter(tokens::mayBeTable)
                .mapToObj(at -> Token.quoted(tokens.name(at)))
                .collect(Collectors.joining(" "));
        return schema.catalog().objectsNamedIn(names).stream()
                .anyMatch(object -> object.isVirtualTable()
                        || AsciiCase.lower(object.name()).equals(write.table));
    }

    /** @param rows the FROM and WHERE of a query for its rows */
    private Method returned(SqlFragment rows, Unrepeatable otherwise) throws SQLException {
        if (!dependsOnlyOnNewValues()) {
            return otherwise;
        }
        List<String> columns =
                write.assigned().stream().sorted().map(Token::quoted).toList();
        String assignments = IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i) + " = " + NEW_VALUES + ".column" + (i + 2))
                .collect(Collectors.joining(", "));
        SqlFragment count = SqlFragment.of("SELECT count(*) FROM (")
                .then(limited(SqlFragment.of("SELECT 1").then(rows), WritePlan.MAX_LISTED_ROWS))
                .then(")");
        SqlFragment probe = source.cut(0, write.returning)
                .then("RETURNING " + table().rowid() + ", " + String.join(", ", columns))
                .then(source.cut(write.order(), tokens.size()));
        SqlFragment before = source.cut(write.start, write.afterTarget).then("SET " + assignments + " FROM (VALUES");
        SqlFragment after = SqlFragment.of(
                        ") AS " + NEW_VALUES + " WHERE " + qualifiedKey() + " = " + NEW_VALUES + ".column1")
                .then(source.cut(write.returning, write.order()));
        return schema.accepts(count.sql()) && schema.accepts(probe.sql())
                ? new WritePlan.Returned(count, probe, before, after, otherwise)
                : otherwise;
    }

    /** Whether all that an UPDATE does follows from the rows that it returns: it skips none, and their order can't fail it. */
    private boolean dependsOnlyOnNewValues() throws SQLException {
        return table().reportsRows()
                && write.resolution.isEmpty()
                && !table().hidesConflicts()
                && !table().mayChangeUniqueKey(write.assigned())
                && !effects.hasEarlyTriggers()
                && !effects.mayFailPartly()
                && !effects.mayRollBack()
                && !needsJsonValues();
    }

    /** A statement needs a search if the update hook doesn't report its row, or only the row's new rowid. */
    private boolean isKeyed(int where) {
        return table().reportsRows()
                && !tokens.hasSubquery(0, tokens.size())
                && !table().isKeyAmong(write.assigned())
                && table().isIdentifiedBy(source.fixedColumns(where + 1, write.returning));
    }

    /** Gives a query the statement's WITH clause, and stops it once it has more rows than are of use. */
    private SqlFragment limited(SqlFragment query, int maxRows) {
        return source.cut(0, write.start).then("SELECT * FROM (").then(query).then(") LIMIT " + (maxRows + 1));
    }

    private Optional<SqlFragment> withCounts() {
        List<SqlFragment> parts = new ArrayList<>();
        int copied = 0;
        for (int at = 0; at < write.returning; at++) {
            boolean isCall =
                    tokens.get(at + 1).isOther('(') && tokens.get(at + 2).isOther(')');
            if (isCall && COUNT_FUNCTIONS.contains(tokens.name(at))) {
                parts.add(source.cut(copied, at));
                parts.add(SqlFragment.parameter(source.parameterCount() + COUNT_FUNCTIONS.indexOf(tokens.name(at))));
                copied = at + 3;
            }
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(SqlFragment.join(" ", parts).then(source.cut(copied, tokens.size())));
    }
}
