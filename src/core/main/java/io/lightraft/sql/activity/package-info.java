/**
 * What operators see of interactive transactions: which are open, which holds the write lock, and which statements
 * conflict. Statements appear without their constants, which are private.
 */
@NullMarked
package io.lightraft.sql.activity;

import org.jspecify.annotations.NullMarked;
