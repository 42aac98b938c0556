package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Collate;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Finder;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Definition;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Printer;
import io.lightraft.jdbc.text.Term;
import io.lightraft.jdbc.text.Terms;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rewrites the expressions that SQLite would read differently: LIKE, casts, arithmetic on dates and decimals, the
 * current time, and names of schemas. {@link TypeChecks} has first refused what PostgreSQL has no rule for.
 */
final class Expressions {

    /** Where the SQL stands. */
    interface Context {
        /** Returns a built-in type or an enum, and refuses others. */
        DataType typeNamed(String written) throws SQLException;

        /** Returns what stands for a call of {@code nextval}, {@code currval} or {@code setval}. */
        String sequenceCall(Call call, String sequence) throws SQLException;

        /** Returns the sequence from which the default of a column draws. */
        Optional<String> sequenceOf(String table, String column) throws SQLException;

        /** Whether an index may have the expression as it is written, so that it must stay. */
        boolean mayBeIndexed(Expression value) throws SQLException;

        /** Whether a value is a table's column, and the SQL is not stored, so that no other index can come to serve it. */
        default boolean knowsIndexesOf(Expression value) throws SQLException {
            return false;
        }

        boolean likeRespectsCase();

        /** Whether it is a term of a unique index. */
        default boolean isUnique() {
            return false;
        }

        /** Returns the SQL by which a value is sorted, if that may differ from its own. */
        default Optional<String> sortKey(Expression value) throws SQLException {
            return Optional.empty();
        }

        /** Returns a parameter's value if it is known, and notes that the SQL depends on it. */
        default Optional<String> textOf(Parameter parameter) {
            return Optional.empty();
        }

        /** See {@link BaseColumns}. */
        default Optional<CreateTable.Column> baseColumn(Expression value) throws SQLException {
            return Optional.empty();
        }

        default Optional<CreateTable.Column> baseColumn(Names.Column column) throws SQLException {
            return Optional.empty();
        }

        /** Notes that the SQL depends on the types of the parameters that make a value's type unknown. */
        default void dependsOnType(Expression value) throws SQLException {}

        /** Notes the type of what a parameter is stored in or compared with. */
        default void takesType(Parameter parameter, DataType type) {}

        /** Notes that a parameter is taken as a wall time, unless it is an instant that its local time can't stand for. */
        default void meetsWallTimes(Parameter parameter) {}

        /** Notes that a parameter with an offset keeps it, so that the values beside it are converted. */
        default void keepsOffset(Parameter parameter) {}

        /** Has the driver convert a parameter's value to a type. */
        default void converts(Parameter parameter, DataType type) {}

        /** Notes that a parameter's value must be one of a type. */
        default void expects(Parameter parameter, DataType type) {}

        /** Notes that a parameter meets a number or a boolean, so that a String must be read as one. */
        default void readsAs(Types.Passed parameter, DataType type) {}

        /** Refuses a text that is no label of another value's enum, if that has one. */
        default void requireLabel(String text, Expression other) throws SQLException {}

        /** Whether an index has this SQL, which is SQLite's. */
        default boolean isIndexedAs(String sql) throws SQLException {
            return false;
        }

        /** Notes that the SQL depends on whether a parameter is a boolean, a number or a text. */
        default void becomesJson(Parameter parameter) {}

        /** Notes that the SQL depends on the class of a value, if that is a parameter. */
        default void becomesText(Expression value) {}

        /** Whether a parameter's value is a text that {@link JsonTexts#spellsNoString}. */
        default boolean spellsNoString(Parameter parameter) {
            return false;
        }
    }

    private static final Pattern KEPT_SCHEMA = Pattern.compile("(?i)|main|temp|information_schema|pg_catalog");

    final Rewriter out;
    final SyntaxTree tree;
    final Names names;
    final Types types;
    final Context context;
    final Casts casts;

    /** Whether it is a piece of a table or index. It gets no forms of columns, so its comparisons and divisions are converted here. */
    final boolean isDefinition;

