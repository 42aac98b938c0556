package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.base.SelfWrapper;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.Conversions;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes the columns of a result for JDBC. */
public final class ColumnsMetaData implements ResultSetMetaData, SelfWrapper {

    /** Supplies sample values, which give a column its type if the schema declares none. */
    public interface Sample {
        /** Returns a value whose type can hold all values of the column, or null if that is not known. */
        @Nullable
        Object value(int column) throws SQLException;
    }

    /** Asks a node which tables the columns come from, since results don't include that. */
    public interface Origin {
        Origin UNKNOWN = new Origin() {};

        default CompatibilityMode mode() {
            return CompatibilityMode.SQLITE;
        }

        /** Returns "" for an expression. */
        default String table(int column) {
            return "";
        }

        /** Returns the type of one of so many columns if it is computed, or none to go by its values. */
        default DeclaredType computedType(int column, int columns) throws SQLException {
            return DeclaredType.of(null);
        }

        /** Returns the type by which a column is read. SQLite declares none for what it computes, and lacks some of PostgreSQL's. */
        default DeclaredType typeOf(int column, int columns, DeclaredType declared) throws SQLException {
            if (declared.name().isEmpty()) {
                return computedType(column, columns);
            } else if (!mode().isPostgresql()) {
                return declared;
            } else if (declared.isUuid()) {
                return DeclaredType.UUID_OBJECT;
            } else if (declared.isTimestamp() || declared.isTime()) {
                return computedIf(type -> !type.timeKind().equals(TimeKind.UNDECLARED), column, columns, declared);
            }
            return switch (declared.name()) {
                case "INTEGER" -> computedIf(type -> type.jdbcType(null) == Types.BIGINT, column, columns, declared);
                case "JSON ARRAY TEXT" -> computedIf(DeclaredType::isArray, column, columns, declared);
                case "FLOAT" -> computedIf(DeclaredType.SINGLE::equals, column, columns, declared);
                case "CHAR" -> computedIf(type -> type.name().equals(DeclaredType.PADDED), column, columns, declared);
                default -> declared;
            };
        }

        private DeclaredType computedIf(
                Predicate<DeclaredType> tellsMore, int column, int columns, DeclaredType declared) throws SQLException {
            DeclaredType computed = computedType(column, columns);
            return tellsMore.test(computed) ? computed : declared;
        }

        /** Whether the column is its table's rowid, or the alias of that. */
        default boolean isRowid(int column, String label) throws SQLException {
            return false;
        }
    }

    private final List<Column> columns;
    private final Origin origin;
    private final Sample sample;
    private final DateTimes dateTimes;

    public ColumnsMetaData(List<Column> columns, Origin origin, Sample sample, DateTimes dateTimes) {
        this.columns = columns;
        this.origin = origin;
        this.sample = sample;
        this.dateTimes = dateTimes;
    }

    private void checkIndex(int column) throws SQLException {
        if (column < 1 || column > columns.size()) {
            throw new SQLException(
                    "Column index " + column + " is out of range (1 to " + columns.size() + ").", "07009");
        }
    }

    private Column column(int column) throws SQLException {
        checkIndex(column);
        return columns.get(column - 1);
    }

    private DeclaredType declared(int column) throws SQLException {
        DeclaredType type = DeclaredType.of(column(column).declaredType());
        DeclaredType computed = origin.typeOf(column, columns.size(), type);
        // A sum of unknown values may be a real number after all.
        return computed.jdbcType(null) == Types.BIGINT && sample.value(column) instanceof Double ? type : computed;
    }

    @Override
    public int getColumnCount() {
        return columns.size();
    }

    @Override
    public String getColumnLabel(int column) throws SQLException {
        return column(column).name();
    }

    @Override
    public String getColumnName(int column) throws SQLException {
        return column(column).name();
    }

    /** Returns the name of the column's table, or "" for an expression. */
    @Override
    public String getTableName(int column) throws SQLException {
        checkIndex(column);
        return origin.table(column);
    }

    @Override
    public String getSchemaName(int column) throws SQLException {
        checkIndex(column);
        return "";
    }

    @Override
    public String getCatalogName(int column) throws SQLException {
        checkIndex(column);
        return "";
    }

