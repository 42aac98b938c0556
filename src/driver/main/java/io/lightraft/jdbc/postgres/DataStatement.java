package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.NamedQuery;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.DialectRules;
import io.lightraft.jdbc.text.IndexedExpressions;
import io.lightraft.jdbc.text.MillisColumns;
import io.lightraft.jdbc.text.ParameterKind;
import io.lightraft.jdbc.text.Pass;
import io.lightraft.jdbc.text.QueryColumns;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Term;
import io.lightraft.jdbc.text.Terms;
import io.lightraft.jdbc.text.Writes;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** PostgreSQL's rules for a query or a change of rows. */
final class DataStatement implements DialectRules, Expressions.Context {

    /**
     * What the result depends on, besides the text and the schema.
     *
     * @param parameterTypes those of the {@link ParameterUses#typed} parameters that have been given fractions or dates, by their numbers
     */
    record Settings(
            DateTimes dateTimes,
            boolean likeRespectsCase,
            SearchPath path,
            ParameterTypes parameterTypes,
            List<ParameterKind> parameterKinds) {}

    enum Use {
        STATEMENT,
        VIEW,
        /** A view while the cluster keeps the rules of the last release, whose nodes know no session's zone. */
        VIEW_DURING_UPGRADE
    }

    private final Binding binding;
    private final SyntaxTree tree;
    private final TableColumn.Catalog catalog;
    private final Settings settings;
    private final boolean isView;
    private final Writes writes;
    private final Names names;
    private final Set<String> tables = new HashSet<>();
    private final CatalogTypes columns;
    private final Types types;
    private final Casts casts;
    private final IndexedExpressions indexed;
    private final Expressions expressions;
    private final Rewriter out;
    private final Clauses clauses;
    private final Ordering ordering;
    private final Labels labels;
    private final RowErrors errors;
    private final Ranges ranges;
    private final EnumOrder enums;

    private final ParameterUses parameters = new ParameterUses();

    /** The parameters in WITH and in the subqueries of FROM that aren't {@link ParameterUses#typed} yet. */
    private final Set<Integer> namedParameters = new HashSet<>();

    private final CombinedTimes combined;

    private final SequenceCalls sequenceCalls;

    DataStatement(Binding binding, Settings settings, Use use) throws SQLException {
        isView = use != Use.STATEMENT;
        this.binding = binding;
        tree = binding.tree();
        catalog = binding.catalog();
        this.settings = settings;
        writes = new Writes(tree.root(), catalog);
        names = binding.names();
        names.tables().forEach(table -> tables.add(table.name().text()));
        columns = binding.columns();
        types = binding.types();
        Casts ofStatement = new Casts(settings.dateTimes, this::isIndexedAs);
        casts = isView ? ofStatement.in(Zones.Place.VIEW, use == Use.VIEW) : ofStatement;
        indexed = new IndexedExpressions(catalog, new Terms());
        expressions = new Expressions(tree, names, types, this, casts);
        out = expressions.out;
        clauses = new Clauses(binding, out);
        ordering = new Ordering(binding, out);
        sequenceCalls = new SequenceCalls(tree, out);
        labels = new Labels(binding, out);
        errors = new RowErrors(expressions);
        ranges = new Ranges(expressions);
        Set<Syntax> stored = Collections.newSetFromMap(new IdentityHashMap<>());
        writes.values.forEach(value -> stored.add(value.value()));
        combined = new CombinedTimes(expressions, stored);
        enums = new EnumOrder(binding, out);
        for (Syntax node : tree.nodes()) {
            if (node instanceof NamedQuery || node instanceof Derived) {
                node.all(Parameter.class).forEach(parameter -> namedParameters.add(parameter.number()));
            }
        }
    }