    final Terms terms = new Terms();
    final ImplicitCasts implicit;
    final Intervals intervals;
    final ArrayFunctions arrays;
    final JsonTexts jsonTexts;
    final Series series;
    final GroupKeys groupKeys = new GroupKeys();
    final TypeChecks checks;
    final DecimalRules decimals;
    final JsonOperators jsonb;
    final Finder sequenceCalls = SequenceCalls.finder();

    /** The places of the queries that UNION, INTERSECT or EXCEPT combine. */
    private final Set<Span> arms = new HashSet<>();

    /** The arms of queries that have only UNION ALL, and so compare no rows. */
    private final Set<Span> appendedArms = new HashSet<>();

    Expressions(SyntaxTree tree, Names names, Types types, Context context, Casts casts) throws SQLException {
        this.tree = tree;
        this.names = names;
        this.types = types;
        this.context = context;
        this.casts = casts;
        isDefinition = tree.root() instanceof Definition;
        out = new Rewriter(tree, names);

        implicit = new ImplicitCasts(this);
        intervals = new Intervals(this);
        arrays = new ArrayFunctions(this);
        jsonTexts = new JsonTexts(this);
        series = new Series(this);
        checks = new TypeChecks(this);
        decimals = new DecimalRules(this);
        jsonb = new JsonOperators(this);
        for (Query query : tree.all(Query.class)) {
            if (!query.operators().isEmpty()) {
                query.arms().forEach(arm -> arms.add(arm.span()));
                if (query.operators().stream().allMatch("UNION ALL"::equals)) {
                    query.arms().forEach(arm -> appendedArms.add(arm.span()));
                }
            }
        }
        for (Span name : tree.reservedNames()) {
            out.replace(name, quote(tree.source(name)));
        }
    }

    /** Rewrites a definition, and returns it. It has a type if it is one expression. */
    Value rewriteDefinition() throws SQLException {
        for (Syntax node : tree.nodes()) {
            bind(node);
        }
        new Printer(tree, terms, out).print(this::rewrite);
        List<Syntax> parts = tree.root().children();
        if (context.isUnique()
                && parts.size() == 1
                && parts.get(0) instanceof Expression term
                && JsonTexts.isExtraction(term)) {
            jsonTexts.convert(term);
        }
        boolean isValue =
                parts.size() == 1 && parts.get(0).span().equals(tree.root().span());
        if (!isValue || !(parts.get(0) instanceof Expression value)) {
            return new Value(out.sql(tree.root()), DataType.UNKNOWN);
        }
        Fragment sql = out.fragment(value);
        return new Value(new Fragment(sql.sql(), Fragment.Traits.PINNED, sql.constant()), types.of(value));
    }

    /** Makes the term of a node, and the implicit casts of its operands. Call it for all nodes before any is rewritten. */
    void bind(Syntax node) throws SQLException {
        if (node instanceof Binary search && ArrayFunctions.isSearch(search)) {
            arrays.bind(search);
        } else if (node instanceof In in && in.set() instanceof Subquery rows) {
            implicit.lookUp(in.value(), rows);
        } else if (!sides(node).isEmpty()) {
            implicit.compare((Expression) node, sides(node), /* returnsFirst= */ node instanceof Call);
        }
        checks.check(node);
        if (node instanceof Case choice) {
            implicit.unify(choice, choice.results());
        } else if (node instanceof Call call) {
            new OffsetTimeOrder(this).check(call);
            implicit.unify(call, call.choices());
            for (Expression key : call.isWindow() ? call.modifiers() : List.<Expression>of()) {
                jsonb.normalize(key);
            }
            terms.put(call, call(new Invocation(call, this)));
        } else if (node instanceof Cast cast) {
            terms.put(cast, cast(cast));
        } else if (node instanceof Binary operation && operation.isArithmetic()) {
            terms.put(operation, arithmetic(operation));
        } else if (node instanceof Binary shift && shift.operator().equals("AT TIME ZONE")) {
            terms.put(shift, AtTimeZone.translate(this, shift, shift.left(), shift.right()));
        }
    }

