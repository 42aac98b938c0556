/** Commands that need no cluster, only the place of the continuous backup: {@code restore} and {@code backups}. */
@NullMarked
package io.lightraft.cli.backup;

import org.jspecify.annotations.NullMarked;
