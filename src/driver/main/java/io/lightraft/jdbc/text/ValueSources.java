package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Traces an expression to the columns and constants whose values it passes on unchanged: through aliases, subqueries,
 * CASE, and functions such as {@code coalesce}. It infers no types: a column has its declared one, a term that of its
 * rule, and what SQLite computes as it is written one of {@link SqliteTypes}.
 */
final class ValueSources {

    sealed interface Source permits FromColumn, Constant, Computed {}

    record FromColumn(TableColumn column) implements Source {}

    /** A parameter or a literal. */
    record Constant(Expression value) implements Source {}

    /** @param type nameless unless the forms of columns have a rule for it */
    record Computed(DeclaredType type) implements Source {}

    static final Set<Source> COMPUTED = Set.of(new Computed(Term.UNTYPED));

    final Terms terms;
    private final Names names;
    private final SyntaxTree tree;
    private final TableColumn.Catalog catalog;
    private final List<ParameterKind> parameters;
    private final Nesting nesting = new Nesting();
    private final IdentityHashMap<Expression, Set<Source>> known = new IdentityHashMap<>();
    private final Map<String, List<Set<Source>>> views = new HashMap<>();

    /** By constant, the text for which a {@code nullif} around it gives NULL. */
    private final Map<Source, String> dropped = new HashMap<>();

    /** What a {@code nullif} both compares and passes on. */
    private final Set<Source> comparedToo = new HashSet<>();

    /** Null until it is needed. */
    private @Nullable Set<Source> shared;

    /** @param parameters may be empty if their values are not known */
    ValueSources(
            SyntaxTree tree, Names names, Terms terms, TableColumn.Catalog catalog, List<ParameterKind> parameters) {
        this.tree = tree;
        this.catalog = catalog;
        this.parameters = parameters;
        this.names = names;
        this.terms = terms;
    }

    /** For a text that is sent or stored as it is. */
    static ValueSources asWritten(SyntaxTree tree, Names names, TableColumn.Catalog catalog) {
        return new ValueSources(tree, names, new Terms(), catalog, List.of());
    }

    /** Returns the parameter, text or number that a value is sent as. */
    Optional<Expression> constant(Expression value) {
        return terms.expression(value).filter(ValueSources::isConstant);
    }

    Optional<Subquery> subquery(Expression value) {
        return terms.bare(value) instanceof Term.Written written && written.value() instanceof Subquery rows
                ? Optional.of(rows)
                : Optional.empty();
    }

    boolean isName(Expression value) {
        return terms.expression(value).filter(Reference.class::isInstance).isPresent();
    }

    /** Whether it is a parameter, a text or a number. */
    static boolean isConstant(Expression value) {
        return value instanceof Parameter
                || value.isLiteral(Literal.Kind.TEXT)
                || value.isLiteral(Literal.Kind.INTEGER)
                || value.isLiteral(Literal.Kind.DECIMAL);
    }

    /** Whether it casts a constant to a date, time or UUID. */
    static boolean givesTextForm(Cast cast) {
        return isConstant(cast.value()) && DeclaredType.of(cast.type()).hasTextForm();
    }

    /** Returns the sources of one value. NULL has none. */
    Set<Source> of(Expression value) throws SQLException {
        Set<Source> sources = known.get(value);
        if (sources == null) {
            known.put(value, Set.of()); // for a recursive query
            nesting.descend(1);
            sources = of(terms.bare(value));
            nesting.descend(-1);
            known.put(value, sources);
        }
        return sources;
    }

    private Set<Source> of(Term term) throws SQLException {
        if (!(term instanceof Term.Computed computed)) {
            return ofOwn(Terms.expression(term).orElseThrow());
        }
        Set<Source> sources = new LinkedHashSet<>(List.of(new Computed(computed.type())));
        sources.addAll(ofAny(computed.passedOn()));
        return sources;
    }

    /** Like {@link #of}, without a cast around the value. */
    Set<Source> ofOwn(Expression value) throws SQLException {
        if (isConstant(value)) {
            return Set.of(new Constant(value));
        } else if (value.isLiteral(Literal.Kind.NULL)) {
            return Set.of();
        } else if (value instanceof Reference reference) {
            Optional<Names.Column> column = names.resolve(reference);
            return column.isPresent() ? of(column.get()) : COMPUTED;
        } else if (value instanceof Subquery subquery) {
            List<Set<Source>> row = ofQuery(subquery.query());
            return row.size() == 1 ? row.get(0) : COMPUTED;
        } else if (value instanceof Case choice) {
            return ofAny(choice.results());
        } else if (value instanceof Call call && !call.choices().isEmpty()) {
            return ofChoice(call);
        } else if (value instanceof Cast cast && givesTextForm(cast)) {
            return of(cast.value());
        } else if (value instanceof Collate collate) {
            return of(collate.value().orElseThrow());
        } else if (value instanceof Unary sign && sign.operator().equals("+")) {
            return of(sign.operand());
        }
        return Set.of(new Computed(SqliteTypes.of(value, this)));
    }

    private Set<Source> ofAny(List<Expression> choices) throws SQLException {
        Set<Source> sources = new LinkedHashSet<>();
        for (Expression choice : choices) {
            sources.addAll(of(choice));
        }
        return sources;
    }

