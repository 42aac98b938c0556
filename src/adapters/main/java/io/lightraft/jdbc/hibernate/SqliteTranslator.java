package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.value.TypeMode;
import java.time.LocalDateTime;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.LockMode;
import org.hibernate.LockOptions;
import org.hibernate.Locking;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.query.sqm.BinaryArithmeticOperator;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstNodeRenderingMode;
import org.hibernate.sql.ast.spi.AbstractSqlAstTranslator;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.cte.CteColumn;
import org.hibernate.sql.ast.tree.cte.CteStatement;
import org.hibernate.sql.ast.tree.expression.Any;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.Every;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.Over;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.Summarization;
import org.hibernate.sql.ast.tree.from.NamedTableReference;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.from.ValuesTableReference;
import org.hibernate.sql.ast.tree.insert.ConflictClause;
import org.hibernate.sql.ast.tree.predicate.BetweenPredicate;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.LikePredicate;
import org.hibernate.sql.ast.tree.select.QueryGroup;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.ast.tree.update.Assignment;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.hibernate.sql.model.ast.ColumnWriteFragment;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** Renders one statement of Hibernate's syntax tree as SQLite's SQL. */
final class SqliteTranslator<T extends JdbcOperation> extends AbstractSqlAstTranslator<T> {

    private final Statement outermost;
    private final UuidType uuids;
    private final ConnectionTraits traits;
    private final ExactDecimals decimals = new ExactDecimals(this);
    private final IdentityHashMap<Expression, Expression> insertedColumns;

    /** Changes with the values around the one that is being rendered. */
    private DateTimeFunctions dates;

    private boolean locksDatabase;

    SqliteTranslator(SessionFactoryImplementor factory, Statement statement, ConnectionTraits traits, UuidType uuids) {
        super(factory, statement);
        outermost = statement;
        this.uuids = uuids;
        this.traits = traits;
        if (statement instanceof MutationStatement write) {
            NamedTableReference target = write.getTargetTable();
            decimals.scales.addTable(null, target.getTableExpression());
            decimals.scales.addTable(target.getIdentificationVariable(), target.getTableExpression());
        }
        insertedColumns = TimestampSources.insertedColumns(statement);
        dates = new DateTimeFunctions(
                traits,
                factory.getSessionFactoryOptions().getJdbcTimeZone(),
                factory.getTypeConfiguration().getBasicTypeForJavaType(LocalDateTime.class),
                null,
                statement instanceof MutationStatement write
                        ? !traits.earlierTimes().areIn(write.getTargetTable().getTableExpression())
                        : !traits.earlierTimes().areAll());
    }

    @Override
    @SuppressWarnings({"deprecation", "removal"}) // Hibernate 6 has a lock mode for each alias
    public T translate(@Nullable JdbcParameterBindings bindings, QueryOptions options) {
        LockOptions lock = options.getLockOptions();
        locksDatabase = traits.locks() == LockScope.DATABASE
                && lock != null
                && lock.findGreatestLockMode().greaterThan(LockMode.OPTIMISTIC_FORCE_INCREMENT);
        return super.translate(bindings, options);
    }

    /** For the lock on the whole database, one clause at the very end serves any query. */
    @Override
    public void visitSelectStatement(SelectStatement statement) {
        super.visitSelectStatement(statement);
        if (locksDatabase && statement == outermost) {
            appendSql(" for update");
        }
        if (traits.types() == TypeMode.DECLARED && statement == outermost) {
            decimals.declareResultScales(statement.getQueryPart());
        }
    }

    @Override
    protected void visitForUpdateClause(QuerySpec query) {
        if (traits.locks() == LockScope.ROWS) {
            super.visitForUpdateClause(query);
        }
    }

    @Override
    protected LockStrategy determineLockingStrategy(QuerySpec query, Locking.FollowOn followOn) {
        return traits.locks() == LockScope.ROWS ? super.determineLockingStrategy(query, followOn) : LockStrategy.NONE;
    }

    /** Hibernate 6 asks the translator for the strength of a lock, and adds the tables and the timeout itself. */
    @SuppressWarnings("ProtectedMembersInFinalClass")
    protected String getForUpdate() {
        return LockingDialect.NO_KEY_UPDATE;
    }

    @SuppressWarnings("ProtectedMembersInFinalClass")
    protected String getForShare(int timeoutMillis) {
        return LockingDialect.SHARE;
    }

    @Override
    public void visitSelfRenderingExpression(SelfRenderingExpression expression) {
        if (expression instanceof FunctionExpression call) {
            renderExactly(
                    expression,
                    () -> renderWith(datesFor(expression).within(call), () -> renderCall(expression, call)));
        } else {
            super.visitSelfRenderingExpression(expression);
        }
    }

