package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Scopes.Relation;
import io.lightraft.jdbc.text.Scopes.Scope;
import io.lightraft.jdbc.text.Scopes.Subquery;
import io.lightraft.jdbc.text.Scopes.Table;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Traces an expression to the columns and constants whose values it passes on unchanged: through aliases, subqueries,
 * CASE, and functions such as {@code coalesce}.
 */
final class ValueSources {

    sealed interface Source {}

    record FromColumn(TableColumn column) implements Source {}

    /** A parameter or a literal. */
    record Constant(Range range) implements Source {}

    /** @param type what is known of the result; nameless if nothing is */
    record Computed(DeclaredType type) implements Source {}

    /**
     * A column of a table or of a query's result.
     *
     * @param isAlias whether its own query refers to it
     */
    private record Output(String name, Set<Source> sources, boolean isAlias) {
        Output(String name, Set<Source> sources) {
            this(name, sources, false);
        }
    }

    static final Set<Source> COMPUTED = computed("");

    private final Tokens tokens;
    private final Operands operands;
    private final Scopes scopes;
    private final TableColumn.Catalog catalog;
    private final List<ParameterKind> parameters;
    private final Map<Scopes.Rows, List<Output>> outputs = new HashMap<>();

    /** Null until it is needed. */
    private @Nullable Set<Source> shared;

    /** @param parameters may be empty if their values are not known */
    ValueSources(Tokens tokens, Scopes scopes, TableColumn.Catalog catalog, List<ParameterKind> parameters) {
        this.parameters = parameters;
        this.tokens = tokens;
        this.scopes = scopes;
        this.catalog = catalog;
        operands = new Operands(tokens);
    }

    /** Returns the sources of one value. NULL has none. */
    Set<Source> of(Range value) throws SQLException {
        int first = value.first();
        if (first > value.last()) {
            return COMPUTED;
        } else if (operands.isConstant(value)) {
            return Set.of(new Constant(value));
        } else if (operands.isParenthesized(value)) {
            List<Set<Source>> row = ofRow(value);
            return row.size() == 1 ? row.get(0) : COMPUTED;
        } else if (operands.isQualifiedName(value)) {
            return switch (tokens.word(first)) {
                case "NULL" -> Set.of();
                case "CURRENT_TIMESTAMP" -> computed("TIMESTAMP");
                case "CURRENT_DATE" -> computed("DATE");
                case "CURRENT_TIME" -> computed("TIME");
                default -> ofName(value.last());
            };
        }
        List<Range> terms = operands.termsFrom(first, value.last());
        if (terms.isEmpty() || terms.get(terms.size() - 1).last() != value.last()) {
            return COMPUTED;
        } else if (!terms.get(0).equals(value)) {
            return ofArithmetic(value, terms);
        }
        List<Range> choices = choices(value);
        Set<Source> sources = new LinkedHashSet<>();
        for (Range choice : choices) {
            sources.addAll(of(choice));
        }
        return choices.isEmpty() ? ofCall(first) : sources;
    }

    private static Set<Source> computed(String type) {
        return Set.of(new Computed(DeclaredType.of(type)));
    }

    private Set<Source> ofArithmetic(Range value, List<Range> terms) throws SQLException {
        Range only = terms.get(0);
        boolean hasPlus = terms.size() == 1 && only.first() == value.first() + 1 && tokens.is(value.first(), "+");
        boolean hasCollation =
                terms.size() == 2 && only.first() == value.first() && tokens.is(only.last() + 1, "COLLATE");
        if (hasPlus || hasCollation) { // neither changes the value
            return of(only);
        }
        boolean isDecimal = false;
        for (Range term : terms) {
            if (term.last() < value.last() && !tokens.is(term.last() + 1, "+", "-", "*", "/")) {
                return COMPUTED;
            }
            isDecimal = isDecimal || isDecimal(term);
        }
        return isDecimal ? computed("DECIMAL") : COMPUTED;
    }

    private Set<Source> ofCall(int name) throws SQLException {
        List<Range> arguments = arguments(name);
        if (arguments.isEmpty() && !tokens.is(name, "DATE", "TIME", "DATETIME")) {
            return COMPUTED;
        }
        return switch (tokens.word(name)) {
            case "DATE", "TIME", "DATETIME" -> computed(tokens.word(name));
            case "SUM", "AVG", "ABS", "ROUND", "CEIL", "CEILING", "FLOOR", "TRUNC" ->
                isDecimal(arguments.get(0)) ? computed("DECIMAL") : COMPUTED;
            case "CAST" -> {
                int as = tokens.find(name + 2, tokens.partner(name + 1), "AS");
                yield DeclaredType.of(tokens.word(as + 1)).isDecimal() ? computed("DECIMAL") : COMPUTED;
            }
            default -> COMPUTED;
        };
    }

