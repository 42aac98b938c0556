/** What the actuator shows of a node: {@code /actuator/raft}, and its part of {@code /actuator/health}. */
@NullMarked
package io.lightraft.server.http.actuator;

import org.jspecify.annotations.NullMarked;
