/** The command {@code changes}: a client of {@code GET /db/changes} that prints the feed, or posts it to a webhook. */
@NullMarked
package io.lightraft.cli.changes;

import org.jspecify.annotations.NullMarked;
