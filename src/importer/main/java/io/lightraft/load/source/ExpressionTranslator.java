package io.lightraft.load.source;

import static io.lightraft.load.source.Untranslatable.require;

import io.lightraft.load.source.SourceTable.Check;
import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.load.source.Term.SqlType;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates an expression of an index, a CHECK or a generated column, as the source's catalog prints it. It knows only
 * what means the same in SQLite, and gives up on the rest: division, the order of texts, date arithmetic.
 */
final class ExpressionTranslator {

    /** A string, a quoted name, a type of several words, a number, a word, an operator, or any other character. */
    private static final Pattern TOKEN = Pattern.compile("'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"|`(?:[^`]++|``)*+`"
            + "|(?i:character varying|double precision|time(?:stamp)? with(?:out)? time zone)"
            + "|\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?(?!\\w)|[\\w$]+|::|\\[]|!?~+\\*?|[<>=!|]+|\\S");

    /** The types that may precede a string, as in {@code DATE '2026-01-31'}. */
    private static final Pattern LITERAL_TYPE = Pattern.compile("(?i)date|time|timestamp( with time zone)?|uuid");

    /** Each comparison, with the one that means the same if the sides are swapped. */
    private static final Map<String, String> MIRRORED =
            Map.of("=", "=", "<>", "<>", "!=", "!=", "<", ">", "<=", ">=", ">", "<", ">=", "<=");

    /** PostgreSQL's operators for LIKE and for regular expressions. */
    private static final Pattern MATCH_OPERATOR = Pattern.compile("!?~~?\\*?");

    /** The end of a time or timestamp that SQL may omit. */
    private static final Pattern TRAILING_ZEROS = Pattern.compile("(( 00:00)?:00)?\\.000$");

    private static final String MIDNIGHT = " 00:00:00.000";

    private final Dialect dialect;
    private final ValueReader values;

    ExpressionTranslator(Dialect dialect, ZoneId zone) {
        this.dialect = dialect;
        values = new ValueReader(zone);
    }

    /** Translates the condition or a part of an index. */
    Optional<String> translate(SourceTable table, String expression) {
        return attempt(() -> new Parser(table, expression, null).whole().exact().sql());
    }

    Optional<String> translate(SourceTable table, Check check) {
        return attempt(() ->
                new Parser(table, check.expression(), check.column()).whole().sqlAs(SqlType.INTEGER));
    }

    /** Translates the value of a generated column. */
    Optional<String> translateValue(SourceTable table, String expression, Column column) {
        return attempt(() -> {
            Term value = new Parser(table, expression, null).whole();
            Term target = Term.of(column);
            if (target.type() == SqlType.DECIMAL && target.scale().isPresent()) {
                return value.rounded(target.scale().getAsInt()).sql();
            }
            require(target.type() != SqlType.OTHER && column.type().kind() != ValueKind.FLOAT);
            return value.exact().sqlAs(target.type());
        });
    }

    private static Optional<String> attempt(Supplier<String> translation) {
        try {
            return Optional.of(translation.get());
        } catch (Untranslatable e) {
            return Optional.empty();
        }
    }

    /** Returns the SQL of what a subject is compared with. A literal gets the form in which the subject is stored. */
    private String comparedWith(Term subject, String operator, Term other) {
        boolean isEquality = operator.equals(MIRRORED.get(operator));
        require(isEquality || (subject.type() != SqlType.TEXT && subject.type() != SqlType.UUID));
        if (other.literal().isEmpty() || subject.type() == SqlType.TEXT) {
            subject.commonWith(other);
            return other.exact().sql();
        } else if (subject.isNumber()) {
            return Term.number(other.literal().get()).sql();
        }
        String stored = storedForm(other.literal().get(), subject.type());
        // 10:00 sorts before 10:00:00.000. The shortest form puts all spellings on the same side of these bounds.
        boolean separatesFromEarlier = operator.equals(">=") || operator.equals("<");
        return Token.literal(
                separatesFromEarlier ? TRAILING_ZEROS.matcher(stored).replaceFirst("") : stored);
    }

    private String storedForm(String literal, SqlType type) {
        try {
            return switch (type) {
                case UUID -> literal.toLowerCase(Locale.ROOT);
                case TIME -> values.write(literal, ValueKind.TIME);
                case DATE_TIME -> values.write(literal, ValueKind.DATE_TIME);
                case INSTANT -> values.write(literal, ValueKind.INSTANT);
                case DATE -> {
                    require(values.write(literal, ValueKind.DATE_TIME).endsWith(MIDNIGHT));
                    yield values.write(literal, ValueKind.DATE);
                }
                default -> throw new Untranslatable();
            };
        } catch (SQLException e) {
            throw new Untranslatable();
        }
    }

    /** Reads one expression. Its operators have the same precedence in SQLite, so they are copied as they come. */
    private final class Parser {
        private final SourceTable table;
        private final Deque<String> tokens = new ArrayDeque<>();

        /** The column that VALUE stands for in the check of a domain. */
        private final @Nullable String valueColumn;

        Parser(SourceTable table, String expression, @Nullable String valueColumn) {
            this.table = table;
            this.valueColumn = valueColumn;
            TOKEN.matcher(expression).results().map(MatchResult::group).forEach(tokens::add);
        }

        Term whole() {
            Term term = logical();
            require(tokens.isEmpty());
            return term;
        }

        private Term logical() {
            if (accept("NOT")) {
                return Term.integer("NOT " + logical().sqlAs(SqlType.INTEGER));
            }
            Term left = comparison();
            if (!isNext("AND", "OR")) {
                return left;
            }
            return Term.integer(left.sqlAs(SqlType.INTEGER) + " " + expect("AND", "OR") + " "
                    + logical().sqlAs(SqlType.INTEGER));
        }

        private Term comparison() {
            Term left = sum();
            if (accept("IS")) {
                Term test = is(left);
                // MariaDB prints (a IS NULL) = (b IS NULL) without the first parentheses.
                return MIRRORED.containsKey(peek()) ? compare(test.inParentheses(), next()) : test;
            } else if (accept("<=>")) {
                return condition(left, "IS " + operand(left, "="));
            } else if (accept("NOT")) {
                return not(predicate(left));
            } else if (isNext("BETWEEN", "IN", "LIKE", "ILIKE", "REGEXP")) {
                return predicate(left);
            } else if (MATCH_OPERATOR.matcher(peek()).matches()) {
                return match(left, next());
            }
            return MIRRORED.containsKey(peek()) ? compare(left, next()) : left;
        }

        private Term is(Term left) {
            boolean isNegated = accept("NOT");
            if (accept("DISTINCT")) {
                expect("FROM");
                return condition(left, (isNegated ? "IS " : "IS NOT ") + operand(left, "="));
            }
            return Term.integer(left.sql() + (isNegated ? " IS NOT " : " IS ") + expect("NULL", "TRUE", "FALSE"));
        }

        private Term predicate(Term left) {
            return switch (next().toUpperCase(Locale.ROOT)) {
                case "BETWEEN" ->
                    condition(left, "BETWEEN " + operand(left, ">=") + " " + expect("AND") + " " + operand(left, "<="));
                case "IN" -> condition(left, "IN " + list(left, "(", ")"));
                case "LIKE" -> SourceFunctions.like(left, sum(), left.collation());
                case "ILIKE" -> SourceFunctions.like(left, sum(), Collation.UNICODE_NOCASE);
                case "REGEXP" -> SourceFunctions.regexp(left, sum(), left.collation());
                default -> throw new Untranslatable();
            };
        }

        private Term match(Term left, String operator) {
            Collation collation = operator.endsWith("*") ? Collation.UNICODE_NOCASE : left.collation();
            Term match = operator.contains("~~")
                    ? SourceFunctions.like(left, sum(), collation)
                    : SourceFunctions.regexp(left, sum(), collation);
            return operator.startsWith("!") ? not(match) : match;
        }

        private Term compare(Term left, String operator) {
            if (operator.equals("=") && accept("ANY")) {
                return condition(left, "IN " + array(left));
            } else if (operator.equals("<>") && accept("ALL")) {
                return condition(left, "NOT IN " + array(left));
            } else if (left.literal().isEmpty()) {
                return condition(left, operator + " " + operand(left, operator));
            }
            Term right = sum();
            String mirrored = Objects.requireNonNull(MIRRORED.get(operator));
            return condition(right, mirrored + " " + comparedWith(right, mirrored, left));
        }

        private static Term condition(Term left, String rest) {
            return Term.integer(left.exact().sql() + " " + rest);
        }

        private static Term not(Term condition) {
            return Term.integer("(NOT " + condition.sqlAs(SqlType.INTEGER) + ")");
        }

        private String operand(Term left, String operator) {
            return comparedWith(left, operator, sum());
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
            StringJoiner items = new StringJoiner(", ", "(", ")");
            expect(open);
            do {
                items.add(operand(left, "="));
            } while (accept(","));
            expect(close);
            return items.toString();
        }

        private Term sum() {
            Term term = product();
            while (isNext("+", "-", "||")) {
                term = accept("||")
                        ? SourceFunctions.call(SourceFunctions.CONCATENATION, List.of(term, product()))
                        : term.compute(next(), product());
            }
            return term;
        }

        private Term product() {
            Term term = casts();
            while (isNext("*", "%", "MOD")) {
                term = next().equals("*")
                        ? term.compute("*", casts())
                        : SourceFunctions.call("mod", List.of(term, casts()));
            }
            return term;
        }

        private Term casts() {
            Term term = primary();
            while (accept("::")) {
                term = term.castTo(typeName());
            }
            return term;
        }

        private String typeName() {
            String name = next().toLowerCase(Locale.ROOT);
            return accept(".") ? typeName() : name;
        }

        private Term primary() {
            String token = next();
            if (token.startsWith("'")) {
                return Term.string(new Token(Token.Kind.STRING, token, 0, token.length()).text());
            } else if (Term.NUMBER.matcher(token).matches()) {
                return Term.number(token);
            } else if (LITERAL_TYPE.matcher(token).matches() && peek().startsWith("'")) {
                return primary();
            }
            return switch (token.toUpperCase(Locale.ROOT)) {
                case "(" -> parenthesized();
                case "-" -> negative(casts());
                case "!" -> not(casts());
                case "TRUE", "FALSE" -> Term.integer(token);
                case "NULL" -> Term.NULL;
                case "CASE" -> cases();
                default -> accept("(") ? call(token.toLowerCase(Locale.ROOT)) : column(token);
            };
        }

        private Term parenthesized() {
            Term inner = logical();
            expect(")");
            return TOKEN.matcher(inner.sql()).matches() ? inner : inner.inParentheses();
        }

        private static Term negative(Term number) {
            require(number.isNumber() && !number.sql().startsWith("-")); // two would begin a comment
            return number.computedBy("-" + number.sql());
        }

        private Term cases() {
            StringBuilder sql = new StringBuilder("CASE");
            List<Term> results = new ArrayList<>();
            while (!accept("END")) {
                if (accept("WHEN")) {
                    sql.append(" WHEN ").append(logical().sqlAs(SqlType.INTEGER));
                }
                sql.append(' ').append(expect("THEN", "ELSE")).append(' ');
                Term result = logical();
                results.add(result);
                sql.append(result.sql());
            }
            return Term.oneOf(sql + " END", results);
        }

        private Term call(String function) {
            if (function.equals("trim") && accept("BOTH")) {
                expect("FROM");
            }
            List<Term> arguments = new ArrayList<>();
            do {
                arguments.add(logical());
            } while (accept(","));
            Term result = function.equals("cast")
                    ? cast(arguments.get(0))
                    : SourceFunctions.call(dialect.function(function), arguments);
            expect(")");
            return result;
        }

        /** H2 prints a constant with a type that fits it: the 0 in {@code price > 0} is {@code CAST(0 AS NUMERIC(1))}. */
        private Term cast(Term value) {
            expect("AS");
            String type = typeName();
            boolean isConstant = value.literal().isPresent()
                    || Term.NUMBER.matcher(value.sql()).matches();
            if (isConstant && accept("(")) {
                while (!accept(")")) {
                    next();
                }
            }
            require(isConstant || !type.equals("numeric")); // which has no decimals in H2
            return (isConstant ? value : value.inParentheses()).castTo(type);
        }

        private Term column(String token) {
            boolean isQuoted = token.length() > 1 && (token.startsWith("\"") || token.startsWith("`"));
            String written = isQuoted ? new Token(Token.Kind.QUOTED, token, 0, token.length()).text() : token;
            String name = valueColumn != null && token.equals("VALUE") ? valueColumn : written;
            return Term.of(table.column(name).orElseThrow(Untranslatable::new));
        }

        private String peek() {
            return tokens.isEmpty() ? "" : tokens.element();
        }

        private String next() {
            require(!tokens.isEmpty());
            return tokens.remove();
        }

        private boolean isNext(String... choices) {
            return Stream.of(choices).anyMatch(peek()::equalsIgnoreCase);
        }

        private boolean accept(String token) {
            boolean isNext = isNext(token);
            if (isNext) {
                tokens.remove();
            }
            return isNext;
        }

        private String expect(String... choices) {
            require(isNext(choices));
            return next().toUpperCase(Locale.ROOT);
        }
    }
}
