/**
 * Copies a PostgreSQL, MySQL, MariaDB or H2 database to a SQLite file, which {@code import} then sends like any other.
 * Begin with {@link io.lightraft.load.source.DatabaseCopy}.
 *
 * <ul>
 * <li><b>Only a {@code Dialect} knows a product.</b> It describes the catalog in common terms, and maps the types.
 * <li><b>Values are written by the driver's own rules</b>, so that the application's parameters match them. A value
 *     that can't be stored exactly fails the copy, unless the user has chosen what to do with its column.
 * <li><b>Whatever isn't copied goes into the {@code Report}.</b> Expressions are translated only where SQLite gives
 *     them the same meaning.
 * <li><b>A column behaves as in the source, or the report says what to do.</b> The limits of its type become a CHECK;
 *     {@code ColumnRemarks} has what remains.
 * </ul>
 */
@NullMarked
package io.lightraft.load.source;

import org.jspecify.annotations.NullMarked;
