/**
 * Adapts Liquibase to Lightraft. Only Liquibase loads these classes, through {@code META-INF/services}.
 *
 * <p>Liquibase's own SQLite support refuses many changes. For others it rebuilds the table from its metadata, which loses
 * constraints and breaks the foreign keys of other tables. Here a change becomes an ALTER TABLE for the driver, which edits
 * the table's own CREATE statement, so that whatever the change doesn't name stays.
 */
@NullMarked
package io.lightraft.jdbc.liquibase;

import org.jspecify.annotations.NullMarked;
