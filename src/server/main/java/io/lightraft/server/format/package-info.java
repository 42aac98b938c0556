/**
 * Writes rows as text: tables, CSV, JSON and so on. nc, {@code lightraft sql} and {@code /db/query} share it. Every format
 * streams. Begin with {@link io.lightraft.server.format.OutputFormat}.
 */
@NullMarked
package io.lightraft.server.format;

import org.jspecify.annotations.NullMarked;
