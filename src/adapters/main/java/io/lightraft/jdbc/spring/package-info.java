/**
 * Configures Spring so that an application only has to set the URL. Spring Boot doesn't know this URL, and Spring Data
 * JDBC has no dialect for SQLite. Only Spring loads these classes, through {@code META-INF/spring.factories}. Boot 3
 * and 4 have the same two interfaces under different names, so each interface is implemented twice.
 *
 * <p>It also runs {@link io.lightraft.jdbc.spring.OnChange} methods: {@code ListenerMethod} finds and checks them, and
 * {@code ChangeListeners} starts a {@code ListenerLoop} for each.
 */
@NullMarked
package io.lightraft.jdbc.spring;

import org.jspecify.annotations.NullMarked;