    private void renderExactly(Expression value, Runnable usual) {
        if (traits.types() == TypeMode.DECLARED) {
            decimals.render(value, usual);
        } else {
            usual.run();
        }
    }

    @Override
    public void visitOver(Over<?> window) {
        renderExactly(window, () -> super.visitOver(window));
    }

    @Override
    protected boolean renderNamedTableReference(NamedTableReference table, LockMode lockMode) {
        CteStatement with = getCteStatement(table.getTableExpression());
        if (with == null) {
            decimals.scales.addTable(table.getIdentificationVariable(), table.getTableExpression());
        } else if (!with.isRecursive() && with.getCteDefinition() instanceof SelectStatement query) {
            List<String> columns = with.getCteTable().getCteColumns().stream()
                    .map(CteColumn::getColumnExpression)
                    .toList();
            decimals.scales.addSubquery(table.getIdentificationVariable(), columns, query.getQueryPart());
        }
        return super.renderNamedTableReference(table, lockMode);
    }

    private DateTimeFunctions datesFor(Expression value) {
        Expression column = insertedColumns.get(value);
        return column == null ? dates : dates.among(List.of(column));
    }

    private void renderWith(DateTimeFunctions inner, Runnable rendering) {
        DateTimeFunctions outer = dates;
        dates = inner;
        rendering.run();
        dates = outer;
    }

    /** Literals don't count, because they are converted to the type of the other side. */
    private DateTimeFunctions datesComparing(Expression... values) {
        return dates.among(
                Stream.of(values).filter(value -> !(value instanceof Literal)).toList());
    }

    private void renderCall(SelfRenderingExpression expression, FunctionExpression call) {
        DateTimeFunctions current = dates;
        if (DateTimeFunctions.isNow(call) && current.isDeclared()) {
            appendSql(PostgresDateTimeSql.now(call.getFunctionName()));
            return;
        } else if (DateTimeFunctions.isNow(call)) {
            // A parameter, because the SQL is cached and the zone's offset changes.
            appendSql(current.now(call));
            getParameterBinders()
                    .add((statement, at, values, context) -> statement.setString(at, current.offset(call)));
            return;
        }
        String pattern = current.pattern(call);
        if (pattern == null) {
            pattern = call.getFunctionName().equals("cast") ? uuidCast(call.getArguments()) : rounding(call);
        }
        if (pattern == null) {
            super.visitSelfRenderingExpression(expression);
        } else {
            render(pattern, call.getArguments());
        }
    }

    /** For {@code @CurrentTimestamp}, the dialect is asked for the time without being told the attribute's type. */
    @Override
    public void visitColumnWriteFragment(ColumnWriteFragment value) {
        boolean isNow = value.getFragment().equals(getDialect().currentTimestamp());
        DateTimeSql.Kind kind = isNow ? DateTimeFunctions.kind(value) : null;
        if (kind == null || dates.isDeclared()) {
            super.visitColumnWriteFragment(value);
        } else {
            appendSql(dates.nowLike(value, kind));
        }
    }

    /** Returns the pattern for a cast between UUID and text, or null for other casts. */
    private @Nullable String uuidCast(List<? extends SqlAstNode> arguments) {
        SqlAstNode value = arguments.get(0);
        SqlAstNode target = arguments.get(1);
        if (isUuid(target)) {
            return isUuid(value) ? "?1" : uuids.fromText("?1");
        }
        JdbcMapping targetType = DateTimeFunctions.mapping(target);
        boolean toText = targetType != null && targetType.getJdbcType().isStringLike();
        return toText && isUuid(value) ? uuids.toTextPattern() : null;
    }

    private static boolean isUuid(SqlAstNode value) {
        JdbcMapping type = DateTimeFunctions.mapping(value);
        return type != null && type.getJdbcType() instanceof UuidType;
    }

    /** Hibernate casts some parameters to their own type. SQLite would turn a date or a UUID into a number. */
    @Override
    protected void renderCasted(Expression value) {
        if (isUuid(value) || DateTimeFunctions.kind(value) != null) {
            render(value, SqlAstNodeRenderingMode.DEFAULT);
        } else {
            super.renderCasted(value);
        }
    }

    /** The same to SQLite as a cast to boolean, of which the driver would warn. */
    @Override
    public void visitCastTarget(CastTarget target) {
        if (target.getExpressionType().getSingleJdbcMapping().getJdbcType().getDdlTypeCode() == SqlTypes.BOOLEAN) {
            appendSql("numeric");
        } else {
            super.visitCastTarget(target);
        }
    }

