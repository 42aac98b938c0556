package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.Tokens;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The columns that a query may read, in any table, judged by its text. It errs towards too many. Immutable. */
public final class ColumnUse {

    static final ColumnUse ALL = new ColumnUse(column -> true);

    private final Predicate<String> mayRead;

    private ColumnUse(Predicate<String> mayRead) {
        this.mayRead = mayRead;
    }

    static ColumnUse of(String query, SchemaCatalog catalog) {
        Tokens tokens = new Tokens(query);
        Set<String> names = tokens.names(0, tokens.size());
        boolean hasView = names.stream()
                .map(catalog::find)
                .anyMatch(object -> object != null && object.type() == SchemaObject.Type.VIEW);
        if (hasView || IntStream.range(0, tokens.size()).anyMatch(at -> readsUnnamedColumns(tokens, at))) {
            return ALL;
        }
        return new ColumnUse(names::contains);
    }

    private static boolean readsUnnamedColumns(Tokens tokens, int at) {
        boolean isStar = tokens.get(at).isOther('*') && !tokens.get(at - 1).isOther('(');
        boolean isInTable = tokens.areAt(at, "IN") && !tokens.get(at + 1).isOther('(');
        return isStar || isInTable || tokens.areAt(at, "NATURAL");
    }

    /** Whether an UPDATE of only these columns may change the query's result. */
    public boolean isAffectedBy(Set<String> columns) {
        for (String column : columns) {
            if (mayRead.test(column)) {
                return true;
            }
        }
        return false;
    }
}
