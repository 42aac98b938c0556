package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.SqlScanner.Kind;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.SortTerm;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.TokenReader.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The grammar of expressions, read by the precedence of their operators. */
final class ExpressionParser {

    private static final Set<String> LITERAL_TYPES =
            Set.of(("DATE TIME TIMESTAMP TIMESTAMPTZ UUID INTERVAL BOOL BOOLEAN SMALLINT INT"
                            + " INTEGER BIGINT INT2 INT4 INT8 NUMERIC DECIMAL REAL FLOAT4 FLOAT8 TEXT VARCHAR CHAR BYTEA JSON JSONB")
                    .split(" "));

    private final String sql;
    private final TokenReader in;
    private final Dialect dialect;
    private final StatementParser statements;
    private final ParameterNumbers numbers = new ParameterNumbers();
    final List<Parameter> parameters = new ArrayList<>();
    final Map<Span, SortTerm> sortTerms = new LinkedHashMap<>();
    final List<Expression> rangeKeys = new ArrayList<>();

    ExpressionParser(String sql, TokenReader in, Dialect dialect, StatementParser statements) {
        this.sql = sql;
        this.in = in;
        this.dialect = dialect;
        this.statements = statements;
    }

    Expression expression() throws SQLException {
        return above(Dialect.NONE);
    }

    /** Reads an expression whose operators bind more tightly than a level. */
    private Expression above(int level) throws SQLException {
        return continued(operand(), level);
    }

    private Expression continued(Expression first, int level) throws SQLException {
        Expression left = first;
        for (String operator = operator(); dialect.precedence(operator) > level; operator = operator()) {
            left = operation(left, operator);
        }
        return left;
    }

    private String operator() {
        if (in.sees("NOT") && in.seesAny(1, "BETWEEN", "IN", "LIKE", "ILIKE", "GLOB", "REGEXP", "MATCH", "NULL")) {
            return in.word(1).equals("NULL") ? "NOTNULL" : in.word(1);
        }
        if (in.word(0).startsWith("??")) {
            return in.word(0).substring(1);
        } else if (in.peek(0).kind() == Kind.PARAMETER && in.peek(0).text().equals("?")) { // no operand can stand here
            return in.seesAny(1, "|", "&") ? "?" + in.word(1) : "?";
        }
        return in.sees("AT") && in.word(1).equals("TIME") ? "AT TIME ZONE" : in.word(0);
    }

    private Expression operation(Expression left, String operator) throws SQLException {
        int start = left.span().start();
        int level = dialect.precedence(operator);
        int operatorStart = in.start();
        boolean isNegated = in.accept("NOT");
        in.next();
        switch (operator) {
            case "ISNULL", "NOTNULL" -> {
                return new Unary(in.since(start), operator, left);
            }
            case "::" -> {
                String type = typeName();
                return new Cast(in.since(start), left, type, false);
            }
            case "COLLATE" -> {
                Name collation = in.qualifiedName();
                return new Collate(in.since(start), Optional.of(left), collation);
            }
            case "BETWEEN" -> {
                Expression low = above(Dialect.NOT);
                in.expect("AND");
                Expression high = above(level);
                return new Between(in.since(start), left, isNegated, low, high);
            }
            case "IN" -> {
                in.descend(1);
                Syntax set = in.sees("(") ? parenthesized() : tableOrCall();
                in.descend(-1);
                return new In(in.since(start), left, isNegated, set);
            }
            case "LIKE", "ILIKE", "GLOB", "REGEXP", "MATCH" -> {
                Expression pattern = above(level);
                Optional<Expression> escape = in.after("ESCAPE", () -> above(level));
                return new Like(in.since(start), left, isNegated, operator, pattern, escape);
            }
            default -> {
                // To PostgreSQL, a IS NULL = b is (a IS NULL) = b. SQLite takes any operand after IS.
                boolean isPostfix = dialect == Dialect.POSTGRESQL
                        && operator.equals("IS")
                        && in.seesAny(in.sees("NOT") ? 1 : 0, "NULL", "TRUE", "FALSE");
                String spelling = restOfOperator(operator);
                Span place = in.since(operatorStart);
                Expression right = isPostfix ? operand() : above(level);
                return new Binary(in.since(start), left, spelling, place, right);
            }
        }
    }