    private Term call(Invocation call) throws SQLException {
        return intervals.areArgumentsOf(call.node())
                ? call.computed(Term.UNTYPED, intervals::ofSeconds)
                : Signatures.of(call.node()).rule().of(call);
    }

    /** Returns the values that a node compares, or none. */
    private static List<Expression> sides(Syntax node) {
        return Comparison.of(node)
                .map(Comparison::sides)
                .orElse(node instanceof In in ? List.of(in.value()) : List.of());
    }

    /** Prints a node. Call it for each, from the inside out. */
    void rewrite(Syntax node) throws SQLException {
        if (!arrays.isSearchedList(node) && !DictionaryOrder.compare(this, node) && !terms.print(node, out)) {
            respell(node);
        }
        intervals.requireTaken(node);
    }

    /** For the nodes that stay what they are, and so have no term of their own. */
    private void respell(Syntax node) throws SQLException {
        if (node instanceof Reference reference && !reference.name().qualifier().isEmpty()) {
            dropSchema(
                    reference,
                    reference.name().qualifier(),
                    out.sql(reference.name().span()));
        } else if (node instanceof Reference name && NameChecks.mayBecomeText(name, tree) && isUnknown(name)) {
            // In these quotes it can only be a name. SQLite may know it, as it does a rowid, and otherwise refuses it.
            out.replace(name, "`" + name.name().text().replace("`", "``") + "`");
        } else if (node instanceof Star star && !star.table().isEmpty()) {
            dropSchema(star, star.table(), "*");
        } else if (node instanceof Table table
                && !KEPT_SCHEMA.matcher(table.name().qualifier()).matches()) {
            out.replace(table.name().whole(), out.sql(table.name().span()));
        } else if (node instanceof Binary operation) {
            operation(operation);
        } else if (node instanceof Like like) {
            like(like);
        } else if (node instanceof In in && in.set() instanceof Subquery rows) {
            lookUp(in.value(), rows);
        } else if (node instanceof Between || node instanceof In) {
            compare((Expression) node, sides(node), node instanceof In ? "IN" : "BETWEEN");
        } else if (node instanceof Unary sign && "+-".contains(sign.operator()) && intervals.has(sign.operand())) {
            intervals.sign(sign);
        } else if (node instanceof Unary unary && unary.operator().endsWith("NULL")) {
            group(unary.operand(), unary.operator());
        } else if (node instanceof Unary unary && unary.operator().equals("~") && unary.operand() instanceof Binary) {
            out.wrap(unary.operand(), "(", ")");
        } else if (node instanceof Case choice && choice.operand().isPresent()) {
            compare(choice, sides(choice), "CASE");
        } else if (node instanceof Select select) {
            makeExact(select, arms.contains(select.span()));
            groupKeys.use(select, names, out);
        } else if (node instanceof Item item && !tree.isSortedBy(item.value())) {
            decimals.prepareResult(item);
            jsonb.prepareResult(item);

        } else if (node instanceof Collate collate) {
            DictionaryOrder.translate(collate, out);
        }
    }

    private boolean isUnknown(Reference name) throws SQLException {
        return names.resolve(name).isEmpty() && names.row(name).isEmpty();
    }

    Refusal refusal(Syntax node, String advice) {
        return new Refusal(tree.source(node), advice);
    }

    /** Returns an operand for a rule that makes a term. */
    Operand operand(Expression value) throws SQLException {
        return new Operand.Bound(types.of(value), terms.constant(value));
    }

    /** Returns the term of an expression that gives its operand a type. Both are the same for an implicit cast. */
    Term coerced(Expression whole, Expression operand, DataType to, Coercion coercion) {
        if (coercion instanceof Coercion.Constant constant) {
            return new Term.Constant(constant.at(whole.span()), constant.sql());
        } else if (coercion instanceof Coercion.Computed) {
            return new Term.Computed(
                    to.is(Kind.DECIMAL) ? Term.DECIMAL : Term.UNTYPED,
                    () -> out.replace(whole, coercion.of(out.fragment(operand))));
        }
        return operand.isAtomic() ? new Term.Operand(operand) : new Term.Grouped(new Term.Operand(operand));
    }

