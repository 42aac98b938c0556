/** A client's parsed statements, and the decision which of them run together. Nothing here runs a statement. */
@NullMarked
package io.lightraft.sql.plan;

import org.jspecify.annotations.NullMarked;
