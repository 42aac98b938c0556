/**
 * The http port: SQL for rqlite's clients, and who may connect. Begin with {@link io.lightraft.server.http.HttpListener},
 * then {@link io.lightraft.server.http.HttpApi}.
 *
 * <ul>
 * <li><b>A write with unknown outcome is answered with status 200</b>, and the error is in its result. Clients of
 *     this interface repeat a POST after a 5xx by themselves, and would write twice.
 * <li><b>A request has a thread that waits for its answer.</b> Asynchronous servlets took 15 % less CPU for a write, and
 *     virtual threads 7 %: too little for what they cost in clarity.
 * </ul>
 */
@NullMarked
package io.lightraft.server.http;

import org.jspecify.annotations.NullMarked;
