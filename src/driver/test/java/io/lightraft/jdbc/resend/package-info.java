@NullMarked
package io.lightraft.jdbc.resend;

import org.jspecify.annotations.NullMarked;
