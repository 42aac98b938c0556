package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("thorough")
class DiskHealthTests {

    @ParameterizedTest
    @CsvSource({"threshold=1MB, data", "path=${folder}, ''"})
    void showsTheDiskOfTheDataUnlessTheApplicationNamesAnother(String property, String shown, @TempDir Path folder) {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(
                        BackupEndpointTests.Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.config.name=none",
                        "folder=" + folder,
                        "lightraft.directory=${folder}/data",
                        "management.health.diskspace." + property)
                .run()) {
            HealthIndicator disk = application.getBean("diskSpaceHealthIndicator", HealthIndicator.class);

            assertThat(disk.health().getDetails())
                    .containsEntry("path", folder.resolve(shown).toString());
        }
    }
}
