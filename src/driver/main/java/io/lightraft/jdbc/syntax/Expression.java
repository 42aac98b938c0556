package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Syntax.Query;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A node that has a value. Operators are in upper case. */
public sealed interface Expression extends Syntax {

    /** Returns what is inside any parentheses around this expression. */
    default Expression bare() {
        Expression inner = this;
        while (inner instanceof Row row && row.items.size() == 1) {
            inner = row.items.get(0);
        }
        return inner;
    }

    /** Whether it stays one operand beside any operator, without parentheses around it. */
    default boolean isAtomic() {
        return !(this instanceof Unary
                || this instanceof Binary
                || this instanceof Like
                || this instanceof Between
                || this instanceof In
                || this instanceof Collate);
    }

    default boolean isLiteral(Literal.Kind kind) {
        return this instanceof Literal literal && literal.kind == kind;
    }

    /**
     * A constant.
     *
     * @param value a text without its quotes, a number with its sign, or a keyword in upper case
     */
    record Literal(Span span, Kind kind, String value) implements Expression {
        public enum Kind {
            TEXT,
            INTEGER,
            /** A number with a decimal point or an exponent. */
            DECIMAL,
            BLOB,
            BOOLEAN,
            NULL,
            DEFAULT
        }
    }

    /**
     * A placeholder for a value.
     *
     * @param number counted from 1, as SQLite does
     */
    record Parameter(Span span, int number) implements Expression {}

    /** A name that stands for a value. */
    record Reference(Span span, Name name) implements Expression {}

    /**
     * All columns.
     *
     * @param table "" for all
     */
    record Star(Span span, String table) implements Expression {}

    /**
     * An operator with one operand.
     *
     * @param operator one of {@code + - ~ NOT EXISTS}, or ISNULL or NOTNULL after the operand
     */
    record Unary(Span span, String operator, Expression operand) implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(operand);
        }
    }

    /**
     * An operator between two operands.
     *
     * @param operator in one spelling: {@code =}, {@code <>}, and IS or IS NOT also for DISTINCT FROM
     */
    record Binary(Span span, Expression left, String operator, Span operatorSpan, Expression right)
            implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(left, right);
        }

        public boolean isComparison() {
            return switch (operator) {
                case "=", "<>", "<", "<=", ">", ">=", "IS", "IS NOT" -> true;
                default -> false;
            };
        }

        public boolean isArithmetic() {
            return operator.length() == 1 && "+-*/%".contains(operator);
        }
    }

    /**
     * A match with a pattern.
     *
     * @param operator LIKE, ILIKE, GLOB, REGEXP or MATCH
     */
    record Like(
            Span span,
            Expression value,
            boolean isNegated,
            String operator,
            Expression pattern,
            Optional<Expression> escape)
            implements Expression {
        @Override
        public List<Syntax> children() {
            return Children.of(value, pattern, escape);
        }
    }

    record Between(Span span, Expression value, boolean isNegated, Expression low, Expression high)
            implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(value, low, high);
        }
    }

    /**
     * A search in a list or query.
     *
     * @param set a {@link Row} or {@link Subquery}; in SQLite also a table or a {@link Call}
     */
    record In(Span span, Expression value, boolean isNegated, Syntax set) implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(value, set);
        }
    }

    /**
     * The choice of a collation.
     *
     * @param value empty in the definition of a column
     */
    record Collate(Span span, Optional<Expression> value, Name collation) implements Expression {
        @Override
        public List<Syntax> children() {
            return Children.of(value);
        }
    }

    /**
     * A CASE.
     *
     * @param results one for each WHEN, and then that of ELSE if there is one
     */
    record Case(Span span, Optional<Expression> operand, List<Expression> whens, List<Expression> results)
            implements Expression {
        @Override
        public List<Syntax> children() {
            List<Syntax> nodes = Children.of(operand);
            for (int i = 0; i < results.size(); i++) {
                if (i < whens.size()) {
                    nodes.add(whens.get(i));
                }
                nodes.add(results.get(i));
            }
            return nodes;
        }
    }

    /**
     * Also a literal after its type, such as {@code DATE '2026-03-01'}. An interval's literal has its unit in the text.
     *
     * @param type as it is written
     * @param isStandard whether it is written with CAST, which SQLite has too
     */
    record Cast(Span span, Expression value, String type, boolean isStandard) implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(value);
        }
    }

    /**
     * Also what has a syntax of its own: CURRENT_DATE and its kin, {@code ARRAY[…]}, {@code ANY (…)}, H2's NEXT VALUE
     * FOR as NEXTVAL, TRIM with a side as BTRIM, LTRIM or RTRIM, SUBSTRING with FROM, POSITION, and EXTRACT, whose field is
     * its first argument. A named argument is a {@link Binary} with {@code =>}, after its name as a text.
     *
     * @param function in upper case
     * @param modifiers the expressions in its ORDER BY, FILTER and OVER
     * @param filter the one of them that is its FILTER's condition
     */
    record Call(
            Span span,
            String function,
            Span nameSpan,
            List<Expression> arguments,
            List<Expression> modifiers,
            Optional<Expression> filter,
            boolean isDistinct,
            boolean isWindow)
            implements Expression {
        @Override
        public List<Syntax> children() {
            return Children.of(arguments, modifiers);
        }

        /** Whether it has keywords in the place of commas, or no parentheses. */
        public boolean hasOwnSyntax() {
            return nameSpan.equals(span);
        }

        /** Returns the arguments of which it returns one as it is. Empty for a function that computes its result. */
        public List<Expression> choices() {
            int last = arguments.size() - 1;
            return IntStream.rangeClosed(0, last)
                    .filter(i -> switch (function) {
                        case "COALESCE", "IFNULL", "MIN", "MAX", "GREATEST", "LEAST" -> true;
                        case "LEAD", "LAG" -> i != 1;
                        case "NULLIF", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE" -> i == 0;
                        case "IIF", "IF" -> i % 2 == 1 || (i > 0 && i == last);
                        default -> false;
                    })
                    .mapToObj(arguments::get)
                    .toList();
        }
    }

    /** Parentheses around any number of values. */
    record Row(Span span, List<Expression> items) implements Expression {
        @Override
        public List<Syntax> children() {
            return Children.of(items);
        }
    }

    /** A query with its parentheses. */
    record Subquery(Span span, Query query) implements Expression {
        @Override
        public List<Syntax> children() {
            return List.of(query);
        }
    }
}
