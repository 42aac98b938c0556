package io.lightraft.load.source;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Maps the type in a row of {@link MySqlFamilyDialect#columns}. */
final class MySqlTypes {

    /** The values of a tinyint(1) are kept as they are, also those other than 0 and 1. */
    private static final ColumnType FLAG =
            ColumnType.of(ValueKind.INTEGER, "BOOLEAN").readAs("%s + 0");

    private static final String AS_PRINTED = "CAST(%s AS CHAR)";
    private static final int MEDIUMINT_BITS = 24;

    private MySqlTypes() {}

    static ColumnType of(ResultSet column) throws SQLException {
        ColumnType type = withCollation(baseType(column), column.getString("collation_name"));
        String extra = column.getString("extra");
        if (isZerofill(column)) {
            type = type.readAs(AS_PRINTED)
                    .withRemark(
                            "ZEROFILL numbers have no leading zeros. Use format('%05d', n), or import them with --text");
        }
        if (extra.contains("auto_increment")) {
            type = type.withRemark("the id 0 is stored as it is. For the next id, give NULL or leave the column out");
        }
        if (extra.contains("INVISIBLE")) {
            type = type.withRemark(Dialect.NOW_VISIBLE);
        }
        if (type.limit().isPresent() && !type.kind().isTemporal() && !column.getBoolean("is_strict")) {
            type = type.unlimited()
                    .withRemark(
                            "the source's sql_mode cuts values to their length, range or UNSIGNED; here they are stored whole. Cut them in the application");
        }
        return type;
    }

    static boolean isZerofill(ResultSet column) throws SQLException {
        return column.getString("column_type").endsWith(" zerofill");
    }

    private static ColumnType withCollation(ColumnType type, @Nullable String collation) {
        if (collation == null) {
            return type;
        } else if (collation.endsWith("_ci")) {
            return type.ignoringCase()
                    .withRemark(
                            "comparisons and keys still ignore case, but not accents or trailing spaces. Where that matters, store and search a form without them");
        }
        return type.withRemark("comparisons and keys never ignore trailing spaces. Remove them with rtrim()");
    }

    /** Most types are read through an expression, or else the JDBC driver would reinterpret them. */
    private static ColumnType baseType(ResultSet column) throws SQLException {
        String name = column.getString("data_type");
        String fullName = column.getString("column_type");
        boolean isUnsigned = fullName.contains(" unsigned");
        int precision = column.getInt("numeric_precision");
        int secondDigits = column.getInt("datetime_precision");
        return switch (name) {
            case "tinyint" ->
                integer(fullName.startsWith("tinyint(1)") ? FLAG : ColumnType.SMALLINT, Byte.SIZE, fullName);
            case "smallint" -> integer(isUnsigned ? ColumnType.INTEGER : ColumnType.SMALLINT, Short.SIZE, fullName);
            case "mediumint" -> integer(isUnsigned ? ColumnType.BIGINT : ColumnType.INTEGER, MEDIUMINT_BITS, fullName);
            case "int" -> integer(isUnsigned ? ColumnType.BIGINT : ColumnType.INTEGER, Integer.SIZE, fullName);
            case "bigint" -> integer(ColumnType.BIGINT, Long.SIZE, fullName);
            case "bit" ->
                (precision == 1 ? FLAG : ColumnType.BIGINT.readAs("CAST(%s AS UNSIGNED)")).unsigned(precision);
            case "year" ->
                ColumnType.SMALLINT
                        .readAs("%s + 0")
                        .withRemark("years are numbers, which get no century. Write all four digits");
            case "decimal", "float", "double" -> isUnsigned ? fractional(column).notNegative() : fractional(column);
            case "char", "varchar" -> ColumnType.varchar(column.getLong("character_maximum_length"));
            case "tinytext", "text", "mediumtext", "longtext" -> ColumnType.TEXT;
            case "json" -> ColumnType.JSON;
            case "enum" ->
                enumOf(labels(column))
                        .withRemark("new labels keep the case that they are given in. Write them as declared");
            case "binary" ->
                ColumnType.BLOB.withRemark("new BINARY values aren't padded with zeros. Write all their bytes");
            case "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> ColumnType.BLOB;
            case "uuid" -> ColumnType.UUID;
            case "date" -> ColumnType.DATE.readAs(AS_PRINTED);
            case "time" -> ColumnType.TIME.readAs(AS_PRINTED).withScale(secondDigits);
            case "datetime" -> ColumnType.DATE_TIME.readAs(AS_PRINTED).withScale(secondDigits);
            case "timestamp" ->
                ColumnType.INSTANT
                        .readAs("concat(%s, 'Z')")
                        .withScale(secondDigits)
                        .withTimeKind();
            case "set", "inet4", "inet6" -> ColumnType.unknown(name);
            default ->
                ColumnType.BLOB.withRemark("values of the type " + name
                        + " are blobs, as the source stores them. Decode them in the application");
        };
    }

    private static ColumnType integer(ColumnType type, int bits, String fullName) {
        return fullName.contains(" unsigned") ? type.unsigned(bits) : type.signed(bits);
    }

    private static ColumnType fractional(ResultSet column) throws SQLException {
        String name = column.getString("data_type");
        if (name.equals("decimal")) {
            return ColumnType.decimal(column.getInt("numeric_precision"), column.getInt("numeric_scale"));
        } else if (column.getString("numeric_scale") != null) {
            // The source prints and compares a FLOAT(7,2) as a decimal.
            return ColumnType.of(ValueKind.DOUBLE, name.toUpperCase(Locale.ROOT))
                    .readAs(AS_PRINTED)
                    .withRemark(
                            "new FLOAT(m,d) and DOUBLE(m,d) values aren't rounded. Write round(?, d) to store or compare one");
        }
        // A float is sent with only six digits.
        return name.equals("float") ? ColumnType.FLOAT.readAs("CAST(%s AS DOUBLE)") : ColumnType.DOUBLE;
    }

    private static ColumnType enumOf(List<String> labels) {
        return labels.stream().anyMatch(label -> label.contains(Dialect.LOST_CHARACTER))
                ? ColumnType.ENUM.withRemark("enums with a ? or an emoji in a label accept any value. Add a CHECK")
                : ColumnType.enumOf(labels);
    }

    /** The catalog shows a question mark for an emoji. */
    static List<String> labels(ResultSet column) throws SQLException {
        return MySqlStrings.contents(column.getString("column_type").replace("?", Dialect.LOST_CHARACTER));
    }
}
