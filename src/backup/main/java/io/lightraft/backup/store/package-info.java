/**
 * Where backups are stored. {@link io.lightraft.backup.store.Places} opens what the user named: a folder, such as a mounted
 * disk, or a bucket of a store that speaks S3. With a key file, everything stored is encrypted. A file is stored completely
 * or not at all, also when its writer dies.
 */
@NullMarked
package io.lightraft.backup.store;

import org.jspecify.annotations.NullMarked;