    /** Binds the statement, and returns the pass that prints it. */
    Pass bind() throws SQLException {
        new NameChecks(binding).require(settings.path);
        OwnChanges.refuseReading(binding);
        new MillisColumns(binding.catalog()).refuseComputing(tree, names);
        IdentityHashMap<Syntax, TableColumn> storedValues = new IdentityHashMap<>();
        IdentityHashMap<Syntax, List<TableColumn>> storedQueries = new IdentityHashMap<>();
        writes.values.forEach(stored -> storedValues.put(stored.value(), stored.column()));
        refuseGeneratedValues();
        for (Writes.StoredQuery stored : writes.queries) {

            List<Names.Column> row = names.columns(stored.query());
            if (row.size() == stored.columns().size()) { // otherwise a star has hidden the positions
                storedQueries.put(stored.query(), stored.columns());
                for (int i = 0; i < row.size(); i++) {
                    for (Expression value : ownValues(row.get(i), stored.query())) {
                        if (value instanceof Literal && combined.typeFor(value).isEmpty()) {
                            storedValues.put(value, stored.columns().get(i));
                        } else if (value.bare() instanceof Parameter parameter
                                && row.get(i).origins().size() == 1) {
                            takesTime(
                                    parameter,
                                    columns.typeOf(stored.columns().get(i)).type());
                        }
                        requireKnownDate(
                                value, columns.typeOf(stored.columns().get(i)).type());
                    }
                }
            }
        }
        labels.foldAliases();
        for (Syntax node : tree.nodes()) {
            expressions.bind(node);
            Aggregates.checkPlaces(binding, node);
            GroupingChecks.check(binding, node);
            if (node instanceof Cast cast && cast.value().bare() instanceof Parameter parameter) {
                checkCast(parameter, types.of(cast));
            }
            if (node instanceof Cast cast
                    && DataType.of(cast.type()).is(Kind.INTEGER)
                    && !ParameterCasts.takes(cast, tree)) {
                noteParametersOf(cast);
            } else if (node instanceof Cast cast
                    && cast.value().bare() instanceof Parameter parameter
                    && (tree.isOnlyUse(parameter) || types.of(cast).is(Kind.INTERVAL))) {
                DataType type = types.of(cast);
                parameters.cast.put(
                        parameter.number(),
                        type.is(Kind.ARRAY) ? DataType.arrayOf(DataType.ofElements(cast.type())) : type);
            } else if (node instanceof Cast cast && types.of(cast).isTemporal()) {
                noteParameters(List.of(cast.value()));
                noteCastOutside(cast);
            } else if (node instanceof Binary operation
                    && operation.isArithmetic()
                    && types.of(operation).is(Kind.UNKNOWN, Kind.DATE)) {
                noteParameters(List.of(operation.left(), operation.right()));
                if (operation.operator().equals("/")) {
                    noteIntegers(operation);
                }
            } else if (node instanceof Call call && ArgumentTypes.takesNumber(call)) {
                noteParameters(call.arguments());
            } else if (node instanceof Call call
                    && types.oneOf(call.choices()).type().is(Kind.DATE, Kind.INTEGER)) {
                noteParameters(call.choices());
            } else if (node instanceof Case choice && types.of(choice).is(Kind.DATE, Kind.INTEGER)) {
                noteParameters(choice.results());
            } else if (node instanceof From from) {
                new TimeComparisons(expressions).checkJoins(from);
            }
            if (node instanceof Expression value) {
                combined.convert(value);
            }
            TableColumn column = storedValues.get(node);
            List<TableColumn> row = storedQueries.get(node);
            if (column != null) {
                assign((Expression) node, column);
            } else if (row != null) {
                assignRows((Query) node, row);
            }
        }
        return new Pass(tree, names, expressions.terms, out, this);
    }

    @Override
    public Optional<Comparison> comparison(Syntax node) {
        return expressions
                .arrays
                .comparison(node)
                .filter(found -> !found.others().isEmpty());
    }

