/** Restores databases from backups, and runs trial restores to prove that backups work. Needs no cluster. */
@NullMarked
package io.lightraft.backup.restore;

import org.jspecify.annotations.NullMarked;
