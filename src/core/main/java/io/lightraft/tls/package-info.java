/**
 * Encrypted connections, and who may make them. A node's ports and clients use {@link io.lightraft.tls.Tls}. It reads
 * its {@link io.lightraft.tls.Credentials} from the operator's {@link io.lightraft.tls.PemFiles files}, or derives them
 * from a {@link io.lightraft.tls.SharedSecret secret} that all nodes share.
 */
@NullMarked
package io.lightraft.tls;

import org.jspecify.annotations.NullMarked;
