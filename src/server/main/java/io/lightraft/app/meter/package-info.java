/**
 * A node's metrics for Prometheus. The parts of a node count in plain numbers and know nothing of metrics; here the numbers
 * get their names.
 */
@NullMarked
package io.lightraft.app.meter;

import org.jspecify.annotations.NullMarked;
