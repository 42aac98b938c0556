package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.text.SqlNames;
import java.util.List;
import java.util.regex.Pattern;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.json.JsonExistsFunction;
import org.hibernate.dialect.function.json.JsonValueFunction;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.function.AbstractSqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JsonExistsErrorBehavior;
import org.hibernate.sql.ast.tree.expression.JsonValueEmptyBehavior;
import org.hibernate.sql.ast.tree.expression.JsonValueErrorBehavior;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Hibernate 7's {@code json_value} and {@code json_exists}. Its other functions for JSON, XML and arrays are refused by name,
 * as Hibernate throws a NullPointerException for one that a dialect lacks. Hibernate 6 can't load this class.
 */
final class HqlJsonFunctions {

    private static final String ENABLED = "hibernate.query.hql.json_functions_enabled";

    /** The paths that mean the same in SQLite, which would take {@code *} or {@code size()} for a key. */
    private static final Pattern PLAIN_PATH =
            Pattern.compile("\\$(\\.\\w++|\\.\"[^\"\\\\]*+\"|\\[\\d++])*+", Pattern.UNICODE_CHARACTER_CLASS);

    private static final List<String> MISSING =
            List.of(("json_query json_arrayagg json_objectagg json_mergepatch xmlagg"
                            + " xmlcomment xmlconcat xmlelement xmlexists xmlforest xmlpi xmlquery array array_list array_append"
                            + " array_concat array_contains array_contains_nullable array_fill array_get array_includes"
                            + " array_includes_nullable array_intersects array_intersects_nullable array_position array_positions"
                            + " array_prepend array_remove array_remove_index array_replace array_set array_slice array_trim")
                    .split(" "));

    /** SQLite's functions of these names differ from HQL's. Unless those are enabled, {@code function(…)} calls SQLite's. */
    private static final List<String> DIFFERENT = List.of("json_object", "json_array");

    private HqlJsonFunctions() {}

    static void register(FunctionContributions contributions) {
        SqmFunctionRegistry registry = contributions.getFunctionRegistry();
        registry.register("json_value", new Value(contributions.getTypeConfiguration()));
        registry.register("json_exists", new Exists(contributions.getTypeConfiguration()));
        MISSING.forEach(name -> registry.register(name, new Refused(name)));
        Object enabled = contributions
                .getServiceRegistry()
                .requireService(ConfigurationService.class)
                .getSettings()
                .get(ENABLED);
        if (Boolean.parseBoolean(String.valueOf(enabled))) {
            DIFFERENT.forEach(name -> registry.register(name, new Refused(name)));
        }
    }

    private static final class Refused extends AbstractSqmFunctionDescriptor {
        Refused(String name) {
            super(name);
        }

        @Override
        protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(
                List<? extends SqmTypedNode<?>> arguments, ReturnableType<T> type, QueryEngine engine) {
            throw new UnsupportedOperationException(
                    "Lightraft doesn't support HQL's " + getName() + ". Use a native query.");
        }
    }

    private static final class Exists extends JsonExistsFunction {
        Exists(TypeConfiguration types) {
            super(types, /* supportsJsonPathExpression= */ false, /* supportsJsonPathPassingClause= */ false);
        }

        @Override
        protected void render(
                SqlAppender sql, JsonExistsArguments call, ReturnableType<?> type, SqlAstTranslator<?> walker) {
            if (call.passingClause() != null
                    || (call.errorBehavior() != null && call.errorBehavior() != JsonExistsErrorBehavior.ERROR)) {
                throw new UnsupportedOperationException(
                        "Lightraft doesn't support json_exists with PASSING or ON ERROR. Remove that clause.");
            }
            write(
                    "(case when ?1 is not null then json_type(?1,?2) is not null end)",
                    call.jsonDocument(),
                    call.jsonPath(),
                    sql,
                    walker);
        }
    }

    private static final class Value extends JsonValueFunction {

        /** With a second path, which finds nothing, SQLite returns {@code [value,null]} and so keeps a number's spelling. */
        private static final String TEXT = "(case when json_type(?1,?2)='text' then cast(json_extract(?1,?2) as text)"
                + " when json_type(?1,?2)<>'null' then substr(json_extract(?1,?2,'$[#]'),2,length(json_extract(?1,?2,'$[#]'))-7) end)";

        Value(TypeConfiguration types) {
            super(types, /* supportsJsonPathExpression= */ false, /* supportsJsonPathPassingClause= */ false);
        }

        @Override
        protected void render(
                SqlAppender sql, JsonValueArguments call, ReturnableType<?> type, SqlAstTranslator<?> walker) {
            if (call.passingClause() != null
                    || (call.errorBehavior() != null && call.errorBehavior() != JsonValueErrorBehavior.ERROR)
                    || (call.emptyBehavior() != null && call.emptyBehavior() != JsonValueEmptyBehavior.NULL)) {
                throw new UnsupportedOperationException(
                        "Lightraft doesn't support json_value with PASSING, ON ERROR or ON EMPTY. Use coalesce.");
            }
            CastTarget target = call.returningType();
            JdbcType result = target == null ? null : target.getJdbcMapping().getJdbcType();
            if (target == null || result == null || result.isString()) {
                write(TEXT, call.jsonDocument(), call.jsonPath(), sql, walker);
            } else if (result.isBoolean()) {
                write(
                        "(case " + TEXT + " when 'true' then true when 'false' then false end)",
                        call.jsonDocument(),
                        call.jsonPath(),
                        sql,
                        walker);
            } else if (result.isNumber()) {
                write("cast(" + TEXT + " as ", call.jsonDocument(), call.jsonPath(), sql, walker);
                target.accept(walker);
                sql.appendSql(')');
            } else {
                throw new UnsupportedOperationException(
                        "Lightraft's json_value returns only texts, numbers and booleans. Convert the text in Java.");
            }
        }
    }

    /** Writes a pattern with the document for {@code ?1} and the path for {@code ?2}. */
    private static void write(
            String pattern, Expression document, Expression path, SqlAppender sql, SqlAstTranslator<?> walker) {
        String steps = walker.getLiteralValue(path);
        if (!PLAIN_PATH.matcher(steps).matches()) {
            throw new UnsupportedOperationException("Lightraft doesn't support the JSON path " + steps
                    + ". Use only keys and indexes, as in $.lines[0].price.");
        }
        String[] parts = pattern.split("\\?1", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i > 0) {
                document.accept(walker);
            }
            sql.appendSql(parts[i].replace("?2", SqlNames.literal(steps)));
        }
    }
}
