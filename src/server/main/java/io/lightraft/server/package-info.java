/** What the client ports share: a memory limit for requests, detecting disconnected clients, parsing durations. */
@NullMarked
package io.lightraft.server;

import org.jspecify.annotations.NullMarked;
