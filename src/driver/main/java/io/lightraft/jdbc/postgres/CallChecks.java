package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Resolves each call to a row of {@link Signatures} or to one of the {@link SqliteFunctions}, and refuses any other. */
final class CallChecks {

    private final SyntaxTree tree;
    private final Types types;

    /** The calls in FROM and after IN. To SQLite they are tables, such as a full-text index, and the node looks them up. */
    private final Set<Span> tables = new HashSet<>();

    CallChecks(SyntaxTree tree, Types types) {
        this.tree = tree;
        this.types = types;
        for (Syntax node : tree.nodes()) {
            if (node instanceof Derived derived) {
                tables.add(derived.rows().span());
            } else if (node instanceof In in) {
                tables.add(in.set().span());
            }
        }
    }

    void require(Call call) throws SQLException {
        if (Signatures.has(call)) {
            ArgumentTypes.require(call, types, tree);
            requireOrder(call);
            if (call.function().equals("TRUNC") && call.arguments().size() == 2) {
                throw new Refusal(tree.source(call), "Write trunc(x * 100) / 100 for two places.");
            }
        } else if (!SqliteFunctions.contains(call.function()) && !tables.contains(call.span())) {
            throw Untranslated.missingFunction(call.function().toLowerCase(Locale.ROOT), tree.sql());
        }
    }

    /** SQLite would compare the texts in which these types are stored. */
    private void requireOrder(Call call) throws SQLException {
        if (call.function().matches("MIN|MAX|GREATEST|LEAST")) {
            for (Expression argument : call.arguments()) {
                if (types.of(argument).is(Kind.JSON, Kind.ARRAY)) {
                    throw new Refusal(
                            tree.source(call), "Arrays and JSON have no order here. Compare an element or a field.");
                }
            }
        }
    }
}
