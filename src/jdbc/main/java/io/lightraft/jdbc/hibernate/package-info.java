/**
 * Gives Hibernate 6 and 7 a dialect for Lightraft, without any setting. Only Hibernate loads these classes, through
 * {@code META-INF/services}. The dialect extends SQLite's from {@code hibernate-community-dialects}, and is loaded only
 * if Hibernate has found that one.
 */
@NullMarked
package io.lightraft.jdbc.hibernate;

import org.jspecify.annotations.NullMarked;