    private String restOfOperator(String operator) throws SQLException {
        if (operator.equals("AT TIME ZONE")) {
            in.expect("TIME", "ZONE");
        } else if (operator.equals("?|") || operator.equals("?&")) {
            in.acceptAny("|", "&");
        }
        return switch (operator) {
            case "IS" -> in.accept("NOT") == in.accept("DISTINCT", "FROM") ? "IS" : "IS NOT";
            case "==" -> "=";
            case "!=" -> "<>";
            default -> operator;
        };
    }

    private Syntax tableOrCall() throws SQLException {
        Name name = in.qualifiedName();
        return in.sees("(") ? call(name) : new Table(name.whole(), name, Optional.empty());
    }

    private Expression operand() throws SQLException {
        Token token = in.peek(0);
        if (token.kind() == Kind.NUMBER) {
            return number(in.start(), "");
        } else if (token.kind() == Kind.PARAMETER) {
            return parameter();
        } else if (token.kind() == Kind.BLOB
                || (token.kind() == Kind.TEXT && !in.word(1).equals("."))) {
            return literal(token.kind() == Kind.BLOB ? Literal.Kind.BLOB : Literal.Kind.TEXT, token.text());
        }
        in.descend(1);
        Expression operand = switch (token.word()) {
            case "(" -> parenthesized();
            case "+", "-", "~", "NOT", "EXISTS" -> prefixed();
            case "*" -> new Star(in.next().span(), "");
            case "CASE" -> choice();
            case "NULL" -> literal(Literal.Kind.NULL, token.word());
            case "DEFAULT" -> literal(Literal.Kind.DEFAULT, token.word());
            case "TRUE", "FALSE" -> literal(Literal.Kind.BOOLEAN, token.word());
            default -> named();
        };
        in.descend(-1);
        return operand;
    }

    private Literal literal(Literal.Kind kind, String value) throws SQLException {
        return new Literal(in.next().span(), kind, value);
    }

    private Literal number(int start, String sign) throws SQLException {
        String digits = in.next().text();
        boolean isHex = digits.startsWith("0x") || digits.startsWith("0X");
        boolean isWhole = isHex || !(digits.contains(".") || digits.contains("e") || digits.contains("E"));
        return new Literal(in.since(start), isWhole ? Literal.Kind.INTEGER : Literal.Kind.DECIMAL, sign + digits);
    }

    private Parameter parameter() throws SQLException {
        Token token = in.peek(0);
        int number = numbers.add(token.text());
        if (number == 0 || token.text().indexOf('$', 1) > 0) { // the second begins a text in dollar quotes
            throw new TokenReader.Mismatch();
        }
        Parameter parameter = new Parameter(in.next().span(), number);
        parameters.add(parameter);
        return parameter;
    }

    private Expression prefixed() throws SQLException {
        int start = in.start();
        String operator = in.next().word();
        boolean isSign = operator.equals("-") || operator.equals("+");
        if (isSign && in.peek(0).kind() == Kind.NUMBER && !in.word(1).equals("::")) {
            return number(start, operator);
        }
        Expression operand = above(dialect.prefixPrecedence(operator));
        return new Unary(in.since(start), operator, operand);
    }

    /** Reads a subquery or a row. Only what follows {@code ((SELECT 1)} tells which it is. */
    Expression parenthesized() throws SQLException {
        int start = in.start();
        in.expect("(");
        List<Expression> items = new ArrayList<>();
        if (statements.seesQuery()) {
            return closed(start, statements.query());
        } else if (!in.sees(")")) {
            do {
                items.add(continued(operand(), Dialect.NONE));
            } while (in.accept(","));
        }
        if (items.size() == 1 && items.get(0).bare() instanceof Subquery first && !in.sees(")")) {
            Subquery arm = new Subquery(items.get(0).span(), first.query());
            return closed(start, statements.restOfQuery(arm.span().start(), List.of(), arm));
        }
        in.expect(")");
        return new Row(in.since(start), items);
    }

