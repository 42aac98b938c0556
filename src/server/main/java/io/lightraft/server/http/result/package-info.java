/** Writes results of SQL as the JSON that rqlite's clients read. */
@NullMarked
package io.lightraft.server.http.result;

import org.jspecify.annotations.NullMarked;