    @Override
    public void enclose(Query query) throws SQLException {
        if (!expressions.terms.castsColumns(query)) {
            clauses.endBeforeUpsert(query);
        }
        errors.guardRows(query);
    }

    /** A node's operands have no SQL of their own once it is replaced, so what changes them comes first. */
    @Override
    public void write(Syntax node) throws SQLException {
        if (node instanceof Syntax.Insert insert) {
            sequenceCalls.finish();
            RepeatedKeys.guardQuery(insert, writes, binding, out);
        }
        expressions.jsonTexts.convertWithin(node);
        errors.guard(node);
        Conversion toLabel = enums.compare(node);
        JsonOrder.compare(expressions, node);
        if (node instanceof Call) {
            ordering.translateWithin(node);
        }
        expressions.rewrite(node);
        ranges.guard(node);
        if (node instanceof Expression value) {
            out.convert(value, toLabel);
        } else {
            ordering.translateWithin(node);
            ordering.translate(node);
        }
        if (isView && node instanceof Select select) {
            for (Item item : select.items()) {
                DataType type = combined.typeFor(item.value()).orElse(types.of(item.value()));
                TimeTypes.markInView(
                        item.value(), type, combined.typeFor(item.value()).isPresent(), out);
            }
        }
        labels.foldColumns(node);
        labels.nameResult(node);
        clauses.respell(node);
        if (node instanceof Select select) {
            expressions.series.addSource(select);
        } else if (node instanceof Query query) {
            sequenceCalls.order(query, ordering);
            ordering.finish(query);
        } else if (node instanceof Item item
                && item.value() instanceof Expression.Reference date
                && combined.typeFor(date).isPresent()) {
            out.label(item, tree.source(date.name().span()));
        } else if (node instanceof Update update && update.from().isEmpty() && readsItsTable(update)) {
            // With FROM, SQLite computes all new values before it changes a row. Otherwise a subquery sees the changes.
            out.wrap(update.assignments().get(update.assignments().size() - 1), "", " FROM (SELECT 1)");
        }
        if (isView
                && node instanceof Query query
                && query.span().equals(tree.root().span())) {
            QueryColumns.fixRandomValuesOf(query, out);
        }
    }

    @Override
    public int addedParameters() {
        return sequenceCalls.addedParameters();
    }

    @Override
    public List<String> queriesBefore() {
        return sequenceCalls.queries();
    }

    /** Call it when the statement has been printed. */
    Draws draws() {
        return sequenceCalls.draws();
    }

    private void refuseGeneratedValues() throws SQLException {
        int overridden = tree.root() instanceof Syntax.Insert insert
                        && insert.overriding().isPresent()
                ? insert.rows().map(rows -> rows.span().end()).orElse(0)
                : 0;
        List<TableColumn> given = new ArrayList<>();
        writes.values.stream()
                .filter(stored -> !stored.value().isLiteral(Literal.Kind.DEFAULT)
                        && stored.value().span().end() > overridden)
                .forEach(stored -> given.add(stored.column()));
        writes.queries.stream()
                .filter(stored -> stored.query().span().end() > overridden)
                .forEach(stored -> given.addAll(stored.columns()));
        for (TableColumn column : given) {
            if (column.declaration().isAlwaysGenerated()) {
                throw Invalid.statement(
                        Invalid.GENERATED_ALWAYS,
                        "The column " + column + " is GENERATED ALWAYS, and takes no value. Leave it out, or insert"
                                + " with OVERRIDING SYSTEM VALUE.");
            }
        }
    }

    /** Call it when the statement has been printed. */
    ParameterUses parameterUses() {
        parameters.exact.addAll(types.exactParameters);
        parameters.complete();
        return parameters;
    }

    RepeatedKeys upsertedKeys() {
        return RepeatedKeys.of(tree.root(), writes);
    }

