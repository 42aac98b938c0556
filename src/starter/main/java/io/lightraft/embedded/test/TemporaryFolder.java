package io.lightraft.embedded.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.FileSystemUtils;

/**
 * Gives the node in each test context its own temporary folder, no other nodes, no port and no backup. Spring keeps contexts for
 * later tests, and two nodes can't share a folder. The test's own properties take precedence over these, and these over the
 * application's.
 */
final class TemporaryFolder implements ContextCustomizerFactory {

    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return new Customizer();
    }

    /** Applies the test settings. All instances are equal, so that tests can share a context. */
    private record Customizer() implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            Path folder = temporaryFolder();
            MapPropertySource settings = new MapPropertySource(
                    "lightraft-test",
                    Map.of(
                            "lightraft.directory",
                            folder.toString(),
                            "lightraft.nodes",
                            "",
                            "lightraft.node",
                            "",
                            "lightraft.http-port",
                            "",
                            "lightraft.nc-port",
                            "",
                            "lightraft.backup.to",
                            ""));
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            if (sources.contains(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
                sources.addBefore(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, settings);
            } else {
                sources.addFirst(settings);
            }
            if (context.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
                // Registered first, so it is destroyed last.
                beans.registerDisposableBean("lightraftTestFolder", () -> FileSystemUtils.deleteRecursively(folder));
            }
        }

        private static Path temporaryFolder() {
            try {
                return Files.createTempDirectory("lightraft-test-");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
