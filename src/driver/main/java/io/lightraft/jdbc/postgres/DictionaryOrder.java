package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Sorts and compares the texts that have the collation of a language. UNICODE_NOCASE has that order, but takes 'a' for
 * 'A'. So the collation is only a part of the type: equality and keys go by the bytes, and lower case wins a tie.
 */
final class DictionaryOrder {

    private static final Pattern BY_CODE_POINT = Pattern.compile("default|C|POSIX|C\\.(?i:utf-?8)|ucs_basic");
    private static final Pattern OF_LANGUAGE = Pattern.compile("[a-z]{2,3}[_-][A-Z]{2}(\\.(?i:utf-?8))?|[\\w-]+-x-icu");
    private static final String COLLATE = " COLLATE UNICODE_NOCASE";

    private DictionaryOrder() {}

    static boolean holdsFor(DataType type) {
        return type.collation().equals(Declaration.DICTIONARY);
    }

    static Typed typeOf(Collate collate, Typed value) {
        String name = collate.collation().text();
        if (OF_LANGUAGE.matcher(name).matches()) {
            return Typed.of(DataType.TEXT.collated(Declaration.DICTIONARY));
        }
        return holdsFor(value.type()) && !name.equals("default") ? Typed.of(DataType.TEXT) : value;
    }

    /** Removes one of PostgreSQL's collations. A column's definition keeps a mark of a language's. */
    static void translate(Collate collate, Rewriter out) throws SQLException {
        boolean isOfLanguage = OF_LANGUAGE.matcher(collate.collation().text()).matches();
        if (isOfLanguage || BY_CODE_POINT.matcher(collate.collation().text()).matches()) {
            String mark =
                    isOfLanguage ? "CONSTRAINT " + SqlNames.quote(Declaration.DICTIONARY) + " COLLATE BINARY" : "";
            out.replace(
                    collate,
                    collate.value().isPresent() ? out.fragment(collate.value().get()) : Fragment.plain(mark));
        }
    }

    static String sortKey(String text) {
        return "(" + text + ")" + COLLATE;
    }

    /** Returns the term of ORDER BY that follows the {@link #sortKey}, with its comma. */
    static String tieBreaker(String text, boolean isDescending) {
        return ", (" + text + ") COLLATE BINARY" + (isDescending ? "" : " DESC");
    }

    /** Translates a node that puts such texts in order, before it is rewritten. Returns whether that has replaced it. */
    static boolean compare(Expressions expressions, Syntax node) throws SQLException {
        Rewriter out = expressions.out;
        if (node instanceof Call call
                && call.function().matches("MIN|MAX|GREATEST|LEAST")
                && holdsFor(expressions.types.of(call))) {
            for (Expression argument : call.arguments()) {
                out.replace(argument, sortKey(out.sql(argument)));
            }
        }
        Comparison comparison =
                Comparison.of(node).filter(found -> !found.isEquality()).orElse(null);
        List<Expression> sides = new ArrayList<>();
        for (Expression side : comparison == null ? List.<Expression>of() : comparison.sides()) {
            sides.addAll(side.bare() instanceof Row row ? row.items() : List.of(side));
        }
        for (Expression side : sides) {
            if (holdsFor(expressions.types.of(side))) {
                if (!(node instanceof Binary binary) || sides.size() > 2) {
                    throw expressions.refusal(node, "Compare texts in a language's order one by one, with < or >.");
                }
                String template = "(($1" + COLLATE + ", $2 COLLATE BINARY) " + binary.operator() + " ($2, $1))";
                out.replace(
                        node,
                        Fragment.fill(template, List.of(out.fragment(binary.left()), out.fragment(binary.right())))
                                .sql());
                return true;
            }
        }
        return false;
    }
}