    /** Returns an operand that has been printed. */
    Value value(Expression value) throws SQLException {
        return new Value(out.fragment(value), types.of(value));
    }

    /** Returns empty unless the column has a time zone, and the URL's zone always has one offset. */
    Optional<ZoneOffset> offsetOf(Optional<CreateTable.Column> column) {
        return column.filter(base -> DataType.ofStored(base).isInstant()).flatMap(base -> casts.fixedOffset());
    }

    private void dropSchema(Expression name, String table, String column) throws SQLException {
        String written = tree.source(name);
        if (written.indexOf('.') < written.lastIndexOf('.')) {
            out.replace(name, quote(table) + "." + column);
        }
    }

    /** Puts an operand in parentheses if SQLite would take it apart. PostgreSQL joins texts after it has computed. */
    private void group(Expression operand, String operator, boolean isLeft) throws SQLException {
        String inner = "";
        if (operand instanceof Binary binary) {
            inner = binary.operator();
        } else if (operand instanceof Like || operand instanceof Between || operand instanceof In) {
            inner = "IN"; // these have one precedence
        } else if (operand instanceof Unary unary && unary.operator().endsWith("NULL")) {
            inner = unary.operator();
        }
        int own = Dialect.SQLITE.precedence(inner);
        if (own > 0 && own < Dialect.SQLITE.precedence(operator) + (isLeft ? 0 : 1)) {
            out.wrap(operand, "(", ")");
        }
    }

    private void group(Expression left, String operator) throws SQLException {
        group(left, operator, true);
    }

    private void operation(Binary operation) throws SQLException {
        String operator = operation.operator();
        if (jsonb.takes(operation)) {
            jsonb.translate(operation);

        } else if (ArrayFunctions.isSearch(operation)) {
            arrays.search(operation);
        } else if (operation.isComparison()) {
            compare(operation, List.of(operation.left(), operation.right()), operator);
        } else if (operator.equals("||")) {
            concatenate(operation);

        } else if (operator.contains("~")) {
            match(operation);
        }
    }

    private void match(Binary operation) throws SQLException {
        String match = operation.operator().startsWith("!") ? "NOT REGEXP" : "REGEXP";
        boolean ignoresCase =
                operation.operator().endsWith("*") || types.of(operation.left()).ignoresCase();
        RegularExpressions.translate(this, operation, operation.right());
        pad(operation, operation.left());
        if (isDefinition) {
            out.replace(operation.operatorSpan(), ignoresCase ? match + " '(?i)' ||" : match);
        } else {
            out.replace(
                    operation,
                    "(" + value(operation.left()).operand() + " " + match
                            + (ignoresCase ? " '(?si)' || " : " '(?s)' || ")
                            + value(operation.right()).operand() + ")");
        }
    }

    /** Lets a pattern or function see an operand {@link Value#padded}. A definition must survive a change of the type. */
    void pad(Expression whole, Expression operand) throws SQLException {
        if (types.of(operand).isPadded() && !isDefinition && !context.mayBeIndexed(whole)) {
            out.replace(operand, value(operand).padded().sql());
        }
    }

    private void concatenate(Binary operation) throws SQLException {
        DataType left = types.of(operation.left());
        DataType right = types.of(operation.right());
        if (left.is(Kind.ARRAY) || right.is(Kind.ARRAY)) {
            throw refusal(operation, "Arrays are JSON: write json_insert(tags, '$[#]', x).");
        }
        intervals.noteConcatenation(operation);
        DataType type = types.of(operation);
        for (Expression part : List.of(operation.left(), operation.right())) {
            context.becomesText(part);
            if (types.of(part).is(Kind.BYTES)) {
                out.replace(part, casts.convert(value(part), type));
            } else if (type.is(Kind.BYTES) || !types.of(part).is(Kind.TEXT, Kind.UNKNOWN)) {
                out.replace(part, casts.assign(value(part), type));
            }
        }
        group(operation.left(), "||");
        group(operation.right(), "||", false);
        if (type.is(Kind.BYTES)) {
            out.wrap(operation, "CAST(", " AS BLOB)");
        }
    }

