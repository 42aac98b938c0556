/**
 * Advice in messages to operators, worded for a server or for an application. Every package but the Raft core may use it.
 */
@NullMarked
package io.lightraft.advice;

import org.jspecify.annotations.NullMarked;
