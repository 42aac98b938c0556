package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Changes to nodes that may contain each other. They are applied from the inside out, so each sees the output of those
 * within it. A node is converted after its own changes.
 */
final class Edits {

    interface Edit {
        void apply() throws SQLException;
    }

    final Rewriter out;
    private final SyntaxTree tree;
    private final IdentityHashMap<Syntax, List<Edit>> edits = new IdentityHashMap<>();

    private final IdentityHashMap<Syntax, Conversion> conversions = new IdentityHashMap<>();

    Edits(SyntaxTree tree, Names names) {
        this.tree = tree;
        out = new Rewriter(tree, names);
    }

    void add(Syntax node, Edit edit) {
        edits.computeIfAbsent(node, unused -> new ArrayList<>()).add(edit);
    }

    void replace(Syntax node, String sql) {
        add(node, () -> out.replace(node, sql));
    }

    void convert(Expression value, Conversion conversion) {
        conversions.merge(value, conversion, Conversion::then);
    }

    void convertColumns(Query query, List<Conversion> columns) {
        add(query, () -> QueryColumns.convert(query, columns, out));
    }

    /** Returns the changed text. */
    String apply() throws SQLException {
        for (Syntax node : tree.nodes()) {
            QueryColumns.keepLabels(node, tree, out);
            for (Edit edit : edits.getOrDefault(node, List.of())) {
                edit.apply();
            }
            if (node instanceof Expression value) {
                out.convert(value, conversions.getOrDefault(node, Conversion.NONE));
            }
        }
        return out.sql();
    }
}
