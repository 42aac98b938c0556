/**
 * Backups in stores that speak S3, through the AWS SDK. The SDK is optional, and slow to load: only {@link
 * io.lightraft.backup.store.s3.S3Address} may be used before a backup names S3.
 *
 * <p>The SDK signs, sends and retries. None of its default chains is used, for credentials, region or defaults mode, as
 * each of them ends at the instance metadata service.
 */
@NullMarked
package io.lightraft.backup.store.s3;

import org.jspecify.annotations.NullMarked;
