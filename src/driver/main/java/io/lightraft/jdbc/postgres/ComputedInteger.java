package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.OperandTypes;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the type of a computed column of a query, for the case that its value is an integer. SQLite has one type for
 * those, where PostgreSQL has {@code bigint} for a count and {@code numeric} for a sum of decimals.
 *
 * @param label an alias, or else the column's expression
 */
record ComputedInteger(String sql, String label) implements TableKeys.Derivation<DeclaredType> {

    private static final DeclaredType INTEGER = DeclaredType.of(null);
    private static final DeclaredType BIGINT = DeclaredType.of("BIGINT");
    private static final DeclaredType NUMERIC = DeclaredType.of("NUMERIC");

    @Override
    public DeclaredType from(TableColumn.Catalog catalog) throws SQLException {
        Tokens tokens = new Tokens(sql);
        OperandTypes operands = new OperandTypes(tokens, catalog);
        Optional<Range> item = operands.selectedAs(label);
        // A column that isn't in the text is a view's, and those that views compute are mostly counts.
        return item.isPresent() ? of(item.get(), tokens, operands, new HashSet<>()) : BIGINT;
    }

    private static DeclaredType of(Range item, Tokens tokens, OperandTypes operands, Set<Range> seen)
            throws SQLException {
        DeclaredType widest = INTEGER;
        for (int at = item.first(); at <= item.last(); at++) {
            DeclaredType type = INTEGER;
            if (tokens.is(at, "CAST", "COUNT", "ROW_NUMBER", "RANK", "DENSE_RANK", "EXISTS", "LENGTH")
                    && tokens.is(at + 1, "(")) {
                int close = tokens.partner(at + 1);
                boolean isNarrow = tokens.is(at, "EXISTS", "LENGTH")
                        || (tokens.is(at, "CAST") && !tokens.is(close - 1, "BIGINT", "INT8"));
                type = isNarrow ? INTEGER : BIGINT;
                at = Math.max(at, close);
            } else if (tokens.is(at, "WHEN", "FROM", "FILTER", "OVER")) { // a condition says nothing about the value
                at = endOfCondition(at, item, tokens);
            } else if (tokens.is(at, "SUM")) {
                type = BIGINT;
            } else if (!tokens.is(at + 1, "(", ".")) {
                type = ofName(at, tokens, operands, seen);
            }
            widest = type.equals(INTEGER) || widest.equals(NUMERIC) ? widest : type;
        }
        return widest;
    }

    private static int endOfCondition(int keyword, Range item, Tokens tokens) {
        int end = switch (tokens.word(keyword)) {
            case "WHEN" -> tokens.find(keyword, item.last(), "THEN");
            case "FROM" -> tokens.partner(tokens.parent(keyword));
            default -> tokens.partner(keyword + 1);
        };
        return Math.max(keyword, end);
    }

    private static DeclaredType ofName(int at, Tokens tokens, OperandTypes operands, Set<Range> seen)
            throws SQLException {
        Optional<DeclaredType> column = operands.of(new Range(at, at));
        if (column.isPresent()) {
            if (column.get().isDecimal()) {
                return NUMERIC;
            }
            return column.get().jdbcType(null) == Types.BIGINT ? BIGINT : INTEGER;
        }
        Optional<Range> aliased = operands.selectedAs(tokens.name(at));
        return aliased.isPresent() && seen.add(aliased.get()) ? of(aliased.get(), tokens, operands, seen) : INTEGER;
    }
}