    @Override
    protected void visitSetAssignment(Assignment assignment) {
        List<? extends Expression> targets =
                assignment.getAssignable() instanceof Expression path && EarlierTimes.isColumn(path)
                        ? List.of(path)
                        : assignment.getAssignable().getColumnReferences();
        renderWith(dates.among(targets), () -> super.visitSetAssignment(assignment));
    }

    @Override
    protected void visitCaseSearchedExpression(CaseSearchedExpression choice, boolean inSelect) {
        renderWith(
                datesFor(choice).among(TimestampSources.results(choice)),
                () -> super.visitCaseSearchedExpression(choice, inSelect));
    }

    @Override
    public void visitJunction(Junction junction) {
        super.visitJunction(Junctions.shallow(junction));
    }

    /** SQLite's trunc() takes no number of digits, and its round() no negative one. */
    private static @Nullable String rounding(FunctionExpression call) {
        if (call.getArguments().size() != 2) {
            return null;
        }
        return switch (call.getFunctionName()) {
            // Rounded first, because 0.29 * 100 is 28.999999999999996.
            case "trunc" -> "(trunc(round(?1*pow(10,?2),6))/pow(10,?2))";
            case "round" -> "(case when ?2<0 then round(?1/pow(10,-(?2)))*pow(10,-(?2)) else round(?1,?2) end)";
            default -> null;
        };
    }

    void render(String pattern, List<? extends SqlAstNode> arguments) {
        new PatternRenderer(pattern).render(this, arguments, this);
    }

    /** Dates are bound like parameters, so that the driver gives them the format and zone of the stored ones. */
    @Override
    protected void renderLiteral(Literal literal, boolean castParameter) {
        if (DateTimeFunctions.kind(literal) == null) {
            super.renderLiteral(literal, castParameter);
        } else {
            appendSql('?');
            getParameterBinders().add(literal);
        }
    }

    @Override
    public void visitBinaryArithmeticExpression(BinaryArithmeticExpression expression) {
        renderExactly(expression, () -> renderArithmetic(expression));
    }

    private void renderArithmetic(BinaryArithmeticExpression expression) {
        List<Expression> operands = List.of(expression.getLeftHandOperand(), expression.getRightHandOperand());
        boolean integers = operands.stream()
                .map(DateTimeFunctions::mapping)
                .allMatch(type -> type == null || type.getJdbcType().isInteger());
        BinaryArithmeticOperator operator = expression.getOperator();
        if (operator == BinaryArithmeticOperator.MODULO) {
            render(integers ? "(?1%?2)" : "mod(?1,?2)", operands);
        } else if (operator.getOperatorSqlText() == '/' && !integers) {
            render("(?1*1.0/?2)", operands); // a NUMERIC column stores 10.00 as an integer
        } else if (operator == BinaryArithmeticOperator.SUBTRACT) {
            render("(?1- ?2)", operands); // two minus signs would start a comment
        } else {
            super.visitBinaryArithmeticExpression(expression);
        }
    }

    @Override
    protected void renderComparison(Expression left, ComparisonOperator operator, Expression right) {
        renderWith(datesComparing(left, right), () -> renderOperands(left, operator, right));
    }

    private void renderOperands(Expression left, ComparisonOperator operator, Expression right) {
        if (right instanceof Every every) {
            render(comparisonWithAll(operator), List.of(left, every.getSubquery()));
        } else if (right instanceof Any any) {
            render("(not " + comparisonWithAll(operator.negated()) + ")", List.of(left, any.getSubquery()));
        } else {
            renderCompared(left, right);
            appendSql(operator.sqlText());
            renderCompared(right, left);
        }
    }

    /** SQLite has no ALL and ANY. The result is true for no rows, and unknown if only a NULL keeps it from being true. */
    private static String comparisonWithAll(ComparisonOperator operator) {
        if (operator == ComparisonOperator.NOT_EQUAL) {
            return "(?1 not in ?2)";
        }
        String min = aggregateOfSubquery("min(v)");
        String max = aggregateOfSubquery("max(v)");
        String comparison = switch (operator) {
            case EQUAL -> "?1=" + min + " and ?1=" + max;
            case LESS_THAN, LESS_THAN_OR_EQUAL -> "?1" + operator.sqlText() + min;
            case GREATER_THAN, GREATER_THAN_OR_EQUAL -> "?1" + operator.sqlText() + max;
            default ->
                throw new UnsupportedOperationException(
                        "Lightraft does not support ALL or ANY after" + operator.sqlText());
        };
        String unknownIfAnyIsNull = aggregateOfSubquery("nullif(count(v)=count(*),0)");
        return "(not exists?2 or " + comparison + " and " + unknownIfAnyIsNull + ")";
    }

    /** Returns a pattern that aggregates the subquery {@code ?2}, whose column it names {@code v}. */
    private static String aggregateOfSubquery(String aggregate) {
        return "(with all_(v) as ?2 select " + aggregate + " from all_)";
    }

