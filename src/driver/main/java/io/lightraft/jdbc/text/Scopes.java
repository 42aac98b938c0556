package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the tables and subqueries to which the names in each part of a statement may refer. */
final class Scopes {

    /** An item of a FROM clause, or the table that the statement writes. */
    record Relation(String alias, Rows rows) {}

    sealed interface Rows {}

    record Table(String name) implements Rows {}

    /** @param names those that WITH gives to the columns, if any */
    record Subquery(Range query, List<String> names) implements Rows {}

    /** One SELECT, or the statement around all of them. */
    static final class Scope {
        final @Nullable Scope outer;
        final List<Range> selected;
        final List<Relation> relations = new ArrayList<>();

        private Scope(@Nullable Scope outer, List<Range> selected) {
            this.outer = outer;
            this.selected = selected;
        }
    }

    /** A query of a WITH clause, and the token before which its name is valid. */
    private record NamedQuery(String name, Subquery rows, int end) {}

    private final Tokens tokens;
    private final Operands operands;
    private final List<Scope> byToken = new ArrayList<>();
    private final Deque<NamedQuery> namedQueries = new ArrayDeque<>();
    private final Set<String> tables = new LinkedHashSet<>();

    /** The parentheses, or -1 for none, in which a comma is followed by a table. */
    private final Set<Integer> levelsInFrom = new HashSet<>();

    private final List<Integer> written = new ArrayList<>();

    /** Has the rows {@code new} and {@code old} of a trigger. */
    private final Scope trigger = new Scope(null, List.of());

    /** The statement that is being read. A trigger has several. */
    private Scope statement = new Scope(trigger, List.of());

    Scopes(Tokens tokens) {
        this.tokens = tokens;
        operands = new Operands(tokens);
        for (int at = 0; at < tokens.size(); at++) {
            byToken.add(findScope(at));
            read(at);
        }
    }

    Scope at(int token) {
        return token < 0 ? statement : byToken.get(token);
    }

    /** Returns the tokens that name the table of an INSERT or UPDATE. */
    List<Integer> written() {
        return written;
    }

    /** Returns the tables and views that the statement reads, writes or defines. */
    Set<String> tables() {
        return tables;
    }

    /** Whether the statement creates an object of such a type. */
    boolean creates(String... types) {
        return tokens.is(0, "CREATE") && tokens.is(tokens.is(1, "UNIQUE", "TEMP", "TEMPORARY") ? 2 : 1, types);
    }

    private Scope findScope(int token) {
        if (tokens.is(token, ";") && creates("TRIGGER")) {
            statement = new Scope(trigger, List.of());
        }
        if (tokens.is(token, "SELECT")) {
            return new Scope(at(tokens.parent(token)), operands.selected(token));
        } else if (tokens.is(token, ")")) {
            return at(tokens.partner(token));
        }
        return endsInsertedRows(token) ? statement : at(token - 1);
    }

    boolean endsInsertedRows(int token) {
        return tokens.is(token, "RETURNING", ";")
                || (tokens.is(token, "ON") && tokens.is(token + 1, "CONFLICT") && tokens.is(token + 2, "(", "DO"));
    }

    private void read(int at) {
        int level = tokens.parent(at);
        if (tokens.is(at, "FROM") && operands.startsClause(at)) {
            levelsInFrom.add(level);
            addRelation(at + 1, at(at));
        } else if (tokens.is(at, "JOIN") || (tokens.is(at, ",") && levelsInFrom.contains(level))) {
            addRelation(at + 1, at(at));
        } else if (tokens.is(at, "INTO")
                || (tokens.is(at, "UPDATE") && (at == 0 || tokens.is(at - 1, ")", ";", "BEGIN")))) {
            addWritten(operands.lastName(tokens.is(at + 1, "OR") ? at + 3 : at + 1));
        } else if (tokens.is(at, "ON") && creates("TRIGGER") && trigger.relations.isEmpty()) {
            Table table = new Table(tokens.name(operands.lastName(at + 1)));
            trigger.relations.addAll(List.of(new Relation("new", table), new Relation("old", table)));
        } else if (tokens.is(at, "ON") && creates("INDEX")) {
            statement.relations.add(new Relation(tokens.name(at + 1), new Table(tokens.name(at + 1))));
        } else if (tokens.is(at, "AS") && tokens.is(at + 1, "(", "MATERIALIZED", "NOT")) {
            addNamedQuery(at);
        } else if (tokens.is(at, "TABLE", "VIEW") && tokens.is(at - 1, "CREATE", "VIRTUAL", "ALTER", "DROP")) {
            int beforeName = tokens.is(at + 1, "IF") ? tokens.find(at, tokens.size(), "EXISTS") : at;
            tables.add(tokens.name(operands.lastName(beforeName + 1)));
        } else if (tokens.is(at, "SET", "FOR") || (operands.startsClause(at) && !tokens.is(at, "ON", ")"))) {
            levelsInFrom.remove(level);
        }
    }

    private void addWritten(int name) {
        written.add(name);
        Table table = new Table(tokens.name(name));
        tables.add(table.name);
        statement.relations.add(new Relation(aliasAfter(name), table));
        statement.relations.add(new Relation("excluded", table));
    }

    /** Reads {@code name [(columns)] AS [[NOT] MATERIALIZED] (query)}. */
    private void addNamedQuery(int as) {
        int open = tokens.find(as, tokens.size(), "(");
        int afterName = tokens.is(as - 1, ")") ? tokens.partner(as - 1) : as;
        int level = tokens.parent(as);
        if (operands.opensQuery(open)) {
            namedQueries.push(new NamedQuery(
                    tokens.name(afterName - 1),
                    new Subquery(operands.inside(open), operands.names(afterName)),
                    level < 0 ? tokens.size() : tokens.partner(level)));
        }
    }

    private void addRelation(int first, Scope scope) {
        int name = operands.lastName(first);
        if (operands.opensQuery(first)) {
            Subquery rows = new Subquery(operands.inside(first), List.of());
            scope.relations.add(new Relation(aliasAfter(tokens.partner(first)), rows));
        } else if (tokens.is(first, "(")) { // a join in parentheses
            levelsInFrom.add(first);
            addRelation(first + 1, scope);
        } else if (!tokens.is(name + 1, "(")) { // not a table-valued function
            scope.relations.add(new Relation(aliasAfter(name), rowsNamed(name)));
        }
    }

    private Rows rowsNamed(int name) {
        for (NamedQuery query : namedQueries) {
            if (name < query.end && SqlNames.same(query.name, tokens.name(name))) {
                return query.rows;
            }
        }
        tables.add(tokens.name(name));
        return new Table(tokens.name(name));
    }

    /** Returns the alias that follows a table, or else its own name. */
    private String aliasAfter(int table) {
        int next = table + 1;
        if (tokens.is(next, "AS")) {
            return tokens.name(next + 1);
        }
        boolean isKeyword = operands.startsClause(next)
                || tokens.is(next, "JOIN", "LEFT", "RIGHT", "FULL", "INNER", "CROSS", "NATURAL", "USING", "WINDOW")
                || tokens.is(next, "INDEXED", "NOT", "FOR", "SET", "VALUES", "SELECT", "WITH", "DEFAULT");
        return tokens.name(operands.isName(next) && !isKeyword ? next : table);
    }
}