    /** Returns what the arms of a query themselves select for one of its columns. */
    private static List<Expression> ownValues(Names.Column column, Query query) {
        Set<Span> own = new HashSet<>();
        for (Syntax arm : query.arms()) {
            for (Syntax child : arm.children()) {
                if (child instanceof Item || child instanceof Row) {
                    child.children().forEach(value -> own.add(value.span()));
                }
            }
        }
        return column.origins().stream()
                .filter(Names.Selected.class::isInstance)
                .map(origin -> ((Names.Selected) origin).value())
                .filter(value -> own.contains(value.span()))
                .toList();
    }

    private boolean readsItsTable(Update update) throws SQLException {
        if (update.assignments().stream()
                .allMatch(assignment -> assignment.all(Table.class).isEmpty())) {
            return false;
        }
        for (Table table : names.tables()) {
            boolean isInCondition = update.where()
                    .filter(where -> where.span().contains(table.span()))
                    .isPresent();
            String name = table.name().text();
            if (!table.span().equals(update.table().span())
                    && !isInCondition
                    && (update.table().name().is(name) || catalog.view(name).isPresent())) {
                return true;
            }
        }
        return false;
    }

    /** Notes the parameters that are the reason why the type of a value is unknown. */
    private void noteParameters(List<Expression> values) throws SQLException {
        for (Expression value : values) {
            if (!(value.bare() instanceof Binary) && types.of(value).is(Kind.UNKNOWN)) {
                noteParametersOf(value);
            }
        }
    }

    /** Notes the parameters that keep the type of a quotient unknown, so that it is unknown whether it has a fraction. */
    private void noteIntegers(Expression value) throws SQLException {
        if (value instanceof Parameter parameter) {
            parameters.divided.add(parameter.number());
        }
        for (Syntax part : value.children()) {
            if (part instanceof Expression operand && types.of(operand).is(Kind.UNKNOWN)) {
                noteIntegers(operand);
            }
        }
    }

    /** Notes those within a value, and those that may get there by a name. */
    private void noteParametersOf(Syntax value) {
        for (Syntax node : tree.parameters().isEmpty() ? List.<Syntax>of() : value.insideOut(any -> true)) {
            if (node instanceof Parameter parameter) {
                parameters.typed.add(parameter.number());
            } else if (node instanceof Expression.Reference || node instanceof Star) {
                parameters.typed.addAll(namedParameters);
                namedParameters.clear();
            }
        }
    }

    private void assign(Expression value, TableColumn column) throws SQLException {
        DataType type = columns.typeOf(column).type();
        if (value.isLiteral(Literal.Kind.DEFAULT)) {
            assignDefault(value, column);
            return;
        } else if (type.is(Kind.INTEGER)) {
            noteParametersOf(value);
        } else if (type.is(Kind.DATE, Kind.TIMESTAMP)
                && !type.isUndeclared()
                && value.bare() instanceof Expression.Reference) {
            noteParameters(List.of(value));
        }
        requireKnownDate(value, type);
        expressions.checks.assign(value, column, columns.typeOf(column));
        ranges.noteStored(value, column, type);
        DataType element = type.is(Kind.ARRAY) ? elementsOf(column) : DataType.UNKNOWN;
        if (value.bare() instanceof Parameter parameter) {
            takesType(parameter, element.is(Kind.UNKNOWN) ? type : DataType.arrayOf(element));
            if (type.equals(DataType.JSONB)
                    || type.isSingle()
                    || type.isPadded()
                    || (type.is(Kind.TEXT) && type.size().precision() > 0)) {
                converts(parameter, type);
            }
        }
        if (type.is(Kind.JSON) && expressions.jsonb.isCanonical(value)) {
            return;
        } else if (value instanceof Cast cast && ParameterCasts.isRepeatedBy(type, cast, tree)) {
            expressions.terms.put(cast, new Term.Operand(cast.value())); // so that Java rounds it, and not SQL
        } else if (expressions.decimals.noteStored(value, type)) {
            expressions.terms.store(value, sql -> expressions.decimals.stored(value, sql));
        } else if (!element.is(Kind.UNKNOWN)
                && value instanceof Literal array
                && array.value().startsWith("{")) {
            expressions.implicit.cast(
                    value, type, Coercion.replacedBy(ArrayFunctions.literal(array.value(), element, casts)));
        } else if (type.is(Kind.INTEGER) && mayHaveFraction(value)) {
            expressions.implicit.cast(value, type, casts.assignment(Operand.of(DataType.NUMERIC), type));
        } else if (!(value instanceof Parameter)
                || !settings.parameterTypes.types().isEmpty()) {
            expressions.implicit.assign(value, type);
        }
    }