    private void like(Like like) throws SQLException {
        boolean ignoresCase = like.operator().equals("ILIKE")
                || (like.operator().equals("LIKE")
                        && context.likeRespectsCase()
                        && types.of(like.value()).ignoresCase());
        if (like.operator().endsWith("LIKE")) {
            pad(like, like.value());
        }
        if (!ignoresCase) {
            group(like.value(), like.operator());
        }
        if (!ignoresCase && !like.operator().equals("LIKE")) {
            return;
        }
        Value escape = like.escape().isPresent() ? value(like.escape().get()) : LikePatterns.DEFAULT_ESCAPE;
        Span rest = new Span(like.value().span().end(), like.span().end());
        String not = like.isNegated() ? " NOT " : " ";
        if (ignoresCase) {
            out.replace(
                    like,
                    LetterCase.LOWER.of(this, like.value()) + not + "GLOB unicode_lower("
                            + LikePatterns.toGlob(value(like.pattern()), escape) + ")");
        } else if (context.likeRespectsCase()) {
            out.replace(rest, not + "GLOB " + LikePatterns.toGlob(value(like.pattern()), escape));
        } else if (escape.text().equals(Optional.of(""))) { // SQLite says so by leaving it out
            out.replace(rest, not + "LIKE " + out.sql(like.pattern()));
        }
    }

    /** Removes the errors of floating point from the sides of a comparison, and keeps them together. */
    void compare(Expression whole, List<Expression> sides, String operator) throws SQLException {
        if (sides.stream().anyMatch(intervals::has)) {
            intervals.compare(whole, sides);
            return;
        }
        boolean isLookup = operator.equals("=") || (whole instanceof In in && !in.isNegated());
        Optional<String> lookup = jsonTexts.compare(whole, sides, isLookup);
        for (int i = 0; i < sides.size(); i++) {
            makeExact(sides.get(i));
            if (i == 0 || !operator.equals("IN")) {
                group(sides.get(i), operator, i == 0);
            }
        }
        if (lookup.isPresent()) {
            out.wrap(whole, "(" + lookup.get() + " AND ", ")");
        }
    }

    /** Prepares the value before {@code IN (SELECT …)}. */
    void lookUp(Expression value, Subquery rows) throws SQLException {
        if (types.of(rows).is(Kind.TEXT) && !isDefinition) {
            jsonTexts.convert(value);
        }
        makeExact(value);
        group(value, "IN");
    }

    void makeExact(Expression value) throws SQLException {
        decimals.makeExact(value);
    }

    /** DISTINCT, GROUP BY and UNION compare values too. */
    private void makeExact(Select select, boolean isArm) throws SQLException {
        boolean comparesItems = isArm || select.isDistinct();
        for (Expression term : select.grouping()) {
            makeExact(term);
            jsonb.normalize(term);
            comparesItems |= term.isLiteral(Literal.Kind.INTEGER);
        }
        boolean onlyAppends = appendedArms.contains(select.span())
                && !select.isDistinct()
                && select.groupBy().isEmpty();
        for (Item item : comparesItems ? select.items() : List.<Item>of()) {
            if (decimals.needsRounding(item.value()) || (!onlyAppends && jsonb.normalize(item.value()))) {
                makeExact(item.value());
                if (item.alias().isEmpty() && Clauses.label(item).isEmpty()) {
                    String name = Names.label(item.value());
                    out.label(item, quote(name.isEmpty() ? tree.source(item) : name));
                }
            }
        }
    }

