package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Names.Origin;
import io.lightraft.jdbc.syntax.Names.Selected;
import io.lightraft.jdbc.syntax.Names.Stored;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renames an enum's label in definitions. There it is a mere text, so it counts as the label if it must have the type of a
 * column of the enum, and as something else if it has another column's or is on its own. Anywhere else it is refused.
 */
record RenamedLabel(Schema schema, String type, String oldLabel, String newLabel) {

    /** Marks a view in which a text on its own may be a label, since the translation leaves nothing of its cast. */
    static final String CASTS_TO_ENUM = "/* casts to an enum */";

    /** Returns the comment that a view with this query in PostgreSQL's SQL needs, or "". */
    static String commentFor(String query) throws SQLException {
        boolean casts = SyntaxTree.parse(query, Dialect.POSTGRESQL).stream()
                .flatMap(tree -> tree.root().all(Cast.class).stream())
                .anyMatch(cast -> DataType.of(cast.type()).is(DataType.Kind.UNKNOWN)
                        && !cast.type().equalsIgnoreCase("INTERVAL"));
        return casts ? CASTS_TO_ENUM : "";
    }

    /** @param what names the definition in a refusal */
    String renameIn(SyntaxTree tree, Names names, String what) throws SQLException {
        IdentityHashMap<Expression, List<Expression>> peers = new IdentityHashMap<>();
        for (Syntax node : tree.root().insideOut(any -> true)) {
            for (List<Expression> group : groupsOfOneType(node)) {
                group.forEach(value -> alternatives(value).forEach(one -> peers.put(one, group)));
            }
        }
        Rewriter output = new Rewriter(tree, names);
        for (Literal text : tree.root().all(Literal.class)) {
            if (text.kind() == Literal.Kind.TEXT && text.value().equals(oldLabel)) {
                List<Expression> group = peers.get(text);
                Optional<Boolean> isLabel = group == null ? Optional.empty() : isLabel(text, group, tree, names);
                if (isLabel.isEmpty() && mayReadType(names, tree)) {
                    throw new Refusal(
                            "Renaming the label " + literal(oldLabel),
                            "The driver can't tell whether it is this label in " + what
                                    + ". Drop that first, and create it again afterwards.");
                } else if (isLabel.orElse(false)) {
                    output.replace(text, literal(newLabel));
                }
            }
        }
        return output.sql();
    }

    /** Returns those of a node's operands whose type depends on nothing outside their group. */
    private static List<List<Expression>> groupsOfOneType(Syntax node) {
        if (node instanceof Binary operation) {
            return operation.isComparison()
                    ? List.of(List.of(operation.left(), operation.right()))
                    : List.of(List.of(operation.left()), List.of(operation.right()));
        } else if (node instanceof Like like) {
            return List.of(List.of(like.value()), List.of(like.pattern()));
        } else if (node instanceof In in && in.set() instanceof Row list) {
            return List.of(together(in.value(), list.items()));
        } else if (node instanceof Case choice && choice.operand().isPresent()) {
            return List.of(together(choice.operand().get(), choice.whens()));
        } else if (node instanceof Call call
                && call.choices().isEmpty()
                && !call.function().equals("JSON_ARRAY")) {
            return call.arguments().stream().map(List::of).toList();
        } else if (node instanceof Query query
                && query.arms().size() == 1
                && query.arms().get(0) instanceof Select select) {
            return select.items().stream().map(item -> List.of(item.value())).toList();
        }
        return List.of();
    }

    private static List<Expression> together(Expression first, List<Expression> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    /** Returns the values from which an expression takes its type. */
    private static Stream<Expression> alternatives(Expression value) {
        List<Expression> inner = List.of();
        if (value.bare() instanceof Case choice) {
            inner = choice.results();
        } else if (value.bare() instanceof Call call) {
            inner = call.function().equals("NULLIF") ? call.arguments() : call.choices();
        }
        if (inner.isEmpty()) {
            return Stream.of(value.bare() instanceof Literal ? value.bare() : value);
        }
        return inner.stream().flatMap(RenamedLabel::alternatives);
    }

    private Optional<Boolean> isLabel(Literal text, List<Expression> group, SyntaxTree tree, Names names)
            throws SQLException {
        List<Expression> others = group.stream()
                .filter(value -> !value.span().contains(text.span()))
                .toList();
        return isOfType(group, tree, names)
                .filter(isLabel -> !isLabel || others.stream().noneMatch(RenamedLabel::mayHideCast));
    }

    /** Only the cast of a column to text is marked. */
    private static boolean mayHideCast(Expression value) {
        return value.bare() instanceof Case || value.bare() instanceof Call;
    }

    /** Whether values of one type have the enum's. Empty if that is not certain. */
    private Optional<Boolean> isOfType(List<Expression> group, SyntaxTree tree, Names names) throws SQLException {
        Set<Optional<Boolean>> answers = new HashSet<>();
        for (Expression value :
                group.stream().flatMap(RenamedLabel::alternatives).toList()) {
            if (Expressions.isCastToText(value) || value.bare() instanceof Call || value.bare() instanceof Binary) {
                answers.add(Optional.of(false));
            } else if (value.bare() instanceof Reference reference) {
                Optional<Names.Column> column = names.resolve(reference);
                answers.add(column.isPresent() ? isOfType(column.get(), tree, names) : Optional.empty());
            } else if (!(value instanceof Literal)) {
                answers.add(Optional.empty());
            }
        }
        if (answers.isEmpty() && !mayHaveLoneLabel(tree)) {
            return Optional.of(false);
        }
        return answers.size() == 1 ? answers.iterator().next() : Optional.empty();
    }

    private Optional<Boolean> isOfType(Names.Column column, SyntaxTree tree, Names names) throws SQLException {
        Set<Optional<Boolean>> answers = new HashSet<>();
        for (Origin origin : column.origins()) {
            if (origin instanceof Stored stored) {
                answers.add(isOfType(stored));
            } else {
                Expression value = ((Selected) origin).value();
                answers.add(isOfType(List.of(value), tree, names).filter(isEnum -> !isEnum || !mayHideCast(value)));
            }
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
        return column.index() < row.size() ? isOfType(row.get(column.index()), view.get(), names) : Optional.empty();
    }

    private boolean mayReadType(Names names, SyntaxTree tree) throws SQLException {
        for (Stored column : names.readColumns()) {
            if (isOfType(column).orElse(true)) {
                return true;
            }
        }
        return mayHaveLoneLabel(tree);
    }

    /** A trigger may store the label. */
    private static boolean mayHaveLoneLabel(SyntaxTree tree) {
        return tree.sql().contains(CASTS_TO_ENUM)
                || (tree.root() instanceof Syntax.Create create && create.kind() == Syntax.Create.Kind.TRIGGER);
    }
}
