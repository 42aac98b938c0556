/**
 * What a database's schema contains. {@code SchemaReader} asks SQLite each time; {@code SchemaCatalog} is one version of
 * the schema, which {@code CurrentSchema} keeps for a connection. {@code TableDefinition} describes a table, {@code
 * Dependencies} finds what uses it, and {@code SchemaEditor} makes the changes for which SQLite has no statement.
 */
@NullMarked
package io.lightraft.sql.schema;

import org.jspecify.annotations.NullMarked;
