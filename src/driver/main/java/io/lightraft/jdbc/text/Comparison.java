package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.List;

/**
 * A place where a statement compares one value, or a row of them, with others.
 *
 * @param whole all its tokens
 * @param operator such as {@code <=}, for the form {@link Form#OPERATOR}
 * @param isNegated whether it says NOT or DISTINCT
 * @param namesIndex whether it is in the target of an upsert, which must repeat the condition of an index
 */
record Comparison(
        Form form,
        Range whole,
        Range left,
        String operator,
        boolean isNegated,
        List<Range> others,
        boolean namesIndex) {

    enum Form {
        OPERATOR,
        IS,
        BETWEEN,
        IN_LIST,
        IN_QUERY,
        NULLIF,
        /** {@code CASE left WHEN other …} */
        CASE
    }
}