    private List<Range> arguments(int name) {
        List<Range> arguments = tokens.is(name + 1, "(") ? tokens.split(name + 1, ",") : List.of();
        return arguments.size() == 1 && tokens.is(name + 2, "DISTINCT", "ALL")
                ? List.of(new Range(name + 3, arguments.get(0).last()))
                : arguments;
    }

    /** Whether a value is a decimal to a database that has the type. SQLite may hold it as an integer. */
    boolean isDecimal(Range value) throws SQLException {
        return of(value).stream().anyMatch(source -> typeOf(source).isDecimal());
    }

    /** Returns a nameless type if it is not known, as for a text that may spell anything. */
    DeclaredType typeOf(Source source) {
        if (source instanceof FromColumn from) {
            return from.column.type();
        } else if (source instanceof Constant constant) {
            return kindOf(constant.range).type;
        } else if (source instanceof Computed computed) {
            return computed.type;
        }
        throw new IllegalStateException("unknown source " + source);
    }

    /** Returns the kind of a parameter, or the kind that a literal would have as one. */
    ParameterKind kindOf(Range constant) {
        int number = tokens.parameter(constant.first());
        if (number > 0) {
            return number <= parameters.size() ? parameters.get(number - 1) : ParameterKind.TEXT;
        } else if (operands.isText(constant.first())) {
            return ParameterKind.TEXT;
        }
        return tokens.source(constant).contains(".") ? ParameterKind.DECIMAL : ParameterKind.OTHER;
    }

    /** Whether a constant is in a column of a subquery that is used more than once, maybe for different types. */
    boolean isShared(Constant constant) throws SQLException {
        if (shared == null) {
            shared = sharedSources();
        }
        return shared.contains(constant);
    }