    private DataType elementsOf(TableColumn array) throws SQLException {
        return DataType.ofElementsIn(binding.bases()
                .table(array.table())
                .flatMap(table -> table.findColumn(array.name()))
                .map(Declaration::limitOf)
                .orElse(""));
    }

    /** Whether arithmetic of an unknown type has an operand that may be no integer, as in {@code (doc ->> 'n') * 1.5}. */
    private boolean mayHaveFraction(Expression value) throws SQLException {
        if (!(value.bare() instanceof Binary operation)
                || !operation.isArithmetic()
                || !types.of(value).is(Kind.UNKNOWN)) {
            return false;
        }
        for (Expression operand :
                List.of(operation.left().bare(), operation.right().bare())) {
            boolean isComputed = operand instanceof Binary inner
                    && inner.isArithmetic()
                    && types.of(inner).is(Kind.UNKNOWN);
            if (isComputed
                    ? mayHaveFraction(operand)
                    : !(operand instanceof Parameter) && !types.of(operand).is(Kind.INTEGER)) {
                return true;
            }
        }
        return false;
    }

    private void assignRows(Query query, List<TableColumn> targets) throws SQLException {
        List<Conversion> conversions = new ArrayList<>();
        for (Names.Column selected : names.columns(query)) {
            DataType to = columns.typeOf(targets.get(conversions.size())).type();
            boolean isConverted = ownValues(selected, query).stream()
                            .filter(Literal.class::isInstance)
                            .count()
                    == selected.origins().size();
            DataType from =
                    isConverted ? DataType.UNKNOWN : types.typed(selected).type();
            TableColumn target = targets.get(conversions.size());
            for (Expression value : ownValues(selected, query)) {
                expressions.checks.assign(value, target, columns.typeOf(target));
            }
            if (ownValues(selected, query).isEmpty()) {
                expressions.checks.assign(types.typed(selected), target, columns.typeOf(target));
            }
            Coercion cast = casts.assignment(Operand.of(from), to);
            conversions.add(
                    cast.equals(Coercion.UNCHANGED) ? DecimalRules.ofStoredColumn(types.typed(selected), to) : cast);
            if (to.is(Kind.INTEGER)) {
                noteParametersOf(query);
            }
        }
        expressions.terms.castColumns(query, conversions);
    }

    /** SQLite would add to the year. */
    private void requireKnownDate(Expression value, DataType target) throws SQLException {
        if (target.isTemporal()
                && value.bare() instanceof Binary sum
                && "+-".contains(sum.operator())
                && !types.of(value).isTemporal()) {
            throw new Refusal(tree.source(value), "The type of its date is unknown. Cast it, as in x::date + 1.");
        }
    }

    /** SQLite lacks the value DEFAULT. A rowid is generated for NULL. */
    private void assignDefault(Expression keyword, TableColumn column) throws SQLException {
        String value = catalog.defaultOf(column);
        boolean isInserted = tree.root() instanceof Syntax.Insert insert
                && insert.rows()
                        .filter(rows -> rows.span().contains(keyword.span()))
                        .isPresent();
        if (!isInserted && Sequences.ofDefault(value).isPresent()) {
            throw new Refusal(tree.source(keyword), "Set " + column.name() + " to a value from nextval().");
        }
        Term term = SyntaxTree.parseDefinition(value, Dialect.SQLITE).stream()
                .flatMap(definition -> definition.root().children().stream())
                .filter(Literal.class::isInstance)
                .map(Literal.class::cast)
                .<Term>map(constant -> new Term.Grouped(
                        new Term.Constant(new Literal(keyword.span(), constant.kind(), constant.value()), value)))
                .findFirst()
                .orElse(new Term.Computed(Term.UNTYPED, () -> out.replace(keyword, "(" + value + ")")));
        expressions.terms.cast(keyword, term);
    }