    Subquery closed(int start, Syntax.Query query) throws SQLException {
        in.expect(")");
        return new Subquery(in.since(start), query);
    }

    private Case choice() throws SQLException {
        int start = in.start();
        in.expect("CASE");
        Optional<Expression> operand = in.sees("WHEN") ? Optional.empty() : Optional.of(expression());
        List<Expression> whens = new ArrayList<>();
        List<Expression> results = new ArrayList<>();
        do {
            in.expect("WHEN");
            whens.add(expression());
            in.expect("THEN");
            results.add(expression());
        } while (in.sees("WHEN"));
        if (in.accept("ELSE")) {
            results.add(expression());
        }
        in.expect("END");
        return new Case(in.since(start), operand, whens, results);
    }

    /** Nested calls recurse through this method and {@link #call}, so all else has methods of its own, to spare the stack. */
    private Expression named() throws SQLException {
        Optional<Expression> special = specialForm();
        if (special.isPresent()) {
            return special.get();
        }
        boolean isWord = in.peek(0).kind() == Kind.WORD;
        Name name = in.sees("ALL") && in.word(1).equals("(") ? in.anyName() : in.qualifiedName();
        return in.sees("(") ? call(name) : withoutArguments(name, isWord);
    }

    /** Reads an expression that begins with a keyword, if one follows. */
    private Optional<Expression> specialForm() throws SQLException {
        int start = in.start();
        if (in.accept("CAST", "(")) {
            Expression value = expression();
            in.expect("AS");
            String type = anyTypeName();
            in.expect(")");
            return Optional.of(new Cast(in.since(start), value, type, true));
        } else if (in.accept("ARRAY", "[")) {
            List<Expression> items = in.sees("]") ? List.of() : in.list(this::expression);
            in.expect("]");
            return Optional.of(special(start, "ARRAY", items));
        } else if (in.word(3).equals("FROM") && in.peek(2).kind() != Kind.SYMBOL && in.accept("EXTRACT", "(")) {
            Literal field = literal(Literal.Kind.TEXT, in.peek(0).text());
            in.expect("FROM");
            Expression moment = expression();
            in.expect(")");
            return Optional.of(special(start, "EXTRACT", List.of(field, moment)));
        } else if (dialect == Dialect.POSTGRESQL && seesTrimmedSide()) {
            return Optional.of(trim());
        } else if (dialect == Dialect.POSTGRESQL && in.accept("POSITION", "(")) {
            Expression part = above(dialect.precedence("IN"));
            in.expect("IN");
            Expression text = expression();
            in.expect(")");
            return Optional.of(special(start, "POSITION", List.of(part, text)));
        } else if (in.accept("NEXT", "VALUE", "FOR")) {
            Name sequence = in.qualifiedName();
            return Optional.of(sequenceCall(start, "NEXTVAL", sequence.text(), sequence.whole()));
        } else if (seesTypedLiteral()) {
            return Optional.of(typedLiteral());
        }
        return Optional.empty();
    }

    private Expression withoutArguments(Name name, boolean isWord) throws SQLException {
        int start = name.whole().start();
        if (in.accept(".", "*")) {
            return new Star(in.since(start), name.text());
        } else if (isWord && name.qualifier().isEmpty() && isClock(name.key())) {
            return special(start, name.key(), List.of());
        } else if (dialect == Dialect.POSTGRESQL
                && !name.qualifier().isEmpty()
                && (name.is("NEXTVAL") || name.is("CURRVAL"))) {
            return sequenceCall(start, name.key(), name.qualifier(), name.whole());
        }
        return new Reference(name.whole(), name);
    }

    private boolean seesTrimmedSide() {
        return in.sees("TRIM") && in.seesAny(2, "BOTH", "LEADING", "TRAILING") && !in.seesAny(3, ",", ")");
    }

