/** Reads and validates {@code lightraft.toml}. Start with {@link io.lightraft.config.ConfigFile}. */
@NullMarked
package io.lightraft.config;

import org.jspecify.annotations.NullMarked;
