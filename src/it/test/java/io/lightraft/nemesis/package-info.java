/**
 * Runs real processes on their own network, and kills, freezes and cuts them off while clients write and read. Then
 * checks what the clients saw.
 */
@NullMarked
package io.lightraft.nemesis;

import org.jspecify.annotations.NullMarked;
