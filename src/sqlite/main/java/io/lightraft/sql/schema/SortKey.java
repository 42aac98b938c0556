package io.lightraft.sql.schema;

import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The order in which CREATE INDEX CONCURRENTLY adds rows to an index. Any order gives the right index, and one that is
 * near the index's own visits each page about once. So this one is made to be easy to compare: its columns are short,
 * ascending and never NULL, and the rowid follows them. A position in it is a list of SQL constants.
 *
 * @param columns two for each term of the index: whether it has a value, and that value, cut short if it is long
 */
public record SortKey(List<Term> columns) {

    /** Longer values are cut, so that a position fits into a definition. Few of them share a page anyway. */
    private static final int MAX_BYTES = 500;

    /** The largest power of two that is an integer in SQL. */
    private static final int MAX_SHIFT = Long.SIZE - 2;

    private static final int FRACTION_BITS = 52;

    private static final Pattern CONSTANT = Pattern.compile(
            "-?9e999|-?\\d++(?: [+*/] [1-9][\\d.]*+)*+|x'\\p{XDigit}*+'|\\+CAST\\(x'\\p{XDigit}*+' AS TEXT\\)");

    /** Returns the order for an index with these terms. */
    public static SortKey of(List<Term> terms) {
        List<Term> columns = new ArrayList<>();
        for (Term term : terms) {
            // SQLite drops an IS NOT NULL from some queries, which then don't match the index's condition.
            columns.add(new Term(null, "typeof(" + term.sql() + ") <> 'null'", "BINARY"));
            String value = ("CASE WHEN length(CAST(%1$s AS BLOB)) > %2$s"
                            + " THEN CAST(substr(CAST(%1$s AS BLOB), 1, %2$s) AS TEXT)"
                            + " ELSE ifnull(%1$s, 0) END COLLATE %3$s")
                    .formatted(term.sql(), MAX_BYTES, Token.quoted(term.collation()));
            columns.add(new Term(null, value, term.collation()));
        }
        return new SortKey(columns);
    }

    /**
     * Returns an expression for the value of a term.
     *
     * @param stored the names under which the columns of the key are stored
     * @param fromTable an expression that reads the term from its row, for a value that may have been cut
     */
    public static String valueOfTerm(int term, List<String> stored, String fromTable) {
        return "CASE WHEN NOT %1$s THEN NULL WHEN length(CAST(%2$s AS BLOB)) < %3$s THEN %2$s ELSE %4$s END"
                .formatted(stored.get(2 * term), stored.get(2 * term + 1), MAX_BYTES, fromTable);
    }

    public List<String> expressions() {
        return columns.stream().map(Term::sql).toList();
    }

    /** Returns the position before all rows. */
    public String start() {
        return String.join(", ", Collections.nCopies(columns.size() + 1, "-1"));
    }

    /** Returns what {@link #position} needs to know of a row. Texts and blobs come as constants, with their exact bytes. */
    public String selectList() {
        StringJoiner list = new StringJoiner(", ");
        for (Term column : columns) {
            list.add(("CASE typeof(%1$s) WHEN 'text' THEN '+CAST(x''' || hex(%1$s) || ''' AS TEXT)'"
                            + " WHEN 'blob' THEN 'x''' || hex(%1$s) || '''' ELSE %1$s END")
                    .formatted(column.sql()));
        }
        return list.toString();
    }

    /**
     * Returns the position of a row, or the one right after it.
     *
     * @param selected the row's values of {@link #selectList}
     */
    public static String position(List<@Nullable Object> selected, long rowid, boolean after) {
        StringJoiner position = new StringJoiner(", ");
        for (Object value : selected) {
            position.add(value instanceof Double real ? exactly(real) : String.valueOf(value));
        }
        return position.add(rowid + (after ? " + 1" : "")).toString(); // in SQL, the sum can't wrap around
    }

    /** Uses only integers and powers of two, as releases of SQLite round decimal fractions differently. */
    private static String exactly(double real) {
        if (Double.isInfinite(real)) {
            return real > 0 ? "9e999" : "-9e999";
        }
        if (real == 0) {
            return "0";
        }
        int exponent = Math.getExponent(real) - FRACTION_BITS;
        StringBuilder sql = new StringBuilder((long) Math.scalb(real, -exponent) + " * 1.0");
        for (int left = Math.abs(exponent); left > 0; left -= MAX_SHIFT) {
            sql.append(exponent > 0 ? " * " : " / ").append(1L << Math.min(left, MAX_SHIFT));
        }
        return sql.toString();
    }

    /** Whether a text has only such constants as a position has. */
    static boolean isPosition(String text) {
        return Arrays.stream(text.split(", ", -1)).allMatch(CONSTANT.asMatchPredicate());
    }
}
