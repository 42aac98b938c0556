/**
 * Gives Hibernate 6.6 and 7 a dialect for Lightraft, without any setting. Only Hibernate loads these classes, through
 * {@code META-INF/services}.
 *
 * <p>One jar serves both releases, so the code avoids the types that have moved between them, above all {@code
 * TemporalUnit}. That is why {@code SqliteTranslator} renders the date functions, and not the dialect's pattern methods.
 * A method without {@code @Override} may be a hook of the other release.
 */
@NullMarked
package io.lightraft.jdbc.hibernate;

import org.jspecify.annotations.NullMarked;
