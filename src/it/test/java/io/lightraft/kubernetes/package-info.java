/** Tests the Kubernetes example without Kubernetes: pods have names, and get a new address at each start. */
@NullMarked
package io.lightraft.kubernetes;

import org.jspecify.annotations.NullMarked;
