/**
 * The driver's side of the protocol: binary frames or Hrana over HTTP, on plain sockets and the caller's thread.
 * For a node in this process, the starter has a stream of its own.
 *
 * <p>Start reading at {@link io.lightraft.jdbc.hrana.HranaStream}. It finds a node and sends statements. If a request
 * gets no answer, it reports whether the request was sent at all, which decides whether it may be sent again.
 */
@NullMarked
package io.lightraft.jdbc.hrana;

import org.jspecify.annotations.NullMarked;