    private Set<Source> ofChoice(Call call) throws SQLException {
        Set<Source> sources = ofAny(call.choices());
        if (call.function().equals("NULLIF")) {
            Optional<Expression> other =
                    terms.expression(call.arguments().get(call.arguments().size() - 1));
            if (other.orElse(null) instanceof Literal text) {
                if (text.kind() == Literal.Kind.TEXT) {
                    sources.forEach(source -> dropped.put(source, text.value()));
                }
            } else if (other.filter(ValueSources::isConstant).isEmpty()) {
                comparedToo.addAll(sources);
            }
        }
        return sources;
    }

    private Set<Source> of(Names.Column column) throws SQLException {
        Set<Source> sources = new LinkedHashSet<>();
        for (Names.Origin origin : column.origins()) {
            sources.addAll(
                    origin instanceof Names.Selected selected ? of(selected.value()) : of((Names.Stored) origin));
        }
        return column.origins().isEmpty() ? COMPUTED : sources;
    }

    /** SQLite declares no type for what a view computes, such as {@code max(at)}. */
    private Set<Source> of(Names.Stored stored) throws SQLException {
        String table = stored.table().name().text();
        TableColumn column = catalog.columns(table).get(stored.index());
        List<Set<Source>> ofView = column.type().mayBeComputed() ? ofView(table) : List.of();
        return stored.index() < ofView.size() ? ofView.get(stored.index()) : Set.of(new FromColumn(column));
    }

    private List<Set<Source>> ofView(String name) throws SQLException {
        List<Set<Source>> columns = views.get(name);
        if (columns == null) {
            columns = new ArrayList<>();
            views.put(name, columns);
            SyntaxTree view = catalog.view(name).orElse(null);
            for (Set<Source> column : view == null
                    ? List.<Set<Source>>of()
                    : asWritten(view, catalog.names(view), catalog).ofQuery(view.root())) {
                Set<Source> sources = new LinkedHashSet<>(column);
                if (sources.removeIf(Constant.class::isInstance)) {
                    sources.addAll(COMPUTED); // this statement can't convert them
                }
                columns.add(sources);
            }
        }
        return columns;
    }

    /** Returns the sources of each column. */
    List<Set<Source>> ofQuery(Syntax query) throws SQLException {
        List<Set<Source>> row = new ArrayList<>();
        for (Names.Column column : names.columns(query)) {
            boolean isCast = query instanceof Query rows && terms.castsColumn(rows, row.size());
            row.add(isCast ? COMPUTED : of(column));
        }
        return row;
    }

    /** Returns the values of a row or the columns of a subquery. Any other value is a row of one. */
    List<Side> sides(Expression value) throws SQLException {
        Optional<Subquery> rows = subquery(value);
        if (rows.isPresent()) {
            return ofQuery(rows.get().query()).stream()
                    .map(column -> new Side(value, terms.of(value), column))
                    .toList();
        }
        List<Side> sides = new ArrayList<>();
        for (Expression item : terms.bare(value) instanceof Term.Written written && written.value() instanceof Row row
                ? row.items()
                : List.of(value)) {
            sides.add(side(item));
        }
        return sides;
    }

    Side side(Expression value) throws SQLException {
        return new Side(value, terms.of(value), of(value));
    }

    /** Whether a value is a decimal to a database that has the type. SQLite may hold it as an integer. */
    boolean isDecimal(Expression value) throws SQLException {
        return of(value).stream().anyMatch(source -> typeOf(source).isDecimal());
    }

    /** Returns a nameless type if it is not known, as for a text that may spell anything. */
    DeclaredType typeOf(Source source) {
        if (source instanceof FromColumn from) {
            return from.column.type();
        }
        return source instanceof Constant constant ? kindOf(constant.value).type : ((Computed) source).type();
    }

    /** Returns the kind of a parameter, or the kind that a literal would have as one. */
    ParameterKind kindOf(Expression constant) {
        if (constant instanceof Parameter parameter) {
            return parameter.number() <= parameters.size()
                    ? parameters.get(parameter.number() - 1)
                    : ParameterKind.TEXT;
        } else if (constant.isLiteral(Literal.Kind.TEXT)) {
            return ParameterKind.TEXT;
        }
        return constant.isLiteral(Literal.Kind.DECIMAL) ? ParameterKind.DECIMAL : ParameterKind.OTHER;
    }

    /** Returns the text that stands for NULL in a constant, as {@code '0'} does in {@code nullif(?, '0')}. */
    Optional<String> textForNull(Constant constant) {
        return Optional.ofNullable(dropped.get(constant));
    }

    /** Whether a constant has several uses, maybe for different types, as in a column of a subquery. */
    boolean isShared(Constant constant) throws SQLException {
        if (shared == null) {
            shared = sharedSources();
        }
        return shared.contains(constant) || comparedToo.contains(constant);
    }

    private Set<Source> sharedSources() throws SQLException {
        Set<Source> found = new HashSet<>();
        Set<Span> used = new HashSet<>();
        for (Syntax node : tree.nodes()) {
            boolean isAlias = node instanceof Reference reference && names.isAlias(reference);
            for (Names.Column column : meantBy(node)) {
                for (Names.Origin origin : column.origins()) {
                    if (origin instanceof Names.Selected selected
                            && (!used.add(selected.value().span()) || isAlias)) {
                        found.addAll(of(selected.value()));
                    }
                }
            }
        }
        return found;
    }

    private List<Names.Column> meantBy(Syntax node) throws SQLException {
        if (node instanceof Item item && item.value() instanceof Star star) {
            return names.expand(star);
        }
        return node instanceof Reference reference
                ? names.resolve(reference).stream().toList()
                : List.of();
    }
}
