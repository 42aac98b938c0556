package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.postgres.UniqueViolations;
import io.lightraft.jdbc.text.ColumnDefaults;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.ScrollMode;
import org.hibernate.Version;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.NationalizationSupport;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.dialect.identity.IdentityColumnSupport;
import org.hibernate.dialect.identity.IdentityColumnSupportImpl;
import org.hibernate.dialect.pagination.LimitHandler;
import org.hibernate.dialect.pagination.LimitOffsetLimitHandler;
import org.hibernate.dialect.sequence.SequenceSupport;
import org.hibernate.dialect.temptable.TemporaryTableExporter;
import org.hibernate.dialect.temptable.TemporaryTableKind;
import org.hibernate.dialect.unique.UniqueDelegate;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelper;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelperBuilder;
import org.hibernate.engine.jdbc.env.spi.NameQualifierSupport;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.query.sqm.CastType;
import org.hibernate.query.sqm.TrimSpec;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;
import org.hibernate.tool.schema.spi.Exporter;
import org.hibernate.tool.schema.spi.SchemaManagementTool;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.BlobJdbcType;
import org.hibernate.type.descriptor.jdbc.ClobJdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Hibernate's dialect for Lightraft. It reads and finds the values that the community's SQLite dialect has stored.
 */
public class LightraftDialect extends LockingDialect {

    private static final DatabaseVersion SQLITE = DatabaseVersion.make(3, 46);
    private static final int MAX_PARAMETERS = 32_766;
    private static final String CONSTRAINT_FAILED = "constraint failed: ";

    /** Words that SQLite refuses as names, although H2 or PostgreSQL takes them. */
    private static final Set<String> RESERVED = Set.of(("add alter autoincrement collate commit deferrable delete drop"
                    + " escape index insert into isnull nothing notnull references returning set then transaction update")
            .split(" "));

    private final ConnectionTraits traits;
    private final ExistingSchema existing;
    private final UuidType uuids = new UuidType();

    /** For applications that name the dialect, and don't let Hibernate read the database's metadata. */
    public LightraftDialect() {
        super(SQLITE);
        traits = ConnectionTraits.of(null);
        existing = new ExistingSchema(null);
    }

    public LightraftDialect(DialectResolutionInfo info) {
        super(info);
        traits = ConnectionTraits.of(info.getDatabaseMetadata());
        existing = new ExistingSchema(info.getDatabaseMetadata());
    }

    ConnectionTraits traits() {
        return traits;
    }

    @Override
    boolean locksRows() {
        return traits.locks() == LockScope.ROWS;
    }

    UuidType uuids() {
        return uuids;
    }

    @Override
    protected String columnType(int code) {
        if (traits.isPostgresql() && SqlTypes.isTemporalType(code)) {
            return super.columnType(
                    switch (code) {
                        case SqlTypes.TIMESTAMP_UTC -> SqlTypes.TIMESTAMP_WITH_TIMEZONE;
                        case SqlTypes.TIME_UTC -> SqlTypes.TIME_WITH_TIMEZONE;
                        default -> code;
                    });
        }
        return switch (code) {
            case SqlTypes.FLOAT -> "float";
            case SqlTypes.TIMESTAMP, SqlTypes.TIMESTAMP_WITH_TIMEZONE -> "timestamp";
            case SqlTypes.TIME_WITH_TIMEZONE -> "time";
            case SqlTypes.BINARY, SqlTypes.VARBINARY -> "blob";
            default -> super.columnType(code);
        };
    }

    /** For schema validation. SQLite has one type for integers and one for texts, which also holds dates. */
    @Override
    public boolean equivalentTypes(int mapped, int actual) {
        if (super.equivalentTypes(mapped, actual)) {
            return true;
        } else if (mapped == SqlTypes.UUID) {
            return isText(actual) || actual == SqlTypes.BLOB || SqlTypes.isBinaryType(actual);
        } else if (mapped == SqlTypes.CLOB && actual == SqlTypes.BLOB) {
            return true; // PostgreSQL's large objects don't say whether they are text
        } else if (mayBeStoredAsText(mapped)) {
            return isText(actual);
        } else if (isInteger(mapped)) {
            return isInteger(actual);
        }
        return SqlTypes.isBinaryType(mapped) && actual == SqlTypes.BLOB;
    }