    @Override
    public void visitBetweenPredicate(BetweenPredicate between) {
        renderWith(
                datesComparing(between.getExpression(), between.getLowerBound(), between.getUpperBound()),
                () -> renderBetween(between));
    }

    private void renderBetween(BetweenPredicate between) {
        Expression value = between.getExpression();
        boolean boundsDifferInKind = dates.needsTimeOfDay(value, between.getLowerBound())
                != dates.needsTimeOfDay(value, between.getUpperBound());
        if (boundsDifferInKind) { // BETWEEN has its value only once, and each bound needs it in another form
            appendSql(between.isNegated() ? "not(" : "(");
            renderComparison(value, ComparisonOperator.GREATER_THAN_OR_EQUAL, between.getLowerBound());
            appendSql(" and ");
            renderComparison(value, ComparisonOperator.LESS_THAN_OR_EQUAL, between.getUpperBound());
            appendSql(')');
            return;
        }
        renderCompared(value, between.getLowerBound());
        appendSql(between.isNegated() ? " not between " : " between ");
        renderCompared(between.getLowerBound(), value);
        appendSql(" and ");
        renderCompared(between.getUpperBound(), value);
    }

    /** A list that mixes dates with timestamps is compared item by item. */
    @Override
    public void visitInListPredicate(InListPredicate in) {
        Expression value = in.getTestExpression();
        boolean mixesKinds = in.getListExpressions().stream()
                .anyMatch(item -> dates.needsTimeOfDay(value, item) || dates.needsTimeOfDay(item, value));
        if (!mixesKinds) {
            super.visitInListPredicate(in);
            return;
        }
        Junction anyItem = new Junction(Junction.Nature.DISJUNCTION);
        in.getListExpressions()
                .forEach(item -> anyItem.add(new ComparisonPredicate(value, ComparisonOperator.EQUAL, item)));
        appendSql(in.isNegated() ? "not(" : "(");
        visitJunction(anyItem);
        appendSql(')');
    }

    private void renderCompared(Expression value, Expression other) {
        Literal converted = dates.literalLike(value, other);
        if (converted != null) {
            converted.accept(this);
        } else if (dates.needsTimeOfDay(value, other)) {
            render(DateTimeSql.Kind.TIMESTAMP.of("?1"), List.of(value));
        } else {
            value.accept(this);
        }
    }

    @Override
    public void visitQuerySpec(QuerySpec query) {
        if (needsRowNumbers(query)) {
            emulateFetchOffsetWithWindowFunctions(query, true);
        } else {
            super.visitQuerySpec(query);
        }
    }

    @Override
    public void visitQueryGroup(QueryGroup query) {
        if (needsRowNumbers(query)) {
            emulateFetchOffsetWithWindowFunctions(query, true);
        } else {
            super.visitQueryGroup(query);
        }
    }

    /** LIMIT knows neither PERCENT nor WITH TIES. */
    private boolean needsRowNumbers(QueryPart query) {
        return !isRowsOnlyFetchClauseType(query) && getQueryPartForRowNumbering() != query;
    }

    @Override
    public void visitOffsetFetchClause(QueryPart query) {
        if (!isRowNumberingCurrentQueryPart()) {
            renderLimitOffsetClause(query);
        }
    }

    @Override
    public void visitQueryPartTableReference(QueryPartTableReference table) {
        decimals.scales.addSubquery(table.getIdentificationVariable(), table.getColumnNames(), table.getQueryPart());
        emulateQueryPartTableReferenceColumnAliasing(table);
    }

    @Override
    public void visitValuesTableReference(ValuesTableReference table) {
        emulateValuesTableReferenceColumnAliasing(table);
    }

    @Override
    protected void visitConflictClause(ConflictClause clause) {
        visitStandardConflictClause(clause);
    }

    @Override
    protected void renderPartitionItem(Expression item) {
        if (item instanceof Summarization) {
            throw new UnsupportedOperationException("Lightraft does not support ROLLUP and CUBE. Use UNION ALL.");
        } else if (item instanceof Literal) {
            appendSql("''"); // a number would be a column's position
        } else {
            item.accept(this);
        }
    }

    /** Hibernate 6 asks the translator; 7 asks the dialect. */
    @SuppressWarnings("ProtectedMembersInFinalClass")
    protected boolean supportsSimpleQueryGrouping() {
        return false;
    }

    /** In HQL a backslash escapes nothing, unless the query says so. */
    @Override
    public void visitLikePredicate(LikePredicate like) {
        super.visitLikePredicate(like);
        if (traits.isPostgresql() && like.getEscapeCharacter() == null) {
            appendSql(" escape ''");
        }
    }
}
