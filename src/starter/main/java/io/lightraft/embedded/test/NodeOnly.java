package io.lightraft.embedded.test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * Enables the auto-configurations of a {@link LightraftTest}. They are listed in a file, because they come from modules
 * that may not be on a test's class path.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration
class NodeOnly {}
