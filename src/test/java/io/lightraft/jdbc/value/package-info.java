/** Tests of value conversions that need no database. */
@NullMarked
package io.lightraft.jdbc.value;

import org.jspecify.annotations.NullMarked;
