/**
 * What nodes send each other, as lines of JSON. {@link io.lightraft.node.transport.frame.Frame} lists the kinds of frames,
 * {@link io.lightraft.node.transport.frame.WireNames} has their names in a line, and {@link
 * io.lightraft.node.transport.frame.FrameCodec} encodes and decodes them.
 */
@NullMarked
package io.lightraft.node.transport.frame;

import org.jspecify.annotations.NullMarked;
