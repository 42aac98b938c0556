/** The algorithms behind the text functions: searching, patterns, and Unicode tables that are the same on every JDK. */
@NullMarked
package io.lightraft.sql.function.text;

import org.jspecify.annotations.NullMarked;
