package io.lightraft.jdbc.hibernate;

import org.hibernate.dialect.temptable.StandardLocalTemporaryTableStrategy;
import org.hibernate.dialect.temptable.TemporaryTable;
import org.hibernate.dialect.temptable.TemporaryTableKind;
import org.hibernate.dialect.temptable.TemporaryTableStrategy;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableInsertStrategy;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.AfterUseAction;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;

/**
 * Runs HQL's writes with TEMP tables, which can't outlive a migration. This needs Hibernate 7.1. Its types stay out of the
 * dialect's methods, or a subclass of the dialect wouldn't compile with Hibernate 6.
 */
final class TemporaryHelpers {

    /** Creates a table before each use. It ends with its transaction. */
    private static final TemporaryTableStrategy STRATEGY = new StandardLocalTemporaryTableStrategy() {
        @Override
        public AfterUseAction getTemporaryTableAfterUseAction() {
            return AfterUseAction.CLEAN;
        }
    };

    private TemporaryHelpers() {}

    static SqmMultiTableMutationStrategy forMutations(EntityMappingType entity, RuntimeModelCreationContext context) {
        TemporaryTable ids = TemporaryTable.createIdTable(
                binding(entity, context),
                name -> "temp_ids_" + name,
                TemporaryTableKind.LOCAL,
                context.getDialect(),
                context);
        return new LocalTemporaryTableMutationStrategy(ids, context.getSessionFactory()) {
            @Override
            public TemporaryTableStrategy getTemporaryTableStrategy() {
                return STRATEGY;
            }
        };
    }

    static SqmMultiTableInsertStrategy forInserts(EntityMappingType entity, RuntimeModelCreationContext context) {
        TemporaryTable rows = TemporaryTable.createEntityTable(
                binding(entity, context),
                name -> "temp_rows_" + name,
                TemporaryTableKind.LOCAL,
                context.getDialect(),
                context);
        return new LocalTemporaryTableInsertStrategy(rows, context.getSessionFactory()) {
            @Override
            public TemporaryTableStrategy getTemporaryTableStrategy() {
                return STRATEGY;
            }
        };
    }

    private static PersistentClass binding(EntityMappingType entity, RuntimeModelCreationContext context) {
        return context.getMetadata().getEntityBinding(entity.getEntityName());
    }
}
