package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.InsertText;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An INSERT that may leave the rowid to SQLite, and how to give it one instead. Immutable. */
final class RowidInsert {

    private final RowidTable table;
    private final InsertText text;
    /** How many values a row has. */
    private final int width;
    /** The position of the rowid among the values; -1 if the INSERT doesn't name it. */
    private final int position;
    /** The rewritten text before and after the rowid; null if it can't be given one. */
    private final @Nullable String before;

    private final String after;
    /** The text with a parameter for the rowid. */
    private final String withParameter;
    /** How many parameters come before the rowid. */
    private final int parametersBefore;

    RowidInsert(RowidTable table, InsertText text) {
        this.table = table;
        this.text = text;
        List<InsertText.Value> values = text.values();
        List<String> listed = text.columns();
        boolean defaults = text.oneRow() && values.isEmpty();
        List<String> implied = defaults ? List.of() : table.columns();
        List<String> columns = listed != null ? listed : implied;
        int[] rowids = IntStream.range(0, columns.size())
                .filter(i -> table.rowidNames().contains(columns.get(i)))
                .toArray();
        width = columns.size();
        position = rowids.length == 0 ? -1 : rowids[0];
        String sql = text.sql();
        if (!text.oneRow() || !table.takesGivenRowid() || values.size() != columns.size() || rowids.length > 1) {
            before = null;
            after = "";
            parametersBefore = 0;
        } else if (position >= 0) {
            InsertText.Value value = values.get(position);
            before = sql.substring(0, value.start()) + "coalesce(" + sql.substring(value.start(), value.end()) + ", ";
            after = ")" + sql.substring(value.end());
            parametersBefore = value.parameters();
        } else {
            String rowid = Token.quoted(table.rowidNames().get(0));
            String names = listed != null
                    ? ", " + rowid
                    : Stream.concat(columns.stream().map(Token::quoted), Stream.of(rowid))
                            .collect(Collectors.joining(", ", "(", ") "));
            before = sql.substring(0, text.columnsEnd())
                    + names
                    + (defaults ? "VALUES(" : sql.substring(text.columnsEnd(), text.valuesEnd()) + ", ");
            after = (defaults ? ")" : "") + sql.substring(text.valuesEnd());
            parametersBefore = defaults ? 0 : values.get(values.size() - 1).parameters();
        }
        withParameter = before + "?" + after;
    }

    RowidTable table() {
        return table;
    }

    /** Whether {@link #with} can give it a rowid. */
    boolean acceptsRowid() {
        return before != null;
    }

    /**
     * Whether the statement has a value for each rowid. A query or an expression counts as one, unless a rowid can be
     * given for the case that it is NULL. If it then is NULL, the transaction may conflict.
     */
    boolean hasOwnRowid(Statement statement) {
        for (int i = position; i >= 0 && i < text.values().size(); i += width) {
            InsertText.Value value = text.values().get(i);
            String expression = text.sql().substring(value.start(), value.end());
            boolean isOwn;
            if (expression.equals("?") && takesParameter(statement)) {
                isOwn = statement.positional().get(value.parameters() - 1) != null;
            } else if (statement.named().containsKey(expression.substring(1))
                    && !Character.isLetter(expression.charAt(0))) {
                isOwn = statement.named().get(expression.substring(1)) != null;
            } else {
                isOwn = acceptsRowid()
                        ? expression.chars().allMatch(Character::isDigit)
                        : !expression.equalsIgnoreCase("NULL");
            }
            if (!isOwn) {
                return false;
            }
        }
        return position >= 0;
    }

    /** Returns the statement with a rowid, which counts unless the statement has a value for it that is not NULL. */
    Statement with(Statement statement, long rowid) {
        if (!takesParameter(statement)) { // another parameter would change the numbers of the others
            return new Statement(before + Long.toString(rowid) + after, statement.positional(), statement.named());
        }
        List<@Nullable Object> values = new ArrayList<>(statement.positional());
        values.add(parametersBefore, rowid);
        return new Statement(withParameter, values, statement.named());
    }

    private boolean takesParameter(Statement statement) {
        return text.plainParameters() && statement.positional().size() == text.parameters();
    }
}
