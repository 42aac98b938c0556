package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Syntax.Assignment;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.Syntax.Definition;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.DistinctOn;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Insert;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Page;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.syntax.Syntax.Values;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The grammar of statements and their clauses. It takes more than either database does: the node has the last word. */
final class StatementParser {

    private final TokenReader in;
    private final Dialect dialect;
    final ExpressionParser expressions;

    StatementParser(String sql, TokenReader in, Dialect dialect) {
        this.in = in;
        this.dialect = dialect;
        expressions = new ExpressionParser(sql, in, dialect, this);
    }

    Syntax statement() throws SQLException {
        skipSemicolons();
        if (in.accept("EXPLAIN")) {
            in.accept("QUERY", "PLAN");
        }
        Syntax statement = in.sees("CREATE") ? create() : dataStatement();
        skipSemicolons();
        return statement;
    }

    private void skipSemicolons() throws SQLException {
        while (in.sees(";")) {
            in.next();
        }
    }

    private Syntax dataStatement() throws SQLException {
        int start = in.start();
        List<NamedQuery> with = with();
        return switch (in.word(0)) {
            case "INSERT", "REPLACE" -> insert(start, with);
            case "UPDATE" -> update(start, with);
            case "DELETE" -> delete(start, with);
            default -> restOfQuery(start, with, arm());
        };
    }

    boolean seesQuery() {
        return in.seesAny(0, "SELECT", "VALUES", "WITH");
    }

    Query query() throws SQLException {
        in.descend(SyntaxTree.LEVELS_OF_QUERY);
        int start = in.start();
        List<NamedQuery> with = with();
        Query query = restOfQuery(start, with, arm());
        in.descend(-SyntaxTree.LEVELS_OF_QUERY);
        return query;
    }

    private List<NamedQuery> with() throws SQLException {
        if (!in.accept("WITH")) {
            return List.of();
        }
        boolean isRecursive = in.accept("RECURSIVE");
        return in.list(() -> namedQuery(isRecursive));
    }

    private NamedQuery namedQuery(boolean isRecursive) throws SQLException {
        Name name = in.name();
        List<Name> columns = in.names();
        in.expect("AS");
        in.accept("NOT");
        in.accept("MATERIALIZED");
        Query query = subquery().query();
        return new NamedQuery(in.since(name.span().start()), isRecursive, name, columns, query);
    }

    private Subquery subquery() throws SQLException {
        int start = in.start();
        in.expect("(");
        return expressions.closed(start, query());
    }

    Query restOfQuery(int start, List<NamedQuery> with, Syntax first) throws SQLException {
        List<Syntax> arms = new ArrayList<>(List.of(first));
        List<String> operators = new ArrayList<>();
        while (in.seesAny(0, "UNION", "INTERSECT", "EXCEPT")) {
            String operator = in.next().word();
            operators.add(in.accept("ALL") ? operator + " ALL" : operator);
            in.accept("DISTINCT");
            arms.add(arm());
        }
        skipLocks();
        List<Item> order = expressions.order();
        skipLocks();
        List<Expression> limit = new ArrayList<>();
        Optional<Page> page = page(limit);
        skipLocks();
        return new Query(in.since(start), with, arms, operators, order, limit, page);
    }

    /** Reads LIMIT, OFFSET and FETCH in any order, and adds their values to a list. Returns empty for SQLite's form. */
    private Optional<Page> page(List<Expression> values) throws SQLException {
        int start = in.start();
        Optional<Expression> count = Optional.empty();
        Optional<Expression> offset = Optional.empty();
        if (in.sees("LIMIT") && !seesNoLimit()) {
            values.addAll(limit());
            if (values.size() != 2 || dialect == Dialect.SQLITE || !in.acceptAny("ROW", "ROWS")) {
                return Optional.empty();
            }
            return Optional.of(
                    new Page(in.since(start), Optional.of(values.get(0)), Optional.of(values.get(1)), false));
        }
        boolean hasCount = false;
        boolean isOneRow = false;
        while (in.seesPage() || (in.sees("LIMIT") && !hasCount)) {
            if (offset.isEmpty() && in.accept("OFFSET")) {
                offset = Optional.of(expressions.expression());
                values.add(offset.get());
                in.acceptAny("ROW", "ROWS");
                continue;
            } else if (hasCount || in.sees("OFFSET")) {
                throw new TokenReader.Mismatch();
            }
            hasCount = true;
            if (in.accept("LIMIT")) {
                count = in.acceptAny("ALL", "NULL") ? Optional.empty() : Optional.of(expressions.expression());
            } else {
                in.expect("FETCH", in.word(1));
                isOneRow = in.seesAny(0, "ROW", "ROWS");
                count = isOneRow ? Optional.empty() : Optional.of(expressions.expression());
                in.expect(in.sees("ROW") ? "ROW" : "ROWS", "ONLY");
            }
            count.ifPresent(values::add);
        }
        return hasCount || offset.isPresent()
                ? Optional.of(new Page(in.since(start), count, offset, isOneRow))
                : Optional.empty();
    }