    @Override
    public DataType typeNamed(String written) throws SQLException {
        DataType type = DataType.of(written);
        if (!type.is(Kind.UNKNOWN)) {
            return type;
        } else if (Enums.isEnum(catalog.columns(new Cursor(written).name()))) {
            return DataType.TEXT;
        }
        throw new Refusal(written, "Leave out the cast to this type.");
    }

    @Override
    public String sequenceCall(Call call, String sequence) throws SQLException {
        if (call.function().equals("CURRVAL") && drawsByDefault(sequence)) {
            throw new Refusal(
                    tree.source(call) + " beside the default that draws from it",
                    "Call nextval first, and insert its value into both columns.");
        }
        return sequenceCalls.replacement(call, sequence);
    }

    /** Whether the statement inserts rows for which the node draws from a sequence, after the driver has run its calls. */
    private boolean drawsByDefault(String sequence) throws SQLException {
        if (!(tree.root() instanceof Syntax.Insert insert)) {
            return false;
        }
        List<TableColumn> given = new ArrayList<>();
        writes.values.stream()
                .filter(stored -> !stored.value().isLiteral(Literal.Kind.DEFAULT))
                .forEach(stored -> given.add(stored.column()));
        writes.queries.forEach(stored -> given.addAll(stored.columns()));
        return binding.bases().table(insert.table().name().text()).stream()
                .flatMap(table -> table.columns().stream())
                .filter(column -> given.stream().noneMatch(other -> SqlNames.same(other.name(), column.name())))
                .flatMap(column -> Sequences.of(column).stream())
                .anyMatch(name -> SqlNames.same(name, sequence));
    }

    @Override
    public Optional<String> sequenceOf(String table, String column) throws SQLException {
        return binding.bases()
                .table(table)
                .flatMap(found -> found.findColumn(column))
                .flatMap(Sequences::of);
    }

