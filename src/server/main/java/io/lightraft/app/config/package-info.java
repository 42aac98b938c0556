/** Reads and validates {@code lightraft.toml}. Start with {@link io.lightraft.app.config.ConfigFile}. */
@NullMarked
package io.lightraft.app.config;

import org.jspecify.annotations.NullMarked;
