/**
 * Reads the change feed from this node's own file, for {@code PRAGMA changes} and {@code GET /db/changes}.
 *
 * <p>{@link io.lightraft.sql.feed.read.ChangeFeed} opens a {@code FeedReader} per request. A reader that is behind
 * reads pages itself. One that has caught up waits in {@code FeedWaiters} without a connection: after each commit, one
 * thread reads the new changes once for all who wait at the same place. {@code Claims} lets one reader at a time use
 * the name of a consumer.
 */
@NullMarked
package io.lightraft.sql.feed.read;

import org.jspecify.annotations.NullMarked;
