package io.lightraft.sql.schema;

/**
 * A value that an index stores for each row.
 *
 * @param position the place of its column in the table, from 0; negative for the rowid and for an expression
 * @param key false if it is stored only to find the row
 */
public record IndexColumn(int position, boolean descending, String collation, boolean key) {

    private static final int EXPRESSION = -2;

    public boolean isExpression() {
        return position == EXPRESSION;
    }

    public boolean isColumn() {
        return position >= 0;
    }
}
