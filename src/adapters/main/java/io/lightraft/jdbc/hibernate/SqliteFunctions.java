package io.lightraft.jdbc.hibernate;

import static org.hibernate.query.sqm.produce.function.FunctionParameterType.INTEGER;
import static org.hibernate.query.sqm.produce.function.FunctionParameterType.NUMERIC;
import static org.hibernate.query.sqm.produce.function.FunctionParameterType.STRING;

import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.sql.ast.SqlAstNodeRenderingMode;
import org.hibernate.type.BasicType;
import org.hibernate.type.spi.TypeConfiguration;

/** Defines the HQL functions for texts and numbers that SQLite lacks, or spells differently from standard SQL. */
final class SqliteFunctions {

    private final SqmFunctionRegistry registry;
    private final TypeConfiguration types;
    private final CommonFunctionFactory common;

    private SqliteFunctions(FunctionContributions contributions) {
        registry = contributions.getFunctionRegistry();
        types = contributions.getTypeConfiguration();
        common = new CommonFunctionFactory(contributions);
    }

    static void register(FunctionContributions contributions) {
        SqliteFunctions functions = new SqliteFunctions(contributions);
        functions.texts();
        functions.numbers();
        functions.aggregates();
    }

    private void texts() {
        define("lower", String.class, "unicode_lower(?1)", STRING);
        define("upper", String.class, "unicode_upper(?1)", STRING);
        common.concat_pipeOperator();
        common.characterLength_length(SqlAstNodeRenderingMode.DEFAULT);
        common.substr();
        common.substring_substr();
        common.trim2();
        common.chr_char();
        common.octetLength();
        common.reverse();
        define("bit_length", Integer.class, "(octet_length(?1)*8)", STRING);
        define("ascii", Integer.class, "unicode(?1)", STRING);
        define("left", String.class, "substr(?1,1,?2)", STRING, INTEGER);
        define("right", String.class, "substr(?1,max(length(?1)-(?2),0)+1)", STRING, INTEGER);
        define("repeat", String.class, repeat("?1", "?2"), STRING, INTEGER);
        String found = "instr(substr(?2,?3),?1)";
        registry.registerBinaryTernaryPattern(
                "locate",
                type(Integer.class),
                "instr(?2,?1)",
                "(" + found + "+sign(" + found + ")*(?3-1))",
                STRING,
                STRING,
                INTEGER,
                types);
        pad("lpad", "substr(%s||?1,1,?2)");
        pad("rpad", "substr(?1||%s,1,?2)");
    }

    private void pad(String name, String pattern) {
        String padding = "substr(%s,1,max(0,?2-length(?1)))";
        registry.registerBinaryTernaryPattern(
                name,
                type(String.class),
                pattern.formatted(padding.formatted(repeat("' '", "?2"))),
                pattern.formatted(padding.formatted(repeat("?3", "?2"))),
                STRING,
                INTEGER,
                STRING,
                types);
    }

    private static String repeat(String text, String times) {
        return "replace(hex(zeroblob(" + times + ")),'00'," + text + ")";
    }

    private void numbers() {
        common.mod_operator();
        common.leastGreatest_minMax();
        common.radians();
        common.degrees();
        common.log();
        common.log10();
        common.bitandorxornot_operator();
        define("bitxor", Integer.class, "((?1|?2)-(?1&?2))", INTEGER, INTEGER);
        // SqliteTranslator renders the forms with two arguments.
        registry.namedDescriptorBuilder("trunc")
                .setArgumentCountBetween(1, 2)
                .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.useArgType(1))
                .register();
        registry.registerAlternateKey("truncate", "trunc");
    }

    private void aggregates() {
        common.windowFunctions();
        common.listagg_stringAgg("text");
        String population = "(coalesce(variance(?1),0.0)*(count(?1)-1)/nullif(count(?1),0))";
        String sample = "(case when count(?1)>1 then variance(?1) end)";
        define("var_pop", Double.class, population, NUMERIC);
        define("var_samp", Double.class, sample, NUMERIC);
        define("stddev_pop", Double.class, "sqrt" + population, NUMERIC);
        define("stddev_samp", Double.class, "sqrt" + sample, NUMERIC);
    }

    private void define(String name, Class<?> result, String pattern, FunctionParameterType... parameters) {
        registry.patternDescriptorBuilder(name, pattern)
                .setInvariantType(type(result))
                .setExactArgumentCount(parameters.length)
                .setParameterTypes(parameters)
                .register();
    }

    private BasicType<?> type(Class<?> javaType) {
        return types.getBasicTypeForJavaType(javaType);
    }
}
