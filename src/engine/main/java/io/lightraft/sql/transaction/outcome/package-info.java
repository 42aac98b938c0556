/** Why transactions end. */
@NullMarked
package io.lightraft.sql.transaction.outcome;

import org.jspecify.annotations.NullMarked;
