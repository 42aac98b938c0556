package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Labels columns as PostgreSQL does: in lower case unless they have quotes, and never with an expression's text. */
final class Labels {
    /** PostgreSQL's own names for the types of the standard. */
    private static final Map<String, String> TYPE_NAMES = Map.of(
            "smallint",
            "int2",
            "int",
            "int4",
            "integer",
            "int4",
            "bigint",
            "int8",
            "boolean",
            "bool",
            "decimal",
            "numeric",
            "real",
            "float4",
            "double precision",
            "float8",
            "character varying",
            "varchar",
            "char",
            "bpchar");

    private final Binding binding;
    private final SyntaxTree tree;
    private final Rewriter out;

    Labels(Binding binding, Rewriter out) {
        this.binding = binding;
        this.out = out;
        tree = binding.tree();
    }

    /** Changes only ASCII letters, as both databases do. */
    static String folded(String name) {
        StringBuilder folded = new StringBuilder();
        name.chars().forEach(c -> folded.append((char) (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)));
        return folded.toString();
    }

    /** Returns the label that an alias or a column's name gives. */
    static String of(Name name, SyntaxTree tree) {
        return tree.source(name.span()).equals(name.text()) ? folded(name.text()) : name.text();
    }

    /** Call it before any node is rewritten. */
    void foldAliases() throws SQLException {
        List<Name> aliases = new ArrayList<>();
        tree.all(Item.class).forEach(item -> item.alias().ifPresent(aliases::add));
        tree.all(NamedQuery.class).forEach(query -> aliases.addAll(query.columns()));
        tree.all(Derived.class).forEach(rows -> aliases.addAll(rows.columns()));
        for (Name alias : aliases) {
            if (!of(alias, tree).equals(alias.text())) {
                out.replace(alias.span(), SqlNames.quote(of(alias, tree)));
            }
        }
    }

    /** Gives each computed column of the result the name that PostgreSQL makes up, even if several get the same. */
    void nameResult(Syntax rows) throws SQLException {
        Syntax result = tree.root() instanceof Query query ? query.arms().get(0) : tree.root();
        for (Syntax child :
                !(rows instanceof Query) && rows.span().equals(result.span()) ? rows.children() : List.<Syntax>of()) {
            if (child instanceof Item item
                    && !(item.value() instanceof Star || item.value().bare() instanceof Reference)) {
                out.label(item, SqlNames.quote(ownName(item.value()).orElseGet(() -> madeUpName(item.value()))));
            }
        }
    }

    /** Returns the name of the column or function that gives a value. */
    private Optional<String> ownName(Expression value) {
        Expression inner = value.bare();
        if (inner instanceof Reference column) {
            return Optional.of(of(column.name(), tree));
        } else if (inner instanceof Call) {
            return Optional.of(Names.label(inner));
        } else if (inner instanceof Cast || inner instanceof Collate) {
            return ownName((Expression) inner.children().get(0));
        } else if (inner instanceof Case choice
                && choice.results().size() > choice.whens().size()) {
            return ownName(choice.results().get(choice.whens().size()));
        } else if (inner instanceof Subquery rows && rows.query().arms().get(0) instanceof Select select) {
            return select.items().stream()
                    .findFirst()
                    .map(item -> item.alias()
                            .map(alias -> of(alias, tree))
                            .or(() -> ownName(item.value()))
                            .orElseGet(() -> madeUpName(item.value())));
        }
        return inner instanceof Unary unary && unary.operator().equals("EXISTS")
                ? Optional.of("exists")
                : Optional.empty();
    }

    private static String madeUpName(Expression value) {
        if (!(value.bare() instanceof Cast cast)) {
            return value.bare() instanceof Case ? "case" : "?column?";
        }
        String type = folded(DeclaredType.of(cast.type().replace("[]", "")).name());
        return DataType.of(cast.type()).isInstant() ? "timestamptz" : TYPE_NAMES.getOrDefault(type, type);
    }

    /** Gives an alias to each selected or returned column that was declared in another case. */
    void foldColumns(Syntax rows) throws SQLException {
        for (Syntax child : rows instanceof Query ? List.<Syntax>of() : rows.children()) {
            if (child instanceof Item item
                    && item.alias().isEmpty()
                    && item.value() instanceof Reference column
                    && out.sql(item).equals(tree.source(item))) {
                String label = of(column.name(), tree);
                // SQLite computes the shared column of a FULL JOIN, and labels it with its text.
                boolean mayBeComputed =
                        !tree.source(column).equals(label) && binding.names().isAmbiguous(column);
                if (mayBeComputed
                        || binding.names()
                                .resolve(column)
                                .filter(found -> !found.name().equals(label))
                                .isPresent()) {
                    out.label(item, SqlNames.quote(label));
                }
            }
        }
    }
}