    /**
     * Returns the operand of what a definition has only because of that operand's type: the midnight behind a date, or
     * the rounding of {@link #makeExact}, which a plus sign tells from the program's own.
     */
    static Optional<Expression> adjustedBy(Expression value) {
        if (value instanceof Binary joined
                && joined.right() instanceof Literal time
                && time.value().equals(Casts.MIDNIGHT)) {
            return Optional.of(joined.left());
        }
        return value instanceof Call call
                        && call.function().equals("ROUND")
                        && call.arguments().get(call.arguments().size() - 1) instanceof Literal places
                        && places.value().startsWith("+")
                ? Optional.of(call.arguments().get(0))
                : Optional.empty();
    }

    private Term arithmetic(Binary operation) throws SQLException {
        Expression left = operation.left();
        Expression right = operation.right();
        String operator = operation.operator();
        boolean isSum = operator.equals("+") || operator.equals("-");
        DataType type = types.of(operation);
        if (jsonb.takes(operation)) {
            return new Term.Computed(Term.UNTYPED, () -> jsonb.translate(operation));
        } else if (type.is(Kind.INTERVAL)) {
            return new Term.Computed(Term.UNTYPED, () -> intervals.compute(operation));
        } else if (isSum && (types.of(left).isTemporal() || types.of(right).isTemporal() || type.isTemporal())) {
            return new Term.Computed(
                    type.is(Kind.DATE) ? Term.DATE : Term.UNTYPED,
                    () -> out.replace(
                            operation,
                            shift(left, operator, right)
                                    .orElseThrow(() -> refusal(
                                            operation,
                                            "Add days or an interval to a date, or an interval to a timestamp. Otherwise write"
                                                    + " datetime(x, '+1 day'), or unixepoch(x) - unixepoch(y)."))));
        } else if (isNoNumber(left) || isNoNumber(right)) {
            throw refusal(operation, "Only numbers can be computed with. Add a cast.");
        } else if (operator.equals("%") && type.is(Kind.DECIMAL) && !context.mayBeIndexed(operation)) {
            return remainder(operation);
        } else if (operator.equals("/") && needsFraction(operation)) {
            terms.keepFraction(operation);
        }
        return new Term.Written(operation, () -> {
            if (type.is(Kind.DECIMAL)) {
                decimals.compute(operation);
            } else if (type.isSingle() && !isDefinition && !context.mayBeIndexed(operation)) {
                out.convert(operation, Casts::toSingle);
            }
        });
    }

    /** SQLite holds 5.00 as an integer, and the 2 of {@code coalesce(rate, 2)}. The forms of columns see to decimals. */
    private boolean needsFraction(Binary division) throws SQLException {
        DataType type = types.of(division);
        return type.is(Kind.DECIMAL)
                ? isDefinition || types.hasLongSum(division)
                : type.is(Kind.FLOAT) && !context.mayBeIndexed(division);
    }

    /** SQLite would read these as 0, or a date as its year. */
    private boolean isNoNumber(Expression value) throws SQLException {
        DataType type = types.of(value);
        return type.isTemporal()
                || type.is(Kind.JSON, Kind.ARRAY, Kind.UUID, Kind.BYTES)
                || (value instanceof Literal text
                        && text.kind() == Literal.Kind.TEXT
                        && Decimals.parse(text.value().strip()).isEmpty());
    }

    /** SQLite's {@code %} cuts off the fractions, and its {@code mod} computes with floats. */
    Term remainder(Binary operation) throws SQLException {
        for (Syntax node : operation.insideOut(inner -> !(inner instanceof Subquery))) {
            if (node instanceof Literal number
                    && Decimals.parse(number.value())
                            .filter(exact -> Decimals.exactValue(exact).isEmpty()
                                    || exact.abs().doubleValue() > Long.MAX_VALUE)
                            .isPresent()) {
                throw refusal(
                        number,
                        "A remainder needs all digits, and a decimal has " + Decimals.DIGITS
                                + ". Compute it in the application.");
            }
        }
        OptionalInt places = types.typed(operation).places();
        if (places.isEmpty()) {
            return computed(operation, Term.UNTYPED, "mod($1, $2)");
        } else if (places.getAsInt() > 0) {
            String unit = "1e" + places.getAsInt();
            return computed(
                    operation, Term.DECIMAL, "(round($1 * " + unit + ") % round($2 * " + unit + ") / " + unit + ")");
        }
        return types.of(operation).is(Kind.INTEGER)
                ? computed(operation, Term.UNTYPED, "($1 % $2)")
                : computed(operation, Term.DECIMAL, "CAST($1 % $2 AS NUMERIC)"); // for a division around it
    }

