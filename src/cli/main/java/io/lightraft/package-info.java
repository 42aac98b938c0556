/** Lightraft's entry point. ARCHITECTURE.md describes the subpackages and their allowed dependencies. */
@NullMarked
package io.lightraft;

import org.jspecify.annotations.NullMarked;