    @Override
    public int getColumnType(int column) throws SQLException {
        DeclaredType type = declared(column);
        if (type.name().isEmpty()) {
            return type.jdbcType(sample.value(column));
        }
        int declared = type.jdbcType(null);
        if (declared == Types.NUMERIC && !type.name().equals("NUMERIC")) {
            return typeOfUnknownName(type, sample.value(column));
        }
        // A UNION has the declared type of its first query, whatever the others return.
        boolean integer = declared == Types.INTEGER || declared == Types.BIGINT;
        return integer && sample.value(column) instanceof Double ? Types.DOUBLE : declared;
    }

    /** SQLite counts names such as UUID and JSON as numeric, but a framework would then read their values as numbers. */
    private static int typeOfUnknownName(DeclaredType type, @Nullable Object value) {
        if (value instanceof String || value instanceof byte[]) {
            return type.jdbcType(value);
        }
        return type.name().matches("UUID|JSONB?") ? Types.VARCHAR : Types.NUMERIC;
    }

    @Override
    public String getColumnTypeName(int column) throws SQLException {
        DeclaredType type = declared(column);
        return type.nameOr(type.name().isEmpty() ? sample.value(column) : null);
    }

    /** Returns the name of the class that {@link java.sql.ResultSet#getObject(int)} returns for this column. */
    @Override
    public String getColumnClassName(int column) throws SQLException {
        DeclaredType type = declared(column);
        if (type.isArray()) {
            return "java.sql.Array";
        }
        Object value = Conversions.byType(type, sample.value(column), dateTimes);
        if (value != null) {
            return value.getClass().getName();
        } else if (type.name().isEmpty()) {
            return "java.lang.Object";
        }
        return switch (getColumnType(column)) {
            case Types.BOOLEAN -> "java.lang.Boolean";
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER -> "java.lang.Integer";
            case Types.BIGINT -> "java.lang.Long";
            case Types.REAL, Types.FLOAT, Types.DOUBLE -> "java.lang.Double";
            case Types.OTHER -> "java.util.UUID";
            case Types.DATE -> "java.sql.Date";
            case Types.TIME -> "java.sql.Time";
            case Types.TIMESTAMP -> "java.sql.Timestamp";
            case Types.CHAR, Types.VARCHAR, Types.CLOB -> "java.lang.String";
            case Types.BLOB, Types.BINARY, Types.VARBINARY -> "[B";
            default -> "java.math.BigDecimal";
        };
    }

    @Override
    public int getPrecision(int column) throws SQLException {
        return declared(column).precision();
    }

    @Override
    public int getScale(int column) throws SQLException {
        return declared(column).scale();
    }

    @Override
    public int getColumnDisplaySize(int column) throws SQLException {
        checkIndex(column);
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean isSigned(int column) throws SQLException {
        return switch (getColumnType(column)) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> true;
            case Types.REAL, Types.FLOAT, Types.DOUBLE, Types.DECIMAL, Types.NUMERIC -> true;
            default -> false;
        };
    }

    @Override
    public int isNullable(int column) throws SQLException {
        checkIndex(column);
        return columnNullableUnknown;
    }

    @Override
    public boolean isAutoIncrement(int column) throws SQLException {
        return DeclaredType.of(column(column).declaredType()).name().equals("INTEGER")
                && origin.isRowid(column, getColumnLabel(column));
    }

    @Override
    public boolean isCaseSensitive(int column) throws SQLException {
        checkIndex(column);
        return true;
    }

    @Override
    public boolean isSearchable(int column) throws SQLException {
        checkIndex(column);
        return true;
    }

    @Override
    public boolean isCurrency(int column) throws SQLException {
        checkIndex(column);
        return false;
    }

    /** Returns false, since an UPDATE can change the column. That is what tools for editing rows want to know. */
    @Override
    public boolean isReadOnly(int column) throws SQLException {
        checkIndex(column);
        return false;
    }

    @Override
    public boolean isWritable(int column) throws SQLException {
        return !isReadOnly(column);
    }

    @Override
    public boolean isDefinitelyWritable(int column) throws SQLException {
        return !isReadOnly(column);
    }
}
