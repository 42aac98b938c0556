/**
 * How nodes talk to each other: lines of JSON over long-lived HTTP requests.
 *
 * <ul>
 * <li><b>Cluster id, sender, addressee and format version travel in the headers of a stream</b>, not in each
 *     line: a stream is refused before its first line if any of them is wrong.
 * <li><b>A snapshot travels as a series of POSTs of 1 MiB</b>, not in a stream. Each answer says how much has
 *     arrived, so resuming is the normal case, and Raft's lanes never wait behind a snapshot. The follower's core
 *     learns of it when the file is complete, checked page by page, and on disk.
 * <li><b>Other requests are single POSTs.</b> Those of transactions prefer connections that have switched protocols
 *     ({@code CallConnection}): there a call costs each side one write and one read, and wakes no other thread.
 * <li><b>Streams are accepted from members, and from nodes that this node's configuration names</b>, as those may
 *     need to learn that they are not members. A removed node keeps its streams, too: the commit of its removal is
 *     often still on its way, and a removed leader is needed until another node leads. Other nodes are refused with
 *     410 and the index up to which this node knows the membership.
 * </ul>
 */
@NullMarked
package io.lightraft.node.transport;

import org.jspecify.annotations.NullMarked;
