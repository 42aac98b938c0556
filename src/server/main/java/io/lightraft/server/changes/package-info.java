/** {@code GET /db/changes}: the change feed as an endless response, in NDJSON or as server-sent events. */
@NullMarked
package io.lightraft.server.changes;

import org.jspecify.annotations.NullMarked;
