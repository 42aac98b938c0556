package io.lightraft.cli.source;

import io.lightraft.cli.source.SourceTable.Column;
import io.lightraft.sql.text.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Translates an expression of an index, a CHECK or a generated column, as the source's catalog prints it. It knows only
 * what means the same in SQLite, and gives up on the rest: division, LIKE, the order of texts, date arithmetic.
 */
final class ExpressionTranslator {

    /** A string, a quoted name, a type of two words, a number, a word, an operator, or any other character. */
    private static final Pattern TOKEN = Pattern.compile("'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"|`(?:[^`]++|``)*+`"
            + "|(?i:character varying|double precision)|\\d+(?:\\.\\d+)?(?!\\w)|[\\w$]+|::|\\[]|[<>=!~|]+|\\S");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Set<String> COMPARISONS = Set.of("=", "<>", "!=", "<", "<=", ">", ">=");

    private enum Type {
        BOOLEAN,
        INTEGER,
        DECIMAL,
        /** The result of arithmetic with decimals, which SQLite does in floating point. */
        INEXACT,
        TEXT,
        /** Can be compared with another column, but not with a literal, whose format differs. */
        DATE,
        /** Can only be tested for NULL. */
        OTHER;

        boolean isExactNumber() {
            return this == INTEGER || this == DECIMAL;
        }
    }

    private record Term(String sql, Type type) {}

    private static final class Untranslatable extends RuntimeException {}

    private final SourceTable table;
    private final Deque<String> tokens = new ArrayDeque<>();

    private ExpressionTranslator(SourceTable table, String expression) {
        this.table = table;
        TOKEN.matcher(expression).results().map(MatchResult::group).forEach(tokens::add);
    }

    /** Translates a condition, or a part of an index. */
    static Optional<String> translate(SourceTable table, String expression) {
        return parse(table, expression)
                .filter(term -> term.type != Type.INEXACT)
                .map(Term::sql);
    }

    /** Translates the value of a generated column. */
    static Optional<String> translateValue(SourceTable table, String expression, ColumnType column) {
        return parse(table, expression).flatMap(term -> storedAs(term, column));
    }

    private static Optional<String> storedAs(Term term, ColumnType column) {
        OptionalInt scale = column.declaration().scale();
        if (column.kind() == ValueKind.DECIMAL && scale.isPresent()) {
            return Optional.of("round(" + term.sql + ", " + scale.getAsInt() + ")");
        }
        boolean needsNoConversion = switch (column.kind()) {
            case INTEGER, BOOLEAN -> term.type == Type.INTEGER || term.type == Type.BOOLEAN;
            case TEXT -> term.type == Type.TEXT;
            default -> false;
        };
        return needsNoConversion ? Optional.of(term.sql) : Optional.empty();
    }

    private static Optional<Term> parse(SourceTable table, String expression) {
        ExpressionTranslator translator = new ExpressionTranslator(table, expression);
        try {
            Term term = translator.logical();
            return translator.tokens.isEmpty() ? Optional.of(term) : Optional.empty();
        } catch (Untranslatable e) {
            return Optional.empty();
        }
    }

    /** AND, OR and NOT have the same precedence everywhere, so they are copied as they come. */
    private Term logical() {
        if (accept("NOT")) {
            return new Term("NOT " + sqlOf(logical(), Type.BOOLEAN), Type.BOOLEAN);
        }
        Term left = comparison();
        for (String operator : List.of("AND", "OR")) {
            if (accept(operator)) {
                String sql = sqlOf(left, Type.BOOLEAN) + " " + operator + " " + sqlOf(logical(), Type.BOOLEAN);
                return new Term(sql, Type.BOOLEAN);
            }
        }
        return left;
    }

    private Term comparison() {
        Term left = sum();
        String rest;
        if (accept("IS")) {
            rest = (accept("NOT") ? "IS NOT " : "IS ") + expect("NULL", "TRUE", "FALSE");
        } else if (accept("BETWEEN")) {
            String low = operand(left, "<");
            rest = "BETWEEN " + low + " " + expect("AND") + " " + operand(left, "<");
        } else if (accept("NOT")) {
            rest = "NOT " + expect("IN") + " " + list(left, "(", ")");
        } else if (accept("IN")) {
            rest = "IN " + list(left, "(", ")");
        } else if (COMPARISONS.contains(String.valueOf(tokens.peek()))) {
            rest = comparisonWith(left, next());
        } else {
            return left;
        }
        return new Term(left.sql + " " + rest, Type.BOOLEAN);
    }

    private String comparisonWith(Term left, String operator) {
        if (operator.equals("=") && accept("ANY")) {
            return "IN " + array(left);
        } else if (operator.equals("<>") && accept("ALL")) {
            return "NOT IN " + array(left);
        }
        return operator + " " + operand(left, operator);
    }

    private String operand(Term left, String operator) {
        Term right = sum();
        boolean isEquality = Set.of("=", "<>", "!=").contains(operator);
        require(
                switch (left.type) {
                    case INTEGER, DECIMAL -> right.type.isExactNumber();
                    case TEXT, BOOLEAN -> right.type == left.type && isEquality;
                    case DATE -> right.type == Type.DATE && kindOf(left).equals(kindOf(right));
                    case INEXACT, OTHER -> false;
                });
        return right.sql;
    }

    private Optional<ValueKind> kindOf(Term date) {
        return table.columns().stream()
                .filter(column -> Token.quoted(column.name()).equals(date.sql))
                .map(column -> column.type().kind())
                .findFirst();
    }

    /** PostgreSQL prints IN as {@code = ANY ((ARRAY['a', 'b'])::text[])}. */
    private String array(Term left) {
        if (accept("ARRAY")) {
            return list(left, "[", "]");
        }
        expect("(");
        String list = array(left);
        if (accept("::")) {
            expect("text");
            expect("[]");
        }
        expect(")");
        return list;
    }

    private String list(Term left, String open, String close) {
        List<String> items = new ArrayList<>();
        expect(open);
        do {
            items.add(operand(left, "="));
        } while (accept(","));
        expect(close);
        return "(" + String.join(", ", items) + ")";
    }

    /** Operators are copied as they come: numbers and texts never mix, and * binds tighter everywhere. */
    private Term sum() {
        Term left = casts();
        if (accept("||")) {
            return new Term(sqlOf(left, Type.TEXT) + " || " + sqlOf(sum(), Type.TEXT), Type.TEXT);
        } else if (!Set.of("+", "-", "*").contains(String.valueOf(tokens.peek()))) {
            return left;
        }
        String operator = next();
        Term right = sum();
        require(isNumber(left) && isNumber(right));
        boolean isExact = left.type == Type.INTEGER && right.type == Type.INTEGER;
        return new Term(left.sql + " " + operator + " " + right.sql, isExact ? Type.INTEGER : Type.INEXACT);
    }

    private static boolean isNumber(Term term) {
        return term.type.isExactNumber() || term.type == Type.INEXACT;
    }

    private Term casts() {
        Term term = primary();
        while (accept("::")) {
            term = cast(term, next());
        }
        return term;
    }

    /** Drops a cast that changes no value. */
    private Term cast(Term term, String type) {
        boolean isLiteral = term.sql.startsWith("'");
        Term number = isLiteral ? number(term.sql.substring(1, term.sql.length() - 1)) : term;
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "smallint", "integer", "bigint" -> new Term(sqlOf(number, Type.INTEGER), Type.INTEGER);
            case "numeric", "double precision" -> {
                require(isNumber(number));
                yield number;
            }
            case "text", "character varying" -> new Term(sqlOf(term, Type.TEXT), Type.TEXT);
            default -> {
                require(isLiteral); // an enum's label. Other types have no column that could be compared with text
                yield term;
            }
        };
    }

    private static Term number(String text) {
        if (!NUMBER.matcher(text).matches()) {
            return new Term(text, Type.OTHER);
        }
        return new Term(text, text.contains(".") ? Type.DECIMAL : Type.INTEGER);
    }

    private Term primary() {
        String token = next();
        if (token.equals("(")) {
            Term inner = logical();
            expect(")");
            boolean isAtom = TOKEN.matcher(inner.sql).matches();
            return isAtom ? inner : new Term("(" + inner.sql + ")", inner.type);
        } else if (token.equals("-") || NUMBER.matcher(token).matches()) {
            Term number = number(token.equals("-") ? token + next() : token);
            require(isNumber(number));
            return number;
        } else if (token.startsWith("'")) {
            require(!token.contains("\\")); // an escape in MariaDB
            return new Term(token, Type.TEXT);
        } else if (token.equalsIgnoreCase("TRUE") || token.equalsIgnoreCase("FALSE")) {
            return new Term(token, Type.BOOLEAN);
        }
        return accept("(") ? call(token) : column(token);
    }

    private Term call(String function) {
        Term argument = logical();
        Term result = switch (function.toLowerCase(Locale.ROOT)) {
            case "lower", "lcase" -> textFunction("unicode_lower", argument, Type.TEXT);
            case "upper", "ucase" -> textFunction("unicode_upper", argument, Type.TEXT);
            case "length", "char_length" -> textFunction("length", argument, Type.INTEGER);
            case "json_valid" -> textFunction("json_valid", argument, Type.BOOLEAN);
            case "cast" -> numberConstant(argument);
            default -> throw new Untranslatable();
        };
        expect(")");
        return result;
    }

    private static Term textFunction(String name, Term argument, Type result) {
        return new Term(name + "(" + sqlOf(argument, Type.TEXT) + ")", result);
    }

    /** H2 prints the 0 in {@code price > 0} as {@code CAST(0 AS NUMERIC(1))}. */
    private Term numberConstant(Term argument) {
        require(argument.type == Type.INTEGER && NUMBER.matcher(argument.sql).matches());
        expect("AS");
        expect("NUMERIC", "BIGINT");
        if (accept("(")) {
            next();
            expect(")");
        }
        return argument;
    }

    private Term column(String token) {
        boolean isQuoted = token.length() > 1 && (token.startsWith("\"") || token.startsWith("`"));
        String name = isQuoted ? new Token(Token.Kind.QUOTED, token, 0, token.length()).text() : token;
        Column column = table.column(name).orElseThrow(Untranslatable::new);
        return new Term(Token.quoted(name), typeOf(column.type()));
    }

    private static Type typeOf(ColumnType type) {
        if (!type.isPlain()) {
            return Type.OTHER;
        }
        return switch (type.kind()) {
            case BOOLEAN -> Type.BOOLEAN;
            case INTEGER -> Type.INTEGER;
            case DECIMAL, FLOAT, DOUBLE -> Type.DECIMAL;
            case TEXT -> Type.TEXT;
            case DATE, TIME, DATE_TIME, INSTANT -> Type.DATE;
            case BYTES, UUID, OFFSET_TIME -> Type.OTHER;
        };
    }

    private static String sqlOf(Term term, Type required) {
        require(term.type == required);
        return term.sql;
    }

    private String next() {
        require(!tokens.isEmpty());
        return tokens.remove();
    }

    private boolean accept(String token) {
        boolean isNext = token.equalsIgnoreCase(tokens.peek());
        if (isNext) {
            tokens.remove();
        }
        return isNext;
    }

    private String expect(String... choices) {
        for (String choice : choices) {
            if (accept(choice)) {
                return choice;
            }
        }
        throw new Untranslatable();
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new Untranslatable();
        }
    }
}
