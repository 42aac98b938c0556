/** Support for application tests: each context gets its own node, in a temporary folder that is deleted with it. */
@NullMarked
package io.lightraft.embedded.test;

import org.jspecify.annotations.NullMarked;
