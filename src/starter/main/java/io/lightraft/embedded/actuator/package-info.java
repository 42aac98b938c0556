/**
 * The node's health, metrics and operations in the application's own actuator, under the application's access rules.
 */
@NullMarked
package io.lightraft.embedded.actuator;

import org.jspecify.annotations.NullMarked;
