/**
 * The calls by which operators manage a cluster. {@code AdminCalls} is the table of them all. {@code AdminApi} serves it
 * below {@code /admin}, and {@code ActuatorOperation} in the starter's endpoint. {@code LeaderForwarding} brings a call to
 * the leader if the table says so.
 */
@NullMarked
package io.lightraft.server.admin;

import org.jspecify.annotations.NullMarked;
