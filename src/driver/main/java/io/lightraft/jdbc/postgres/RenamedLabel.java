package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Names.Origin;
import io.lightraft.jdbc.syntax.Names.Selected;
import io.lightraft.jdbc.syntax.Names.Stored;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Renames an enum's label in definitions. There it is a mere text, so it counts as the label if it is compared with a
 * column of the enum, and as something else if it is compared with another column. Anywhere else it is refused.
 */
record RenamedLabel(Schema schema, String type, String oldLabel, String newLabel) {

    /** @param what names the definition in a refusal */
    String renameIn(SyntaxTree tree, Names names, String what) throws SQLException {
        IdentityHashMap<Expression, Expression> partners = partners(tree.root());
        Rewriter output = new Rewriter(tree, names);
        for (Literal text : tree.root().all(Literal.class)) {
            if (text.kind() == Literal.Kind.TEXT && text.value().equals(oldLabel)) {
                Optional<Boolean> isLabel = isOfType(partners.getOrDefault(text, text), names);
                if (isLabel.isEmpty() && mayReadType(names, tree)) {
                    throw new Refusal(
                            literal(oldLabel),
                            "The driver can't tell whether it is this label in " + what
                                    + ". Drop that first, and create it again afterwards.");
                } else if (isLabel.orElse(false)) {
                    output.replace(text, literal(newLabel));
                }
            }
        }
        return output.sql();
    }

    /** Returns what each operand is compared with. */
    private static IdentityHashMap<Expression, Expression> partners(Syntax root) {
        IdentityHashMap<Expression, Expression> partners = new IdentityHashMap<>();
        for (Expression node : root.all(Expression.class)) {
            if (node instanceof Binary comparison && comparison.isComparison()) {
                partners.put(comparison.left().bare(), comparison.right());
                partners.put(comparison.right().bare(), comparison.left());
            } else if (node instanceof In in && in.set() instanceof Row list) {
                list.items().forEach(item -> partners.put(item.bare(), in.value()));
            } else if (node instanceof Case choice && choice.operand().isPresent()) {
                choice.whens()
                        .forEach(when ->
                                partners.put(when.bare(), choice.operand().get()));
            }
        }
        return partners;
    }

    /** Empty if that is not certain. */
    private Optional<Boolean> isOfType(Expression value, Names names) throws SQLException {
        if (Expressions.isCastToText(value)) {
            return Optional.of(false);
        }
        List<Origin> origins = value.bare() instanceof Reference reference
                ? names.resolve(reference).map(Names.Column::origins).orElse(List.of())
                : List.of();
        return isOfType(origins, names);
    }

    private Optional<Boolean> isOfType(List<Origin> origins, Names names) throws SQLException {
        Set<Optional<Boolean>> answers = new HashSet<>();
        for (Origin origin : origins) {
            answers.add(
                    origin instanceof Stored stored ? isOfType(stored) : isOfType(((Selected) origin).value(), names));
        }
        return answers.size() == 1 ? answers.iterator().next() : Optional.empty();
    }

    private Optional<Boolean> isOfType(Stored column) throws SQLException {
        String owner = column.table().name().text();
        Optional<CreateTable> table = schema.findTable(owner);
        if (table.isPresent()) {
            return table.get().findColumn(column.column()).map(found -> Enums.hasType(found, type));
        }
        Optional<SyntaxTree> view =
                SyntaxTree.parse(schema.definition("view", owner).orElse(""), Dialect.SQLITE);
        if (view.isEmpty()) {
            return Optional.empty();
        }
        Names names = new Names(view.get(), schema::columns);
        List<Names.Column> row = names.columns(view.get().root());
        return column.index() < row.size() ? isOfType(row.get(column.index()).origins(), names) : Optional.empty();
    }

    /** A trigger may also store the label. */
    private boolean mayReadType(Names names, SyntaxTree tree) throws SQLException {
        for (Stored column : names.readColumns()) {
            if (isOfType(column).orElse(true)) {
                return true;
            }
        }
        return tree.root() instanceof Syntax.Create create && create.kind() == Syntax.Create.Kind.TRIGGER;
    }
}
