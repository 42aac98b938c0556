package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.OtherProject;
import io.lightraft.jdbc.OneNode;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application whose libraries take the database for PostgreSQL. It is in {@code resources/postgres/libraries}. */
@Tag("thorough")
class LibrariesIT {
    private static final Path APPLICATION =
            Path.of("src/it/test/resources/postgres/libraries").toAbsolutePath();

    /** Spring Boot chooses the versions that are missing. */
    private static final List<String> LIBRARIES = List.of(
            "org.springframework.boot:spring-boot-starter-batch-jdbc:",
            "org.springframework.boot:spring-boot-starter-data-jdbc:",
            "org.springframework.boot:spring-boot-starter-flyway:",
            "org.springframework.boot:spring-boot-starter-jackson:",
            "org.springframework.boot:spring-boot-starter-quartz:",
            "org.flywaydb:flyway-database-postgresql:",
            "org.awaitility:awaitility:",
            "org.hibernate.orm:hibernate-envers:",
            "org.postgresql:postgresql:",
            "org.springframework.modulith:spring-modulith-starter-jdbc:2.1.1",
            "com.github.kagkarlsson:db-scheduler:16.12.0",
            "net.javacrumbs.shedlock:shedlock-provider-jdbc-template:7.12.0",
            "org.flowable:flowable-engine:8.0.0");

    @Test
    void eachRunsAJobWithOnlyTheUrlChanged(@TempDir Path project) throws Exception {
        OtherProject other = new OtherProject(project);
        String dependencies = LIBRARIES.stream()
                .map(artifact ->
                        "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                                .formatted((Object[]) artifact.split(":", -1))
                                .replace("<version></version>", ""))
                .collect(Collectors.joining());
        Path classes = project.resolve("classes");
        String classPath = String.join(
                File.pathSeparator,
                classes.toString(),
                APPLICATION.toString(),
                other.classPath(List.of("lightraft-jdbc"), dependencies));
        String source = APPLICATION.resolve("Jobs.java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-parameters",
                                "-cp",
                                classPath,
                                "-d",
                                classes.toString(),
                                source))
                .isZero();

        try (OneNode node = new OneNode(project)) {
            String output = other.java(
                    "-Duser.timezone=Asia/Tokyo",
                    "-cp",
                    classPath,
                    "shop.Jobs",
                    "--spring.datasource.url=" + node.url + "?compatibility=postgresql-15");

            assertThat(output)
                    .endsWith("[Batch, Modulith, db-scheduler, ShedLock, Quartz, Flowable, Spring Data, Envers]");
        }
    }
}
