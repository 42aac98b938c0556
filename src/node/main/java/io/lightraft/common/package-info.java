/** Small types that every package but the Raft core may use: node ids, addresses, threads, advice in messages. */
@NullMarked
package io.lightraft.common;

import org.jspecify.annotations.NullMarked;
