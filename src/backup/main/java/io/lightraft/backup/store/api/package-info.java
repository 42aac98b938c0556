/** The interface of a place that stores backups, and the helpers that its implementations share. */
@NullMarked
package io.lightraft.backup.store.api;

import org.jspecify.annotations.NullMarked;