    private static boolean isInteger(int code) {
        return SqlTypes.isIntegral(code) || code == SqlTypes.BOOLEAN;
    }

    private static boolean mayBeStoredAsText(int code) {
        return isText(code) || SqlTypes.isTemporalType(code) || SqlTypes.isNumericOrDecimal(code);
    }

    private static boolean isText(int code) {
        return SqlTypes.isCharacterOrClobType(code) || code == SqlTypes.LONG32VARCHAR;
    }

    /** Hibernate serializes arrays by default. Imported ones are JSON. */
    @Override
    public int getPreferredSqlTypeCodeForArray() {
        return existing.hasJsonArrays() ? SqlTypes.JSON_ARRAY : super.getPreferredSqlTypeCodeForArray();
    }

    /** A native query returns a UUID, an Instant or an array from such a column, as on PostgreSQL. */
    @Override
    public JdbcType resolveSqlTypeDescriptor(String name, int code, int precision, int scale, JdbcTypeRegistry types) {
        if ("uuid".equalsIgnoreCase(name)) {
            return uuids;
        } else if (DeclaredType.TIMESTAMP_WITH_ZONE.equals(name)) {
            return types.getDescriptor(SqlTypes.TIMESTAMP_UTC);
        } else if (code == SqlTypes.ARRAY) {
            return new ResultArrayType();
        }
        return super.resolveSqlTypeDescriptor(name, code, precision, scale, types);
    }

    @Override
    public void contributeTypes(TypeContributions contributions, ServiceRegistry services) {
        super.contributeTypes(contributions, services);
        contributions.contributeJdbcType(BlobJdbcType.PRIMITIVE_ARRAY_BINDING);
        contributions.contributeJdbcType(
                // An imported large object is a blob, of which PostgreSQL's getString gives hexadecimal digits.
                traits.isPostgresql() ? ClobJdbcType.STREAM_BINDING : ClobJdbcType.STRING_BINDING);
        contributions.contributeJdbcType(uuids);
        NamedEnums.contribute(contributions.getTypeConfiguration(), this);
        contributions.getTypeConfiguration().getDdlTypeRegistry().addDescriptor(uuids.columnType(this));
        if (traits.isPostgresql() && !Version.getVersionString().startsWith("6.")) {
            JsonArrays.contribute(contributions);
        }
        DateTimeTypes.contribute(contributions, services, traits);
    }

    @Override
    public void initializeFunctionRegistry(FunctionContributions contributions) {
        super.initializeFunctionRegistry(contributions);
        SqliteFunctions.register(contributions);
        if (!Version.getVersionString().startsWith("6.")) {
            HqlJsonFunctions.register(contributions);
        }
        if (traits.isPostgresql()) {
            PostgresDateTimeSql.register(contributions);
        }
        DateTimeTypes.bindOffsetTimesLikeAttributes(
                contributions.getTypeConfiguration(), contributions.getServiceRegistry());
    }

