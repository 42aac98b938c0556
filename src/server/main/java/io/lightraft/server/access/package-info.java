/**
 * Users and what they may do. {@link io.lightraft.server.access.Users} manages the users, which are replicated; {@link
 * io.lightraft.server.access.Login} checks a client's credentials. Each path of the http port has a {@link
 * io.lightraft.server.access.Route} that names the {@link io.lightraft.server.access.UserRole} it requires. If there are no
 * users, anyone may do anything.
 */
@NullMarked
package io.lightraft.server.access;

import org.jspecify.annotations.NullMarked;
