/** Draws results as tables of text. */
@NullMarked
package io.lightraft.server.tcp.table;

import org.jspecify.annotations.NullMarked;
