/** Backups in stores that speak S3 over HTTP. */
@NullMarked
package io.lightraft.backup.store.s3;

import org.jspecify.annotations.NullMarked;
