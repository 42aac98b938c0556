/**
 * The streams that carry frames: long-lived HTTP requests, one for each direction and lane. A {@link
 * io.lightraft.node.transport.stream.PeerLink} holds the two that go to a peer, each with a thread of its own; {@link
 * io.lightraft.node.transport.stream.InboundStreams} knows those that come from peers, on threads of the web server.
 */
@NullMarked
package io.lightraft.node.transport.stream;

import org.jspecify.annotations.NullMarked;
