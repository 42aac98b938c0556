package io.lightraft.sql.schema;

import java.util.List;

/**
 * A foreign key as declared.
 *
 * @param parentColumns empty if it refers to the parent's primary key
 */
public record ForeignKey(List<String> columns, String parent, List<String> parentColumns) {}