    private boolean seesNoLimit() {
        return dialect == Dialect.POSTGRESQL && in.seesAny(1, "ALL", "NULL");
    }

    private List<Expression> limit() throws SQLException {
        List<Expression> values = new ArrayList<>();
        if (in.accept("LIMIT")) {
            do {
                values.add(expressions.expression());
            } while (in.acceptAny("OFFSET", ","));
        }
        return values;
    }

    private void skipLocks() throws SQLException {
        while (in.seesLock()) {
            in.next();
            in.accept("NO");
            in.accept("KEY");
            in.next();
            if (in.accept("OF")) {
                in.list(in::qualifiedName);
            }
            if (!in.accept("NOWAIT") && !in.accept("SKIP", "LOCKED") && in.accept("WAIT")) {
                in.next();
            }
        }
    }

    private Syntax arm() throws SQLException {
        int start = in.start();
        if (in.accept("VALUES")) {
            List<Row> rows = in.list(this::row);
            return new Values(in.since(start), rows);
        }
        return in.sees("(") ? subquery() : select();
    }

    private Row row() throws SQLException {
        int start = in.start();
        in.expect("(");
        List<Expression> items = in.list(expressions::expression);
        in.expect(")");
        return new Row(in.since(start), items);
    }

    private Select select() throws SQLException {
        int start = in.start();
        in.expect("SELECT");
        Optional<DistinctOn> distinctOn = distinctOn();
        boolean isDistinct = !in.accept("ALL") && in.accept("DISTINCT");
        List<Item> items = in.sees("FROM") ? List.of() : in.list(this::item);
        Optional<From> from = in.after("FROM", this::from);
        Optional<Expression> where = where();
        List<Expression> groupBy = in.accept("GROUP", "BY") ? in.list(expressions::expression) : List.of();
        Optional<Expression> having = in.after("HAVING", expressions::expression);
        List<Expression> windows = new ArrayList<>();
        if (in.accept("WINDOW")) {
            do {
                in.name();
                in.expect("AS");
                windows.addAll(expressions.window());
            } while (in.accept(","));
        }
        return new Select(in.since(start), isDistinct, distinctOn, items, from, where, groupBy, having, windows);
    }

    private Optional<DistinctOn> distinctOn() throws SQLException {
        int start = in.start();
        if (dialect == Dialect.SQLITE || !in.accept("DISTINCT", "ON")) {
            return Optional.empty();
        }
        List<Expression> keys = row().items();
        return Optional.of(new DistinctOn(in.since(start), keys));
    }

    private Item item() throws SQLException {
        Expression value = expressions.expression();
        Optional<Name> alias = in.alias();
        return new Item(in.since(value.span().start()), value, alias);
    }

    private Optional<Expression> where() throws SQLException {
        return in.after("WHERE", expressions::expression);
    }

    private From from() throws SQLException {
        int start = in.start();
        List<Join> joins = new ArrayList<>(List.of(join(List.of())));
        while (in.seesAny(0, ",", "JOIN") || TokenReader.JOINS.contains(in.word(0))) {
            List<String> words = new ArrayList<>();
            while (TokenReader.JOINS.contains(in.word(0))) {
                words.add(in.next().word());
            }
            words.add(in.word(0));
            in.expect(in.sees(",") ? "," : "JOIN");
            joins.add(join(words));
        }
        return new From(in.since(start), joins);
    }

    private Join join(List<String> words) throws SQLException {
        int start = in.start();
        Syntax source = in.sees("(") ? parenthesizedSource() : namedSource();
        Optional<Expression> on = seesUpsert() ? Optional.empty() : in.after("ON", expressions::expression);
        List<Name> using = in.word(1).equals("(") && in.accept("USING") ? in.names() : List.of();
        return new Join(in.since(start), source, words, on, using);
    }

