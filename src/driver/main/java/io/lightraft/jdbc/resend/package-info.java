/** Decides whether a request is sent again after a failure, and what the program is told if not. */
@NullMarked
package io.lightraft.jdbc.resend;

import org.jspecify.annotations.NullMarked;
