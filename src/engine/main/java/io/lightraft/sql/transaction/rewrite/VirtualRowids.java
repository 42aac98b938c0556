package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import java.util.Optional;

/**
 * How a virtual table names and generates its rowids, which SQLite leaves to each module.
 *
 * @param column the module's own name for the rowid, in lower case
 * @param source the shadow table whose next rowid a new row gets; empty if it is not known
 */
record VirtualRowids(Optional<String> column, Optional<String> source) {

    static final VirtualRowids NONE = new VirtualRowids(Optional.empty(), Optional.empty());

    static VirtualRowids of(SchemaObject table, TableDefinition definition) {
        return switch (table.module().orElse("")) {
            case "fts5" -> new VirtualRowids(Optional.empty(), shadowUnless("columnsize", table, "_docsize"));
            case "fts3", "fts4" -> new VirtualRowids(Optional.of("docid"), shadowUnless("content", table, "_content"));
            case "rtree", "rtree_i32" ->
                new VirtualRowids(
                        definition.columns().stream().findFirst().map(id -> AsciiCase.lower(id.name())),
                        Optional.of(table.name() + "_rowid"));
            default -> NONE;
        };
    }

    /** With that option, the table may do without the shadow table. */
    private static Optional<String> shadowUnless(String option, SchemaObject table, String suffix) {
        return AsciiCase.contains(table.sql(), option) ? Optional.empty() : Optional.of(table.name() + suffix);
    }
}
