package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.ForUpdate;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the {@link QueryPlan} of one statement. */
final class QueryPlanner {

    private static final String[] AFTER_TABLE = {
        "ON", "USING", "INDEXED", "NOT", "NATURAL", "LEFT", "RIGHT", "FULL", "INNER", "CROSS"
    };

    /** An item of a FROM clause. The table is empty unless its rows can be locked. */
    private record Item(String alias, Optional<TableShape> table, boolean needsLocks) {}

    private final StatementPlanner schema;
    private final SourceText source;
    private final Tokens tokens;
    private final List<ForUpdate> allClauses;

    /** The locking clauses of the SELECT. */
    private final List<ForUpdate> clauses;

    /** Where the SELECT's parenthesis, or the statement, begins. The positions of its parts follow. */
    private final int group;

    private final int select;
    private final int from;
    private final int where;
    private final int afterWhere;
    private final int end;

    QueryPlanner(String sql, StatementPlanner schema) {
        this.schema = schema;
        source = new SourceText(sql);
        tokens = source.tokens;
        allClauses = ForUpdate.in(tokens);
        group = allClauses.isEmpty() ? 0 : tokens.startOfGroup(allClauses.get(0).start());
        clauses = allClauses.stream()
                .filter(clause -> tokens.startOfGroup(clause.start()) == group)
                .toList();
        end = tokens.find(
                group,
                tokens.size(),
                at -> tokens.get(at).isOther(')')
                        || tokens.areAt(at, "RETURNING")
                        || tokens.areAt(at, "ON", "CONFLICT"));
        select = tokens.find(group, end, "SELECT");
        afterWhere =
                tokens.find(select, clauses.isEmpty() ? end : clauses.get(0).start(), "ORDER", "LIMIT");
        where = tokens.find(select, afterWhere, "WHERE");
        from = tokens.find(select, where, "FROM");
    }

    /** Empty if the rows of the result are not rows of tables, or the SELECT can't run by itself. */
    Optional<QueryPlan> plan() throws SQLException {
        boolean isWhole = select == tokens.verb();
        if (from >= where || combinesRows() || (!isWhole && hasOffset())) {
            return Optional.empty();
        }
        List<Item> items = items();
        List<QueryPlan.Source> sources = sources(items);
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        SqlFragment filtered = filtered(sources);
        SqlFragment query = filtered.then(source.cutWithout(afterWhere, end, allClauses));
        // SQLite accepts HAVING only if the result has an aggregate function.
        if (!schema.accepts(query.sql()) || schema.accepts(filtered.sql() + " HAVING 1")) {
            return Optional.empty();
        }
        if (!isWhole && !schema.accepts(withStrictNames(query.sql()))) {
            return Optional.empty();
        }
        boolean isKeyed = isWhole
                && select == 0
                && items.size() == 1
                && !tokens.hasSubquery(1, end)
                && source.cut(select, from).sources().isEmpty()
                && sources.get(0).table().isIdentifiedBy(source.fixedColumns(where + 1, afterWhere));
        Optional<QueryPlan.Outer> outer = isWhole
                ? Optional.empty()
                : Optional.of(new QueryPlan.Outer(
                        source.cut(0, where).then(condition()), source.cutWithout(afterWhere, tokens.size(), clauses)));
        return Optional.of(new QueryPlan(query, sources, isKeyed, source.parameters(), outer));
    }

    /** By itself, a subquery would read a column of an outer query in double quotes as a text, and one named TRUE as 1. */
    private String withStrictNames(String query) {
        StringJoiner strict = new StringJoiner("");
        int copied = 0;
        for (Token token : SqlLexer.tokens(query)) {
            boolean isTruth = token.isWord("TRUE") || token.isWord("FALSE");
            if (query.charAt(token.start()) == '"' || (isTruth && mayBeColumn(token.text()))) {
                strict.add(query.substring(copied, token.start()))
                        .add("`" + token.text().replace("`", "``") + "`");
                copied = token.end();
            }
        }
        return strict.add(query.substring(copied)).toString();
    }

    /** A name that is a keyword can't be defined without quotes. */
    private boolean mayBeColumn(String name) {
        return Stream.concat(Stream.of(source.sql), schema.definitions().stream())
                .flatMap(sql -> SqlLexer.tokens(sql).stream())
                .anyMatch(token ->
                        token.kind() == Token.Kind.QUOTED && token.text().equalsIgnoreCase(name));
    }