    private boolean seesUpsert() {
        return in.sees("ON") && in.word(1).equals("CONFLICT") && in.seesAny(2, "(", "DO", "ON");
    }

    private Syntax parenthesizedSource() throws SQLException {
        int start = in.start();
        in.expect("(");
        if (seesQuery()) {
            return derived(expressions.closed(start, query()));
        }
        in.descend(SyntaxTree.LEVELS_OF_QUERY);
        From inner = from();
        in.descend(-SyntaxTree.LEVELS_OF_QUERY);
        Syntax only = inner.joins().get(0).source();
        if (inner.joins().size() == 1
                && only instanceof Derived first
                && first.alias().isEmpty()
                && first.rows() instanceof Subquery arm) {
            return derived(expressions.closed(start, restOfQuery(arm.span().start(), List.of(), arm)));
        }
        in.expect(")");
        Optional<Name> alias = in.alias();
        if (alias.isPresent() && inner.joins().size() == 1 && only instanceof Table table) {
            return new Table(table.span(), table.name(), alias);
        }
        return inner;
    }

    private Derived derived(Expression rows) throws SQLException {
        Optional<Name> alias = in.alias();
        List<Name> columns = alias.isPresent() ? in.names() : List.of();
        return new Derived(in.since(rows.span().start()), rows, alias, columns);
    }

    private Syntax namedSource() throws SQLException {
        int start = in.start();
        Name name = in.qualifiedName();
        return in.sees("(") ? derived(expressions.call(name)) : table(start, name);
    }

    private Table table(int start, Name name) throws SQLException {
        Optional<Name> alias = in.alias();
        Table table = new Table(in.since(start), name, alias);
        if (!in.accept("NOT", "INDEXED") && in.accept("INDEXED", "BY")) {
            in.name();
        }
        return table;
    }

    /** Reads the table of an UPDATE or DELETE. */
    private Table target() throws SQLException {
        int start = in.start();
        if (in.seesName(1)) {
            in.accept("ONLY");
        }
        return table(start, in.qualifiedName());
    }

    private void skipVerb() throws SQLException {
        in.next();
        if (in.accept("OR")) {
            in.next();
        }
    }

    private Insert insert(int start, List<NamedQuery> with) throws SQLException {
        skipVerb();
        in.expect("INTO");
        Name name = in.qualifiedName();
        Optional<Name> alias = in.after("AS", in::name);
        Table table = new Table(in.since(name.whole().start()), name, alias);
        List<Name> columns = in.seesAny(1, "SELECT", "VALUES", "WITH", "(") ? List.of() : in.names();
        int afterColumns = in.start();
        Optional<Span> overriding =
                in.accept("OVERRIDING", "SYSTEM", "VALUE") ? Optional.of(in.since(afterColumns)) : Optional.empty();
        Optional<Query> rows = in.accept("DEFAULT", "VALUES") ? Optional.empty() : Optional.of(query());
        List<Upsert> upserts = new ArrayList<>();
        while (seesUpsert()) {
            upserts.add(upsert());
        }
        List<Item> returning = returning();
        return new Insert(in.since(start), with, table, columns, overriding, rows, upserts, returning);
    }

    private Upsert upsert() throws SQLException {
        int start = in.start();
        in.expect("ON", "CONFLICT");
        Optional<Name> constraint = constraintOfUpsert();
        List<Expression> target = in.sees("(") ? indexed() : List.of();
        if (in.accept("DO", "NOTHING")) {
            return new Upsert(in.since(start), target, constraint, List.of(), Optional.empty());
        }
        in.expect("DO", "UPDATE", "SET");
        List<Assignment> assignments = in.list(this::assignment);
        Optional<Expression> where = where();
        return new Upsert(in.since(start), target, constraint, assignments, where);
    }

    private Optional<Name> constraintOfUpsert() throws SQLException {
        int start = in.start();
        if (dialect == Dialect.SQLITE || !in.accept("ON", "CONSTRAINT")) {
            return Optional.empty();
        }
        Name name = in.name();
        return Optional.of(new Name(name.text(), "", name.span(), in.since(start)));
    }

    /** Reads the terms and the condition of an index. */
    private List<Expression> indexed() throws SQLException {
        in.expect("(");
        List<Expression> values = in.list(() -> expressions.term().item().value());
        in.expect(")");
        where().ifPresent(values::add);
        return values;
    }