    /** Reads {@code trim(LEADING '0' FROM code)} as {@code ltrim(code, '0')}. */
    private Call trim() throws SQLException {
        int start = in.start();
        in.expect("TRIM", "(");
        String function = switch (in.next().word()) {
            case "LEADING" -> "LTRIM";
            case "TRAILING" -> "RTRIM";
            default -> "BTRIM";
        };
        List<Expression> arguments = new ArrayList<>(in.sees("FROM") ? List.of() : List.of(expression()));
        in.expect("FROM");
        arguments.add(0, expression());
        in.expect(")");
        return special(start, function, arguments);
    }

    private boolean isClock(String word) {
        return switch (word) {
            case "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME" -> true;
            case "LOCALTIMESTAMP", "LOCALTIME", "SYSDATE" -> dialect == Dialect.POSTGRESQL;
            default -> false;
        };
    }

    private Call special(int start, String function, List<Expression> arguments) {
        return new Call(
                in.since(start), function, in.since(start), arguments, List.of(), Optional.empty(), false, false);
    }

    private Call sequenceCall(int start, String function, String sequence, Span place) {
        String quoted = '"' + sequence.replace("\"", "\"\"") + '"';
        return special(start, function, List.of(new Literal(place, Literal.Kind.TEXT, quoted)));
    }

    /** To SQLite, {@code date 'day'} is a column with an alias. */
    private boolean seesTypedLiteral() {
        if (dialect == Dialect.SQLITE || !LITERAL_TYPES.contains(in.word(0))) {
            return false;
        }
        int ahead = in.word(1).equals("(") && in.peek(2).kind() == Kind.NUMBER ? 4 : 1;
        return in.peek(in.seesAny(ahead, "WITH", "WITHOUT") ? ahead + 3 : ahead).kind() == Kind.TEXT;
    }

    private Cast typedLiteral() throws SQLException {
        int start = in.start();
        boolean isInterval = in.sees("INTERVAL");
        String type = typeName();
        Literal text = literal(Literal.Kind.TEXT, in.peek(0).text());
        if (isInterval && in.seesAny(0, "YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND")) {
            text = new Literal(
                    text.span(), text.kind(), text.value() + " " + in.next().word());
        }
        return new Cast(in.since(start), text, type, false);
    }

    /** Reads a type that nothing delimits. */
    private String typeName() throws SQLException {
        int start = in.start();
        in.qualifiedName();
        in.acceptAny("VARYING", "PRECISION");
        skipSize();
        if (in.word(1).equals("TIME") && in.acceptAny("WITH", "WITHOUT")) {
            in.expect("TIME", "ZONE");
        }
        while (in.accept("[")) {
            in.expect("]");
        }
        return sql.substring(start, in.since(start).end());
    }

    /** In CAST, SQLite takes any words for a type. */
    private String anyTypeName() throws SQLException {
        int start = in.start();
        while (!in.sees(")")) {
            in.next();
            skipSize();
        }
        return sql.substring(start, in.since(start).end());
    }

    /** H2 has MAX, and a unit after a length. */
    private void skipSize() throws SQLException {
        if (in.accept("(")) {
            do {
                in.acceptAny("+", "-");
                if (!in.accept("MAX") && in.next().kind() != Kind.NUMBER) {
                    throw new TokenReader.Mismatch();
                }
                in.acceptAny("CHAR", "BYTE");
            } while (in.accept(","));
            in.expect(")");
        }
    }

    Call call(Name name) throws SQLException {
        List<Expression> arguments = new ArrayList<>();
        List<Expression> modifiers = new ArrayList<>();
        boolean isDistinct = false;
        if ((name.is("ANY") || name.is("ALL")) && in.seesAny(1, "SELECT", "WITH", "VALUES")) {
            arguments.add(parenthesized());
        } else {
            in.expect("(");
            isDistinct = !in.accept("ALL") && in.accept("DISTINCT");
            if (!in.sees(")")) {
                do {
                    arguments.add(argument());
                } while (in.accept(","));
            }
            if (dialect == Dialect.POSTGRESQL && name.is("SUBSTRING") && arguments.size() == 1 && !in.sees(")")) {
                return substring(name.whole().start(), arguments.get(0));
            }
            order().forEach(term -> modifiers.add(term.value()));
            in.expect(")");
        }
        return restOfCall(name, arguments, modifiers, isDistinct);
    }