    private static String keyOf(QueryPlan.Source locked) {
        return locked.table().keyList(locked.alias());
    }

    private boolean combinesRows() {
        return tokens.areAt(select + 1, "DISTINCT")
                || tokens.find(group, end, "GROUP", "HAVING", "UNION", "INTERSECT", "EXCEPT") < end
                || IntStream.range(select, from)
                        .anyMatch(at -> tokens.get(at).isOther(')') && tokens.areAt(at + 1, "OVER"));
    }

    /** Restricted to the rows that it has found, such a SELECT would skip them. */
    private boolean hasOffset() {
        int limit = tokens.find(afterWhere, end, "LIMIT");
        int afterLimit = tokens.find(limit, end, "FOR");
        return tokens.find(limit, afterLimit, "OFFSET") < afterLimit
                || tokens.findComma(limit, afterLimit) < afterLimit;
    }

    private List<Item> items() throws SQLException {
        List<Item> items = new ArrayList<>();
        int at = from + 1;
        while (at < where) {
            int next = tokens.find(at, where, i -> tokens.get(i).isOther(',') || tokens.areAt(i, "JOIN"));
            int name = tokens.get(at + 1).isOther('.') ? at + 2 : at;
            boolean isFunction = tokens.isName(name) && tokens.get(name + 1).isOther('(');
            int alias = tokens.after(isFunction ? name + 1 : name);
            alias += tokens.areAt(alias, "AS") ? 1 : 0;
            boolean hasAlias = alias < next && !tokens.isAnyAt(alias, AFTER_TABLE);
            boolean isStored = tokens.isName(name) && !isFunction && !tokens.definesCommonTable(tokens.name(name));
            Optional<TableShape> table = isStored ? schema.table(tokens.name(name)) : Optional.empty();
            boolean needsLocks =
                    !isFunction && table.filter(TableShape::isTemporary).isEmpty();
            items.add(
                    new Item(tokens.name(hasAlias ? alias : name), table.filter(TableShape::hasRowLocks), needsLocks));
            at = next + 1;
        }
        return items;
    }

    /** Empty if the rows of one of them can't be locked. Those of a function or a TEMP table need no locks. */
    private List<QueryPlan.Source> sources(List<Item> items) {
        List<QueryPlan.Source> sources = new ArrayList<>();
        for (Item item : items) {
            List<ForUpdate> own = clauses.stream()
                    .filter(clause -> appliesTo(clause, item, items))
                    .toList();
            if (!item.needsLocks || (own.isEmpty() && !clauses.isEmpty())) {
                continue;
            } else if (item.table.isEmpty()) {
                return List.of();
            }
            TableShape table = item.table.get();
            sources.add(new QueryPlan.Source(
                    table,
                    item.alias,
                    StatementPlanner.strongest(own),
                    own.stream().anyMatch(ForUpdate::skipsLocked)));
        }
        return sources;
    }

    /** An OF with other names, such as the columns that Oracle and H2 take there, stands for all tables. */
    private static boolean appliesTo(ForUpdate clause, Item item, List<Item> items) {
        return clause.of().isEmpty()
                || clause.of().contains(item.alias)
                || !items.stream().map(Item::alias).toList().containsAll(clause.of());
    }

    /** Returns the SELECT up to the end of its condition, with the keys and the filters of SKIP LOCKED. */
    private SqlFragment filtered(List<QueryPlan.Source> sources) {
        int start = group == 0 ? select : group;
        SqlFragment text = source.cutWithout(0, tokens.verb(), allClauses).then(source.cut(start, from));
        for (QueryPlan.Source locked : sources) {
            text = text.then(", " + keyOf(locked));
        }
        text = text.then(source.cut(from, where)).then(condition());
        for (int i = 0; i < sources.size(); i++) {
            if (sources.get(i).skipsLocked()) {
                text = text.then("AND " + FreeRowFilter.NAME + "(" + i + ", " + keyOf(sources.get(i)) + ")");
            }
        }
        return text;
    }

    private SqlFragment condition() {
        return where == afterWhere
                ? SqlFragment.of("WHERE 1")
                : SqlFragment.of("WHERE (")
                        .then(source.cut(where + 1, afterWhere))
                        .then(")");
    }
}
