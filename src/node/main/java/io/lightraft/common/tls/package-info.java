/**
 * Encrypted connections, and who may make them. A node's ports and clients use {@link io.lightraft.common.tls.Tls}. It reads
 * its {@link io.lightraft.common.tls.Credentials} from the operator's {@link io.lightraft.common.tls.PemFiles files}, or derives them
 * from a {@link io.lightraft.common.tls.SharedSecret secret} that all nodes share.
 */
@NullMarked
package io.lightraft.common.tls;

import org.jspecify.annotations.NullMarked;