    @Override
    public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
        return new StandardSqlAstTranslatorFactory() {
            @Override
            protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
                    SessionFactoryImplementor factory, Statement statement) {
                return new SqliteTranslator<>(factory, statement, traits, uuids);
            }
        };
    }

    @Override
    public IdentifierHelper buildIdentifierHelper(IdentifierHelperBuilder builder, @Nullable DatabaseMetaData metadata)
            throws SQLException {
        boolean quotesAllKeywords = super.buildIdentifierHelper(builder, metadata)
                .toIdentifier("select")
                .isQuoted();
        if (!quotesAllKeywords) {
            builder.clearReservedWords();
        }
        builder.setAutoQuoteKeywords(true);
        builder.applyReservedWords(RESERVED);
        return existing.orRead(metadata).withStoredNames(builder.build());
    }

    @Override
    public String getLowercaseFunction() {
        return "unicode_lower";
    }

    @Override
    public String trimPattern(TrimSpec side, boolean isWhitespace) {
        String function = switch (side) {
            case LEADING -> "ltrim";
            case TRAILING -> "rtrim";
            case BOTH -> "trim";
        };
        return function + (isWhitespace ? "(?1)" : "(?1,?2)");
    }

    @Override
    public String castPattern(CastType from, CastType to) {
        if (from == CastType.BOOLEAN && to == CastType.STRING) {
            return super.castPattern(CastType.INTEGER_BOOLEAN, to);
        }
        return super.castPattern(from, to);
    }

    @Override
    protected String buildStringToBooleanCast(String yes, String no) {
        return "case when lower(?1) in ('t','true','y','1') then " + yes
                + " when lower(?1) in ('f','false','n','0') then " + no + " end";
    }

    /** For values that the database generates, as for {@code @CurrentTimestamp}. */
    @Override
    public String currentTimestamp() {
        if (!traits.earlierTimes().areAll()) {
            return "current_timestamp";
        }
        return traits.millis()
                ? "cast(round(unixepoch('subsec')*1000) as integer)"
                : DateTimeSql.Kind.TIMESTAMP.of("'now'");
    }

    @Override
    public IdentityColumnSupport getIdentityColumnSupport() {
        return new IdentityColumnSupportImpl() {
            @Override
            public boolean supportsIdentityColumns() {
                return true;
            }

            @Override
            public boolean hasDataTypeInIdentityColumn() {
                return false;
            }

            // In upper case, because Hibernate leaves the text out if it finds it in the lowercased statement.
            @Override
            public String getIdentityColumnString(int type) {
                return "INTEGER";
            }

            @Override
            public String getIdentitySelectString(String table, String column, int type) {
                return "select last_insert_rowid()";
            }
        };
    }

    private ColumnDefaults columnDefaults() {
        return new ColumnDefaults(currentTimestamp(), uuids.random());
    }

    @Override
    public Exporter<Table> getTableExporter() {
        return new SchemaExporters.Tables(this, columnDefaults(), traits.isPostgresql());
    }

    @Override
    public SchemaManagementTool getFallbackSchemaManagementTool(
            Map<String, Object> settings, ServiceRegistryImplementor services) {
        return new SchemaTool(columnDefaults());
    }

    @Override
    public TemporaryTableExporter getTemporaryTableExporter() {
        return new SchemaExporters.HelperTables(this, traits.isPostgresql() && !hasTemporaryHelperTables());
    }

    private boolean hasTemporaryHelperTables() {
        return traits.isPostgresql() && !Version.getVersionString().matches("(6|7\\.0)\\..*");
    }

    @Override
    @SuppressWarnings({"deprecation", "removal"}) // the successors of these two are missing in Hibernate 6
    public TemporaryTableKind getSupportedTemporaryTableKind() {
        return hasTemporaryHelperTables() ? TemporaryTableKind.LOCAL : TemporaryTableKind.PERSISTENT;
    }

    @Override
    @SuppressWarnings({"deprecation", "removal"})
    public String getTemporaryTableCreateCommand() {
        return hasTemporaryHelperTables() ? "create temp table if not exists" : "create table";
    }

    @Override
    public SqmMultiTableMutationStrategy getFallbackSqmMutationStrategy(
            EntityMappingType entity, RuntimeModelCreationContext context) {
        return hasTemporaryHelperTables()
                ? TemporaryHelpers.forMutations(entity, context)
                : super.getFallbackSqmMutationStrategy(entity, context);
    }

    @Override
    public SqmMultiTableInsertStrategy getFallbackSqmInsertStrategy(
            EntityMappingType entity, RuntimeModelCreationContext context) {
        return hasTemporaryHelperTables()
                ? TemporaryHelpers.forInserts(entity, context)
                : super.getFallbackSqmInsertStrategy(entity, context);
    }

    @Override
    public UniqueDelegate getUniqueDelegate() {
        return new SchemaExporters.UniqueIndexes(this, traits.isPostgresql());
    }

    @Override
    public String getTruncateTableStatement(String table) {
        return "delete from " + table;
    }

    @Override
    public boolean canDisableConstraints() {
        return true;
    }

    @Override
    public String getDisableConstraintsStatement() {
        return (traits.isPostgresql() ? "begin" : "savepoint delete_all") + "; pragma defer_foreign_keys=on";
    }

    @Override
    public String getEnableConstraintsStatement() {
        return traits.isPostgresql() ? "commit" : "release delete_all";
    }

    /** Hibernate's standard conversion handles the driver's other SQLStates. */
    @Override
    public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
        return (e, message, sql) -> "23505".equals(e.getSQLState())
                ? new ConstraintViolationException(message, e, sql, ConstraintKind.UNIQUE, violatedConstraint(e))
                : lockFailure(e, message, sql);
    }

    @Override
    public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
        return LightraftDialect::violatedConstraint;
    }

    /** Returns the name of a constraint, or the columns of a key whose name the message lacks. */
    private static @Nullable String violatedConstraint(SQLException e) {
        String message = String.valueOf(e.getMessage());
        int at = message.indexOf(CONSTRAINT_FAILED);
        return at < 0
                ? null
                : UniqueViolations.keyIn(message).orElse(message.substring(at + CONSTRAINT_FAILED.length()));
    }

    @Override
    public boolean canCreateSchema() {
        return false;
    }

    @Override
    public NameQualifierSupport getNameQualifierSupport() {
        return NameQualifierSupport.NONE;
    }

    @Override
    public boolean hasAlterTable() {
        return false;
    }

    @Override
    public String getCascadeConstraintsString() {
        return traits.isPostgresql() ? " cascade" : "";
    }

    @Override
    public boolean dropConstraints() {
        return false;
    }

    @Override
    public boolean qualifyIndexName() {
        return false;
    }

    @Override
    public boolean supportsIfExistsBeforeTableName() {
        return true;
    }

    @Override
    @SuppressWarnings("deprecation") // its successor is a hook of the translator, which calls this
    public String getNoColumnsInsertString() {
        return "default values";
    }

    @Override
    public NationalizationSupport getNationalizationSupport() {
        return NationalizationSupport.IMPLICIT;
    }

    @Override
    public LimitHandler getLimitHandler() {
        return LimitOffsetLimitHandler.INSTANCE;
    }

    @Override
    public NullOrdering getNullOrdering() {
        return traits.mode().isPostgresql() ? NullOrdering.GREATEST : NullOrdering.SMALLEST;
    }

    @Override
    public SequenceSupport getSequenceSupport() {
        return traits.isPostgresql() ? DialectSequences.INSTANCE : super.getSequenceSupport();
    }

    @Override
    public SequenceInformationExtractor getSequenceInformationExtractor() {
        return traits.isPostgresql() ? DialectSequences.INSTANCE : super.getSequenceInformationExtractor();
    }

    /**
     * Envers asks for this. PostgreSQL's dialect always says "sequence", but a table that has generated its own keys so far is
     * ahead of its sequence.
     */
    @Override
    @SuppressWarnings({"deprecation", "removal"}) // its successor is not in Hibernate 6
    public String getNativeIdentifierGeneratorStrategy() {
        return traits.isPostgresql() && existing.hasRevisionsWithoutIdentity() ? "sequence" : "identity";
    }

    /** A generator with {@code force_table_use} takes a sequence for a table, and must find it in the schema. */
    @Override
    public void augmentPhysicalTableTypes(List<String> types) {
        if (traits.mode().isPostgresql()) {
            types.add("SEQUENCE");
        }
    }

    @Override
    public ScrollMode defaultScrollMode() {
        return ScrollMode.FORWARD_ONLY;
    }

    @Override
    public String getDual() {
        return "(select 0)";
    }

    @Override
    public String getSelectGUIDString() {
        return "select hex(randomblob(16))";
    }

    @Override
    public int getParameterCountLimit() {
        return MAX_PARAMETERS;
    }

    @Override
    public boolean supportsWindowFunctions() {
        return true;
    }

    @Override
    public boolean supportsFilterClause() {
        return true;
    }

    @Override
    public boolean supportsRecursiveCTE() {
        return true;
    }

    @Override
    public boolean supportsValuesList() {
        return true;
    }

    @Override
    public boolean supportsOffsetInSubquery() {
        return true;
    }

    @Override
    public boolean supportsDistinctFromPredicate() {
        return true;
    }

    @Override
    public boolean supportsIsTrue() {
        return true;
    }

    @Override
    public boolean supportsTupleDistinctCounts() {
        return false;
    }

    @Override
    public boolean supportsSimpleQueryGrouping() {
        return false;
    }

    @Override
    public boolean supportsLobValueChangePropagation() {
        return false;
    }
}
