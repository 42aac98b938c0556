package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.SQLException;
import java.util.List;

/**
 * The one pass over a statement that has been parsed and bound. It plans the forms of columns on the program's tree,
 * and prints them together with the rules of the dialect.
 *
 * @param out the one to which the rules print
 */
public record Pass(SyntaxTree tree, Names names, Terms terms, Rewriter out, DialectRules rules) {

    /** Gives what is stored the form of its column, and makes comparisons independent of spellings. */
    public TypedSql withForms(List<ParameterKind> kinds, TableColumn.Catalog catalog, DateTimes dateTimes)
            throws SQLException {
        ValueSources sources = new ValueSources(tree, names, terms, catalog, kinds);
        IndexedExpressions indexed = new IndexedExpressions(catalog, terms);
        Printer printer = new Printer(tree, terms, out);
        Constants constants = new Constants(tree, sources, indexed, printer, catalog, dateTimes);
        StoredValues stored = new StoredValues(sources, constants, printer);
        TypedComparisons compared = new TypedComparisons(sources, constants, indexed, printer, dateTimes.asMillis());
        boolean isRecreated = TypedSql.isRecreated(tree);
        List<Syntax> nodes = tree.nodes();
        stored.convertConstants(new Writes(tree.root(), catalog));
        for (int i = nodes.size() - 1; i >= 0; i--) { // an outer comparison has the say over a constant
            Syntax node = nodes.get(i);
            Comparison comparison = rules.comparison(node).orElse(null);
            if (comparison != null && (!isRecreated || comparison.isOfColumnWithLiterals(sources))) {
                compared.rewrite(comparison, TypedSql.namesIndex(tree, node));
            } else if (!isRecreated && node instanceof Binary division && dividesDecimal(division, sources)) {
                Span operator = division.operatorSpan();
                printer.add(division, () -> out.replace(operator, "* 1.0 " + out.sql(operator)));
            }
        }
        if (!isRecreated) {
            compared.convertAlternatives(nodes);
        }
        stored.convertResults();
        return constants.statement(printer.print(rules));
    }

    /** SQLite stores 5.00 as the integer 5, so {@code price / 2} would give 2. A literal such as 2.0 prevents that. */
    private boolean dividesDecimal(Binary operation, ValueSources sources) throws SQLException {
        Expression rest = operation;
        while (operation.operator().equals("/")) {
            Binary product = rest instanceof Binary inner && "*/".contains(inner.operator()) ? inner : null;
            Expression factor = product == null ? rest : product.right();
            if (product == null || sources.isDecimal(factor)) {
                return !factor.isLiteral(Literal.Kind.DECIMAL) && sources.isDecimal(factor);
            } else if (terms.keepsFraction(product)) {
                return false;
            }
            rest = product.left();
        }
        return false;
    }
}