    private Set<Source> sharedSources() throws SQLException {
        Set<Source> found = new HashSet<>();
        Set<Output> used = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int at = 0; at < tokens.size(); at++) {
            List<Output> meant = List.of();
            if (tokens.is(at, "*") && tokens.is(at - 1, "SELECT", "DISTINCT", "ALL", ",", ".")) {
                meant = visibleColumns(scopes.at(at), at);
            } else if (operands.isName(at) && !tokens.endsOperand(at - 1) && !tokens.is(at + 1, ".", "(")) {
                meant = resolve(at).stream().toList();
            }
            for (Output output : meant) {
                if (!used.add(output) || output.isAlias) {
                    found.addAll(output.sources);
                }
            }
        }
        return found;
    }

    /** Returns the sources for each position of a row value or subquery. Any other value is a row of one. */
    List<Set<Source>> ofRow(Range row) throws SQLException {
        if (!operands.isParenthesized(row)) {
            return List.of(of(row));
        } else if (operands.opensQuery(row.first())) {
            return ofQuery(operands.inside(row.first()));
        }
        List<Set<Source>> values = new ArrayList<>();
        for (Range value : tokens.split(row.first(), ",")) {
            values.add(of(value));
        }
        return values;
    }

    List<Set<Source>> ofQuery(Range query) throws SQLException {
        return outputs(new Subquery(query, List.of())).stream()
                .map(Output::sources)
                .toList();
    }

    /** Returns the expressions of which a CASE or a function returns one. */
    private List<Range> choices(Range value) {
        int first = value.first();
        if (tokens.is(first, "CASE") && tokens.partner(first) == value.last()) {
            return tokens.split(first, "WHEN", "THEN", "ELSE").stream()
                    .filter(part -> tokens.is(part.first() - 1, "THEN", "ELSE"))
                    .toList();
        }
        List<Range> arguments = arguments(first);
        return switch (tokens.word(first)) {
            case "COALESCE", "IFNULL", "MIN", "MAX" -> arguments;
            case "LEAD", "LAG" ->
                IntStream.range(0, arguments.size())
                        .filter(i -> i != 1)
                        .mapToObj(arguments::get)
                        .toList();
            case "CAST" ->
                operands.castOfConstant(first + 2)
                                .filter(DeclaredType::hasTextForm)
                                .isPresent()
                        ? List.of(new Range(first + 2, first + 2))
                        : List.of();
            case "NULLIF", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE" ->
                arguments.stream().limit(1).toList();
            case "IIF", "IF" ->
                IntStream.range(1, arguments.size())
                        .filter(i -> i % 2 == 1 || i == arguments.size() - 1)
                        .mapToObj(arguments::get)
                        .toList();
            default -> List.of();
        };
    }

    private Set<Source> ofName(int at) throws SQLException {
        return resolve(at).map(Output::sources).orElse(COMPUTED);
    }

    /** As SQLite does, looks in the tables of the name's own query, then in its aliases, then further out. */
    private Optional<Output> resolve(int at) throws SQLException {
        String name = tokens.name(at);
        for (Scope scope = scopes.at(at); scope != null; scope = scope.outer) {
            for (Output column : visibleColumns(scope, at)) {
                if (SqlNames.same(column.name, name)) {
                    return Optional.of(column);
                }
            }
            for (Range item : scope.selected) {
                boolean mayBeMeant = item.last() < at && !tokens.is(at - 1, ".") && operands.hasAlias(item);
                if (mayBeMeant && SqlNames.same(tokens.name(item.last()), name)) {
                    return Optional.of(new Output(name, of(operands.withoutAlias(item)), true));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the columns that a name or a star may mean, given its qualifier. */
    private List<Output> visibleColumns(Scope scope, int name) throws SQLException {
        List<Output> columns = new ArrayList<>();
        for (Relation relation : scope.relations) {
            if (!tokens.is(name - 1, ".") || SqlNames.same(relation.alias(), tokens.name(name - 2))) {
                columns.addAll(outputs(relation.rows()));
            }
        }
        return columns;
    }

    private List<Output> outputs(Scopes.Rows rows) throws SQLException {
        List<Output> known = outputs.get(rows);
        if (known != null) {
            return known;
        }
        List<Output> columns = new ArrayList<>();
        outputs.put(rows, columns); // now, so that a recursive query sees the columns of its first part
        if (rows instanceof Table table) {
            columns.addAll(ofTable(table.name()));
        } else if (rows instanceof Subquery subquery) {
            for (int at = subquery.query().first(); at <= subquery.query().last(); at = tokens.skip(at)) {
                for (List<Output> row : rowsAt(at)) {
                    merge(row, subquery.names(), columns);
                }
            }
        } else {
            throw new IllegalStateException("unexpected rows: " + rows);
        }
        return columns;
    }

    private List<Output> ofTable(String table) throws SQLException {
        List<TableColumn> declared = catalog.columns(table);
        boolean lacksTypes =
                declared.stream().anyMatch(column -> column.type().name().isEmpty());
        List<Set<Source>> ofView = lacksTypes ? ofView(table) : List.of();
        List<Output> columns = new ArrayList<>();
        for (TableColumn column : declared) {
            boolean isComputed = column.type().name().isEmpty() && ofView.size() == declared.size();
            Set<Source> sources = isComputed ? ofView.get(columns.size()) : Set.of(new FromColumn(column));
            columns.add(new Output(column.name(), sources));
        }
        return columns;
    }

    /** SQLite declares no type for what a view computes, such as {@code max(at)}. A table gives an empty list. */
    private List<Set<Source>> ofView(String name) throws SQLException {
        List<Set<Source>> columns = new ArrayList<>();
        for (String definition : catalog.definitions(name)) {
            if (definition.startsWith("CREATE VIEW")) {
                Tokens view = new Tokens(definition);
                Range query = new Range(view.find(0, view.size(), "AS") + 1, view.size() - 1);
                for (Set<Source> column : new ValueSources(view, new Scopes(view), catalog, List.of()).ofQuery(query)) {
                    Set<Source> sources = new LinkedHashSet<>(column);
                    if (sources.removeIf(Constant.class::isInstance)) {
                        sources.addAll(COMPUTED); // this statement can't convert them
                    }
                    columns.add(sources);
                }
            }
        }
        return columns;
    }

    private static void merge(List<Output> row, List<String> names, List<Output> columns) {
        for (int i = 0; i < row.size(); i++) {
            if (i == columns.size()) {
                columns.add(new Output(i < names.size() ? names.get(i) : row.get(i).name, new LinkedHashSet<>()));
            }
            columns.get(i).sources.addAll(row.get(i).sources);
        }
    }

    /** Returns what a SELECT or VALUES at this token adds to its query. */
    private List<List<Output>> rowsAt(int keyword) throws SQLException {
        List<List<Output>> rows = new ArrayList<>();
        if (tokens.is(keyword, "SELECT")) {
            rows.add(selected(scopes.at(keyword)));
        } else if (tokens.is(keyword, "VALUES")) {
            for (Range values : operands.listAfter(keyword)) {
                List<Output> row = new ArrayList<>();
                ofRow(values).forEach(value -> row.add(new Output("column" + (row.size() + 1), value)));
                rows.add(row);
            }
        }
        return rows;
    }

    private List<Output> selected(Scope select) throws SQLException {
        List<Output> row = new ArrayList<>();
        for (Range item : select.selected) {
            if (tokens.is(item.last(), "*")) {
                row.addAll(visibleColumns(select, item.last()));
            } else if (operands.hasAlias(item)) {
                row.add(new Output(tokens.name(item.last()), of(operands.withoutAlias(item))));
            } else {
                row.add(new Output(tokens.name(operands.lastName(item.first())), of(item)));
            }
        }
        return row;
    }
}