    @Override
    public boolean mayBeIndexed(Expression value) throws SQLException {
        Expression defined = asDefined(value);
        for (String table : tables) {
            if (indexed.contains(table, defined)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean knowsIndexesOf(Expression value) throws SQLException {
        return !isView
                && value.bare() instanceof Expression.Reference name
                && names.sourceOf(name).orElse(null) instanceof Table table
                && !names.isQuery(table)
                && binding.bases().table(table.name().text()).isPresent();
    }

    /** A definition has a quotient of decimals as {@code a * 1.0 / b}. */
    private Expression asDefined(Expression value) throws SQLException {
        if (!(value instanceof Binary division
                && division.operator().equals("/")
                && types.of(division).is(Kind.DECIMAL))) {
            return value;
        }
        Span span = division.span();
        Binary real = new Binary(span, division.left(), "*", span, new Literal(span, Literal.Kind.DECIMAL, "1.0"));
        return new Binary(span, real, "/", span, division.right());
    }

    @Override
    public Optional<CreateTable.Column> baseColumn(Expression value) throws SQLException {
        return binding.bases().of(value);
    }

    @Override
    public Optional<CreateTable.Column> baseColumn(Names.Column column) throws SQLException {
        return binding.bases().of(column);
    }

    @Override
    public Optional<String> sortKey(Expression value) throws SQLException {
        return Optional.of(ordering.sortKey(value));
    }

    @Override
    public Optional<String> textOf(Parameter parameter) {
        parameters.written.add(parameter.number());
        return Optional.ofNullable(settings.parameterTypes.texts().get(parameter.number()));
    }

    @Override
    public void dependsOnType(Expression value) throws SQLException {
        noteParameters(List.of(value));
    }

    /** The forms of columns see to the other types.  */
    @Override
    public void takesType(Parameter parameter, DataType type) {
        if (type.is(Kind.DATE, Kind.ARRAY) || !type.time().equals(TimeKind.UNDECLARED)) {
            converts(parameter, type);
        }
    }

    private void checkCast(Parameter parameter, DataType type) throws SQLException {
        if (type.isBytea() && !tree.isOnlyUse(parameter)) {
            throw new Refusal("A cast to bytea of a parameter that is used more than once", "Give each use its own.");
        } else if (type.isNumber() || type.isTemporal() || type.is(Kind.ARRAY)) {
            parameters.expected.put(parameter.number(), new ParameterUses.Expected(type, /* isCast= */ true));
        }
    }

    /** Notes the parameter that a subquery selects, if a cast outside takes its local time. */
    private void noteCastOutside(Cast cast) throws SQLException {
        DataType type = types.of(cast);
        if (!type.isInstant() && cast.value().bare() instanceof Expression.Reference name) {
            for (Names.Origin origin :
                    names.resolve(name).map(Names.Column::origins).orElse(List.of())) {
                if (origin instanceof Names.Selected selected
                        && selected.value().bare() instanceof Parameter inner) {
                    parameters.castOutside.add(inner.number());
                }
            }
        }
    }

    private void takesTime(Parameter parameter, DataType type) {
        if (type.is(Kind.TIME, Kind.TIMESTAMP)) {
            takesType(parameter, type);
        }
    }

    @Override
    public void keepsOffset(Parameter parameter) {
        parameters.withOffset.add(parameter.number());
    }

    @Override
    public void meetsWallTimes(Parameter parameter) {
        converts(parameter, DataType.WALL_TIME);
        parameters.besideWallTimes.add(parameter.number());
    }

    @Override
    public void converts(Parameter parameter, DataType type) {
        if (tree.isOnlyUse(parameter)) {
            parameters.cast.put(parameter.number(), type);
        }
    }

    @Override
    public void expects(Parameter parameter, DataType type) {
        if (!type.is(Kind.TEXT, Kind.BYTES, Kind.ARRAY)) {
            parameters.expected.put(parameter.number(), new ParameterUses.Expected(type, /* isCast= */ false));
        }
    }

    @Override
    public void readsAs(Types.Passed parameter, DataType type) {
        parameters.readAs.putIfAbsent(parameter, type);
    }

    @Override
    public void requireLabel(String text, Expression other) throws SQLException {
        List<String> known = enums.labelsOf(List.of(other));
        if (!known.isEmpty() && !known.contains(SqlNames.literal(text))) {
            throw Invalid.value(
                    Invalid.TEXT_REPRESENTATION,
                    SqlNames.literal(text) + " is not a label of the enum. Use one of " + String.join(", ", known)
                            + ".");
        }
    }

    @Override
    public boolean isIndexedAs(String sql) throws SQLException {
        for (String table : tables) {
            if (indexed.containsPrinted(table, sql)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void becomesJson(Parameter parameter) {
        parameters.typed.add(parameter.number());
        parameters.json.add(parameter.number());
    }

    @Override
    public void becomesText(Expression value) {
        if (value.bare() instanceof Parameter parameter) {
            parameters.typed.add(parameter.number());
            parameters.text.add(parameter.number());
        }
    }

    @Override
    public boolean spellsNoString(Parameter parameter) {
        parameters.json.add(parameter.number());
        return settings.parameterTypes.of(parameter.number()).is(Kind.TEXT);
    }

    @Override
    public boolean likeRespectsCase() {
        return settings.likeRespectsCase;
    }
}
