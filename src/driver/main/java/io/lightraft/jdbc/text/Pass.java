package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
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
        Constants constants =
                new Constants(tree, rules.addedParameters(), sources, indexed, printer, catalog, dateTimes);
        StoredValues stored = new StoredValues(sources, constants, printer);
        TypedComparisons compared = new TypedComparisons(sources, constants, indexed, printer, dateTimes.asMillis());
        DecimalDivisions divisions = new DecimalDivisions(sources, printer);
        boolean isRecreated = TypedSql.isRecreated(tree);
        List<Syntax> nodes = tree.nodes();
        stored.convertConstants(new Writes(tree.root(), catalog));
        for (int i = nodes.size() - 1; i >= 0; i--) { // an outer comparison has the say over a constant
            Syntax node = nodes.get(i);
            Comparison comparison = rules.comparison(node).orElse(null);
            if (comparison != null && (!isRecreated || comparison.isOfColumnWithLiterals(sources))) {
                compared.rewrite(comparison, tree.namesIndex(node));
            } else if (!isRecreated && node instanceof Binary operation) {
                divisions.rewrite(operation);
            }
        }
        if (!isRecreated) {
            compared.convertAlternatives(nodes);
        }
        stored.convertResults();
        TypedSql statement = constants.statement(printer.print(rules));
        return statement.after(
                rules.queriesBefore().stream().map(constants::statement).toList());
    }
}
