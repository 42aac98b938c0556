/** Tests of the dialect for Hibernate. */
@NullMarked
package io.lightraft.jdbc.hibernate;

import org.jspecify.annotations.NullMarked;
