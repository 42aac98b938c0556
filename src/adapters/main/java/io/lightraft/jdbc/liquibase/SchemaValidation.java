package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.metadata.SchemaNames;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.SessionVariables;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.RanChangeSet;
import liquibase.changelog.visitor.ValidatingVisitor;
import liquibase.changelog.visitor.ValidatingVisitorGenerator;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.serializer.LiquibaseSerializable;
import org.jspecify.annotations.Nullable;

/** Refuses a changelog, before any of it runs, if two of its objects differ only in their schemas, which are dropped. */
public final class SchemaValidation implements ValidatingVisitorGenerator {

    /** The attributes of changes and preconditions that name a schema, each with those that name an object in it. */
    private static final List<Qualifier> QUALIFIERS = List.of(
            new Qualifier("schemaName", "tableName", "viewName", "sequenceName", "foreignKeyTableName"),
            new Qualifier("schemaName", "oldTableName", "oldViewName", "oldSequenceName"),
            new Qualifier("schemaName", "newTableName", "newViewName", "newSequenceName"),
            new Qualifier("baseTableSchemaName", "baseTableName"),
            new Qualifier("referencedTableSchemaName", "referencedTableName"),
            new Qualifier("existingTableSchemaName", "existingTableName"),
            new Qualifier("newTableSchemaName", "newTableName"));

    private record Qualifier(String schema, List<String> objects) {
        Qualifier(String schema, String... objects) {
            this(schema, List.of(objects));
        }
    }

    @Override
    public int getPriority() {
        return PRIORITY_DEFAULT + 1;
    }

    @Override
    public ValidatingVisitor generateValidatingVisitor(List<RanChangeSet> ran) {
        return new ValidatingVisitor(ran) {
            @Override
            public void validate(Database database, DatabaseChangeLog changeLog) {
                if (database instanceof LightraftDatabase lightraft) {
                    check(lightraft, changeLog);
                }
                super.validate(database, changeLog);
            }
        };
    }

    /** With one default schema for each tenant, all but the first would find the changelog done. */
    private static void claimChangeLogTable(LightraftDatabase database) throws SQLException {
        String schema = database.getDefaultSchemaName();
        if (schema != null && !schema.isBlank()) {
            setDefaultSchema(database, schema);
            database.jdbc()
                    .unwrap(SchemaNames.class)
                    .select(SchemaNames.Level.SCHEMA, schema)
                    .claim(Set.of(database.getDatabaseChangeLogTableName()));
        }
    }

    /** The connection's path stays as it is, since its pool has others like it. */
    private static void setDefaultSchema(LightraftDatabase database, String schema) throws SQLException {
        if (!database.isPostgresql()) {
            database.jdbc().setSchema(schema);
            return;
        }
        SessionVariables variables = database.jdbc().unwrap(Compatibility.class).variables;
        List<String> path = variables.path();
        database.jdbc().setSchema(schema);
        variables.setPath(path);
        variables.nameDefaultSchema(schema);
    }

    private static void check(LightraftDatabase database, DatabaseChangeLog changeLog) {
        Claims claims = new Claims(Objects.requireNonNullElse(database.getDefaultSchemaName(), "public"));
        try {
            claimChangeLogTable(database);
            claims.addConditions(changeLog.getPreconditions());
            for (ChangeSet changeSet : changeLog.getChangeSets()) {
                claims.addConditions(changeSet.getPreconditions());
                for (Change change : changeSet.getChanges()) {
                    claims.add(change);
                }
            }
        } catch (SQLException e) {
            throw new UnexpectedLiquibaseException(e.getMessage(), e);
        }
    }

    private static final class Claims {

        private final SchemaNames names = new SchemaNames();
        private final String defaultSchema;

        Claims(String defaultSchema) {
            this.defaultSchema = defaultSchema;
        }

        void addConditions(@Nullable Precondition condition) throws SQLException {
            if (condition instanceof PreconditionLogic logic) {
                for (Precondition nested : logic.getNestedPreconditions()) {
                    addConditions(nested);
                }
            } else if (condition != null) {
                add(condition);
            }
        }

        void add(LiquibaseSerializable element) throws SQLException {
            Set<String> attributes = element.getSerializableFields();
            for (Qualifier qualifier : QUALIFIERS) {
                if (attributes.contains(qualifier.schema)) {
                    String schema = schema(element.getSerializableFieldValue(qualifier.schema));
                    for (String object : qualifier.objects) {
                        if (attributes.contains(object)
                                && element.getSerializableFieldValue(object) instanceof String name) {
                            names.claim(this, schema, name);
                        }
                    }
                }
            }
        }

        private String schema(@Nullable Object given) {
            String name = given instanceof String text && !text.isBlank() ? text : defaultSchema;
            return SchemaNames.isDefault(name) ? "public" : name;
        }
    }
}