    private Call restOfCall(Name name, List<Expression> arguments, List<Expression> modifiers, boolean isDistinct)
            throws SQLException {
        Optional<Expression> filter = Optional.empty();
        if (in.accept("FILTER", "(", "WHERE")) {
            filter = Optional.of(expression());
            modifiers.add(filter.get());
            in.expect(")");
        }
        boolean isWindow = (in.word(1).equals("(") || in.seesName(1)) && in.accept("OVER");
        if (isWindow && in.sees("(")) {
            modifiers.addAll(window());
        } else if (isWindow) {
            in.name();
        }
        return new Call(
                in.since(name.whole().start()),
                name.key(),
                name.whole(),
                arguments,
                modifiers,
                filter,
                isDistinct,
                isWindow);
    }

    private Expression argument() throws SQLException {
        if (dialect == Dialect.SQLITE
                || !in.seesName(0)
                || !in.word(1).equals("=")
                || !in.word(2).equals(">")) {
            return expression();
        }
        Literal name = literal(Literal.Kind.TEXT, in.word(0));
        Span arrow = in.next().span().through(in.next().span());
        Expression value = expression();
        return new Binary(in.since(name.span().start()), name, "=>", arrow, value);
    }

    /** Reads the rest of {@code substring(text FROM 2 FOR 3)}. */
    private Call substring(int start, Expression text) throws SQLException {
        List<Expression> arguments = new ArrayList<>(List.of(text));
        Optional<Expression> from = in.after("FROM", this::expression);
        from.ifPresent(arguments::add);
        in.after("FOR", this::expression).ifPresent(arguments::add);
        in.expect(")");
        return special(start, from.isPresent() ? "SUBSTRING" : "LEFT", arguments);
    }

    /** Reads the definition of a window, and returns its expressions. */
    List<Expression> window() throws SQLException {
        List<Expression> values = new ArrayList<>();
        in.expect("(");
        if (in.seesName(0) && !in.seesAny(0, "PARTITION", "ROWS", "RANGE", "GROUPS")) {
            in.name();
        }
        if (in.accept("PARTITION", "BY")) {
            values.addAll(in.list(this::expression));
        }
        List<Expression> keys = order().stream().map(Item::value).toList();
        values.addAll(keys);
        boolean isRange = in.sees("RANGE");
        if (in.acceptAny("ROWS", "RANGE", "GROUPS")) {
            in.accept("BETWEEN");
            do {
                if (!in.accept("CURRENT", "ROW") && !in.accept("UNBOUNDED")) {
                    values.add(above(Dialect.NOT));
                    if (isRange) {
                        rangeKeys.addAll(keys);
                    }
                }
                in.acceptAny("PRECEDING", "FOLLOWING");
            } while (in.accept("AND"));
            if (in.accept("EXCLUDE") && !in.accept("NO", "OTHERS") && !in.accept("CURRENT", "ROW")) {
                in.next();
            }
        }
        in.expect(")");
        return values;
    }

    /** Reads ORDER BY, if it follows. */
    List<Item> order() throws SQLException {
        List<SortTerm> terms = in.accept("ORDER", "BY") ? in.list(this::term) : List.of();
        terms.forEach(term -> sortTerms.put(term.item().value().span(), term));
        return terms.stream().map(SortTerm::item).toList();
    }

    SortTerm term() throws SQLException {
        Expression value = expression();
        boolean isDescending = !in.accept("ASC") && in.accept("DESC");
        boolean placesNulls = in.accept("NULLS");
        if (placesNulls) {
            in.next();
        }
        return new SortTerm(
                new Item(in.since(value.span().start()), value, Optional.empty()), isDescending, placesNulls);
    }
}
