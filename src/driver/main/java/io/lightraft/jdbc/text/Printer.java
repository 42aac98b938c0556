package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints a statement in one walk from the inside out, so that each change sees the output of those within its node. A
 * node gets its term, its edits, its implicit casts, and then the form of its column.
 */
public final class Printer {

    final Rewriter out;
    private final SyntaxTree tree;
    private final Terms terms;
    private final IdentityHashMap<Syntax, List<Edit>> edits = new IdentityHashMap<>();
    private final IdentityHashMap<Syntax, List<Edit>> conversions = new IdentityHashMap<>();

    /** By place, because a literal that a cast results in is no node of the tree. */
    private final Map<Span, String> constants = new HashMap<>();

    public Printer(SyntaxTree tree, Terms terms, Rewriter out) {
        this.tree = tree;
        this.terms = terms;
        this.out = out;
    }

    /** Changes a node, unless the dialect has replaced it as a whole. */
    void add(Syntax node, Edit edit) {
        edits.computeIfAbsent(node, unused -> new ArrayList<>()).add(edit);
    }

    void replace(Syntax node, String sql) {
        add(node, () -> out.replace(node, sql));
    }

    void replaceConstant(Expression constant, String sql) {
        constants.put(constant.span(), sql);
    }

    /** Converts an operand of a node, when the dialect has done what that node needs. */
    void convertOperand(Expression whole, Expression operand, Conversion conversion) {
        add(whole, () -> out.convert(operand, conversion));
    }

    void convert(Expression value, Conversion conversion) {
        conversions.computeIfAbsent(value, unused -> new ArrayList<>()).add(() -> out.convert(value, conversion));
    }

    void convertColumns(Query query, List<Conversion> columns) {
        conversions
                .computeIfAbsent(query, unused -> new ArrayList<>())
                .add(() -> QueryColumns.convert(query, columns, out));
    }

    /** Returns the changed text. */
    public String print(DialectRules rules) throws SQLException {
        for (Syntax node : tree.nodes()) {
            rules.write(node);
            if (edits.containsKey(node) && !out.hasLostChildren(node)) {
                apply(edits, node);
            }
            terms.printCasts(node, out);
            if (node instanceof Query query) {
                rules.enclose(query);
            }
            String constant = node instanceof Expression ? constants.get(node.span()) : null;
            if (constant != null) {
                out.replace(node, constant);
            }
            apply(conversions, node);
        }
        return out.sql();
    }

    private static void apply(IdentityHashMap<Syntax, List<Edit>> edits, Syntax node) throws SQLException {
        for (Edit edit : edits.getOrDefault(node, List.of())) {
            edit.apply();
        }
    }
}
