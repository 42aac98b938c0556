package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.InsertText;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An INSERT that may leave the rowid to SQLite, and how to give it one instead. Immutable. */
final class RowidInsert {

    private static final int NOT_NAMED = -1;

    /**
     * The rewritten text, split where the rowid goes.
     *
     * @param withParameter the whole text, with a parameter for the rowid
     * @param parametersBefore how many parameters come before the rowid
     */
    private record Template(String before, String after, String withParameter, int parametersBefore) {

        Template(String before, String after, int parametersBefore) {
            this(before, after, before + "?" + after, parametersBefore);
        }
    }

    private final RowidTable table;
    private final InsertText text;
    /** How many values a row has. */
    private final int width;
    /** The position of the rowid among the values, or {@link #NOT_NAMED}. */
    private final int position;
    /** Null if the INSERT can't be given a rowid. */
    private final @Nullable Template template;

    RowidInsert(RowidTable table, InsertText text) {
        this.table = table;
        this.text = text;
        List<String> columns = columns(table, text);
        int[] rowids = IntStream.range(0, columns.size())
                .filter(i -> table.rowidNames().contains(columns.get(i)))
                .toArray();
        width = columns.size();
        position = rowids.length == 0 ? NOT_NAMED : rowids[0];

        boolean isOneCompleteRow = text.oneRow() && text.values().size() == width;
        if (!isOneCompleteRow || !table.takesGivenRowid() || rowids.length > 1) {
            template = null;
        } else if (position == NOT_NAMED) {
            template = asExtraColumn(text, columns, table.rowidNames().get(0));
        } else {
            template = asFallback(text.sql(), text.values().get(position));
        }
    }

    /** Returns the columns that the INSERT has values for. */
    private static List<String> columns(RowidTable table, InsertText text) {
        List<String> listed = text.columns();
        if (listed != null) {
            return listed;
        }
        return hasDefaultValues(text) ? List.of() : table.columns();
    }

    private static boolean hasDefaultValues(InsertText text) {
        return text.oneRow() && text.values().isEmpty();
    }

    /** Turns the INSERT's own value {@code x} into {@code coalesce(x, rowid)}. */
    private static Template asFallback(String sql, InsertText.Value value) {
        String own = sql.substring(value.start(), value.end());
        String before = sql.substring(0, value.start()) + "coalesce(" + own + ", ";
        return new Template(before, ")" + sql.substring(value.end()), value.parameters());
    }

    /** Adds the rowid as the last column and the last value. An INSERT without a list of columns gets one. */
    private static Template asExtraColumn(InsertText text, List<String> columns, String rowidName) {
        String sql = text.sql();
        String rowid = Token.quoted(rowidName);
        String names = text.columns() != null
                ? ", " + rowid
                : Stream.concat(columns.stream().map(Token::quoted), Stream.of(rowid))
                        .collect(Collectors.joining(", ", "(", ") "));
        String head = sql.substring(0, text.columnsEnd()) + names;
        String tail = sql.substring(text.valuesEnd());
        if (hasDefaultValues(text)) {
            return new Template(head + "VALUES(", ")" + tail, 0);
        }
        InsertText.Value last = text.values().get(text.values().size() - 1);
        return new Template(head + sql.substring(text.columnsEnd(), text.valuesEnd()) + ", ", tail, last.parameters());
    }

    RowidTable table() {
        return table;
    }

    /** Whether {@link #with} can give it a rowid. */
    boolean acceptsRowid() {
        return template != null;
    }

    /**
     * Whether the statement has a value for each rowid. A query or an expression counts as one, unless a rowid can be
     * given for the case that it is NULL. If it then is NULL, the transaction may conflict.
     */
    boolean hasOwnRowid(Statement statement) {
        if (position == NOT_NAMED) {
            return false;
        }
        for (int i = position; i < text.values().size(); i += width) {
            if (!isOwnRowid(text.values().get(i), statement)) {
                return false;
            }
        }
        return true;
    }

    private boolean isOwnRowid(InsertText.Value value, Statement statement) {
        String expression = text.sql().substring(value.start(), value.end());
        if (expression.equals("?") && takesParameter(statement)) {
            return statement.positional().get(value.parameters() - 1) != null;
        }
        String name = expression.substring(1); // without the : @ or $ of a named parameter
        if (statement.named().containsKey(name) && !Character.isLetter(expression.charAt(0))) {
            return statement.named().get(name) != null;
        }
        return acceptsRowid() ? expression.chars().allMatch(Character::isDigit) : !expression.equalsIgnoreCase("NULL");
    }

    /** Returns the statement with a rowid, which counts unless the statement has a value for it that is not NULL. */
    Statement with(Statement statement, long rowid) {
        Template parts = Objects.requireNonNull(template);
        if (!takesParameter(statement)) { // another parameter would change the numbers of the others
            return new Statement(parts.before + rowid + parts.after, statement.positional(), statement.named());
        }
        List<@Nullable Object> values = new ArrayList<>(statement.positional());
        values.add(parts.parametersBefore, rowid);
        return new Statement(parts.withParameter, values, statement.named());
    }

    private boolean takesParameter(Statement statement) {
        return text.plainParameters() && statement.positional().size() == text.parameters();
    }
}
