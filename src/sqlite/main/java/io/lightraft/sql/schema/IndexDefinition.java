package io.lightraft.sql.schema;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Any index of a table, whether created by a statement or implied by a constraint.
 *
 * @param primary whether it is the primary key's
 * @param where the condition of a partial index
 */
public record IndexDefinition(
        String name,
        boolean primary,
        boolean unique,
        List<UniqueIndex.Term> terms,
        @Nullable String where) {}
