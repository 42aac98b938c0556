/** The JSON of Hrana's requests, as records that Jackson reads. */
@NullMarked
package io.lightraft.server.hrana.request;

import org.jspecify.annotations.NullMarked;