    private Assignment assignment() throws SQLException {
        int start = in.start();
        List<Name> columns = in.sees("(") ? in.names() : List.of(in.name());
        if (!in.accept("==")) {
            in.expect("=");
        }
        Expression value = expressions.expression();
        return new Assignment(in.since(start), columns, value);
    }

    private List<Item> returning() throws SQLException {
        return in.accept("RETURNING") ? in.list(this::item) : List.of();
    }

    private List<Expression> orderAndLimit() throws SQLException {
        List<Expression> values = new ArrayList<>();
        expressions.order().forEach(term -> values.add(term.value()));
        values.addAll(limit());
        return values;
    }

    private Update update(int start, List<NamedQuery> with) throws SQLException {
        skipVerb();
        Table table = target();
        in.expect("SET");
        List<Assignment> assignments = in.list(this::assignment);
        Optional<From> from = in.after("FROM", this::from);
        Optional<Expression> where = where();
        List<Item> returning = returning();
        List<Expression> limit = orderAndLimit();
        return new Update(in.since(start), with, table, assignments, from, where, returning, limit);
    }

    private Delete delete(int start, List<NamedQuery> with) throws SQLException {
        in.expect("DELETE", "FROM");
        Table table = target();
        Optional<From> using = in.after("USING", this::from);
        Optional<Expression> where = where();
        List<Item> returning = returning();
        List<Expression> limit = orderAndLimit();
        return new Delete(in.since(start), with, table, using, where, returning, limit);
    }

    private Create create() throws SQLException {
        int start = in.start();
        in.expect("CREATE");
        in.accept("OR", "REPLACE");
        in.acceptAny("TEMP", "TEMPORARY", "UNIQUE");
        if (!in.seesAny(0, "VIEW", "TABLE", "INDEX", "TRIGGER")) {
            throw new TokenReader.Mismatch();
        }
        Create.Kind kind = Create.Kind.valueOf(in.next().word());
        boolean hasQuery = kind == Create.Kind.VIEW || kind == Create.Kind.TABLE;
        in.accept("IF", "NOT", "EXISTS");
        while (!hasQuery && !in.accept("ON")) {
            in.next();
        }
        Name name = in.qualifiedName();
        List<Name> columns = kind == Create.Kind.VIEW ? in.names() : List.of();
        List<Syntax> parts = new ArrayList<>();
        if (hasQuery) {
            in.expect("AS");
            parts.add(query());
        } else {
            parts.addAll(kind == Create.Kind.INDEX ? indexed() : triggerBody());
        }
        return new Create(in.since(start), kind, new Table(name.whole(), name, Optional.empty()), columns, parts);
    }

    private List<Syntax> triggerBody() throws SQLException {
        List<Syntax> parts = new ArrayList<>();
        in.accept("FOR", "EACH", "ROW");
        in.after("WHEN", expressions::expression).ifPresent(parts::add);
        in.expect("BEGIN");
        while (!in.accept("END")) {
            parts.add(dataStatement());
            in.expect(";");
        }
        return parts;
    }

    Definition definition() throws SQLException {
        int start = in.start();
        boolean isConstraint = in.isAtEnd()
                || in.seesAny(0, "CONSTRAINT", "CHECK", "REFERENCES", "FOREIGN", "PRIMARY", "UNIQUE", "COLLATE", "ON")
                || in.seesAny(in.sees("NOT") ? 1 : 0, "DEFERRABLE")
                || (in.sees("NOT") && in.word(1).equals("NULL"));
        List<Syntax> parts =
                isConstraint ? constraint() : List.of(expressions.term().item().value());
        return new Definition(in.since(start), parts);
    }

    /** Leaves the keywords and the columns of a key to the node. */
    private List<Syntax> constraint() throws SQLException {
        List<Syntax> parts = new ArrayList<>();
        while (!in.isAtEnd()) {
            int start = in.start();
            if (in.accept("CHECK")) {
                parts.add(expressions.parenthesized());
            } else if (in.accept("REFERENCES")) {
                Name table = in.qualifiedName();
                parts.add(new Table(table.whole(), table, Optional.empty()));
            } else if (in.accept("COLLATE")) {
                Name collation = in.qualifiedName();
                parts.add(new Collate(in.since(start), Optional.empty(), collation));
            } else {
                in.anyName();
            }
        }
        return parts;
    }
}