    /** @param template see {@link Fragment#fill} */
    private Term computed(Binary operation, DeclaredType type, String template) {
        return new Term.Computed(
                type,
                () -> out.replace(
                        operation,
                        Fragment.fill(
                                template, List.of(out.fragment(operation.left()), out.fragment(operation.right())))));
    }

    private Optional<String> shift(Expression left, String operator, Expression right) throws SQLException {
        if (intervals.has(right)) {
            context.dependsOnType(left);
            return Times.plus(value(left), intervals.take(right).orElseThrow().signed(operator), casts.times);
        } else if (intervals.has(left) && operator.equals("+")) {
            return Times.plus(value(right), intervals.take(left).orElseThrow(), casts.times);
        } else if (intervals.has(left)) {
            return Optional.empty();
        }
        return Times.compute(value(left), operator, value(right), casts.times);
    }

    /** An index may have the CAST of a JSON field as SQLite reads it. */
    private boolean staysSqlites(Cast cast) throws SQLException {
        return types.isSqlites(cast)
                || (cast.isStandard()
                        && JsonTexts.isExtraction(cast.value())
                        && types.of(cast).is(Kind.INTEGER, Kind.FLOAT, Kind.TEXT)
                        && context.mayBeIndexed(cast));
    }

    private Term cast(Cast cast) throws SQLException {
        if (DataType.of(cast.type()).is(Kind.TEXT)) {
            context.becomesText(cast.value());
        }
        if (staysSqlites(cast)) {
            return new Term.Written(cast);
        } else if (types.of(cast).is(Kind.INTERVAL)) {
            return new Term.Computed(Term.UNTYPED, () -> intervals.cast(cast));
        }
        DataType target = cast.type().equalsIgnoreCase("regclass") ? DataType.TEXT : context.typeNamed(cast.type());
        if (target.is(Kind.TEXT)
                && types.of(cast.value()).equals(DataType.JSONB)
                && !isDefinition
                && !context.mayBeIndexed(cast)) {
            jsonb.normalize(cast.value());
        }
        Coercion coercion = coercion(cast, target);
        if (coercion.equals(Coercion.UNCHANGED)
                && cast.value().bare() instanceof Reference
                && DataType.of(cast.type()).is(Kind.TEXT)) {
            return new Term.Grouped(new Term.Grouped(new Term.Operand(cast.value()))); // see isCastToText
        }
        return coerced(cast, cast.value(), target, coercion);
    }

    private Coercion coercion(Cast cast, DataType target) throws SQLException {
        Operand value = operand(cast.value());
        if (ParameterCasts.takes(cast, tree)) {
            return ParameterCasts.coercion(target);
        } else if (target.isTemporal()
                && value.text().filter("now"::equalsIgnoreCase).isPresent()) {
            return Coercion.replacedBy(Clocks.now(target, casts.times.zones()));
        } else if (target.is(Kind.ARRAY)
                && value.text().filter(text -> text.matches("(?s)\\{.+}")).isPresent()) {
            return Coercion.replacedBy(
                    ArrayFunctions.literal(value.text().orElseThrow(), DataType.ofElements(cast.type()), casts));
        }
        return casts.casting(value, target);
    }

    /** A CAST would keep SQLite from using an index, so two pairs of parentheses tell an enum from its text. */
    static boolean isCastToText(Expression translated) {
        return translated.bare() instanceof Cast
                || (translated instanceof Row outer
                        && outer.items().size() == 1
                        && outer.items().get(0) instanceof Row);
    }
}
