package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.OtherProject;
import io.lightraft.OtherSqlite;
import io.lightraft.cluster.Ports;
import io.lightraft.cluster.fixture.NodeLogs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Builds a user's application that depends on the starter and sets no properties. */
@Tag("thorough")
class StarterIT {

    private static final String SHOP = """
            package shop;

            import org.springframework.boot.CommandLineRunner;
            import org.springframework.boot.SpringApplication;
            import org.springframework.boot.autoconfigure.AutoConfiguration;
            import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
            import org.springframework.context.ApplicationContext;
            import org.springframework.context.annotation.Bean;
            import org.springframework.context.annotation.Configuration;
            import org.springframework.jdbc.core.simple.JdbcClient;

            @Configuration(proxyBeanMethods = false)
            @EnableAutoConfiguration
            public class Shop {

                public static void main(String[] args) {
                    SpringApplication.run(Shop.class, args);
                }

                @Bean
                CommandLineRunner stock(JdbcClient db) {
                    return args -> {
                        db.sql("CREATE TABLE IF NOT EXISTS stock(n INTEGER)").update();
                        db.sql("INSERT INTO stock SELECT coalesce(max(n), 0) + 1 FROM stock").update();
                        System.out.println("stock " + db.sql("SELECT max(n) FROM stock").query(Long.class).single());
                    };
                }

                @AutoConfiguration
                public static class Counted {
                    public Counted(ApplicationContext context) {
                        System.out.println("configured " + context.getId());
                    }
                }
            }
            """;

    @TempDir
    Path project;

    /** The application has no web server, so it exits by itself. The node must not keep the process alive. */
    @Test
    void theDependencyAloneIsADatabaseThatKeepsItsDataAndLetsTheProcessEnd() throws Exception {
        OtherProject shop = new OtherProject(project);
        String libraries = shop.classPath(List.of("lightraft-jdbc", "lightraft-spring-boot-starter"), "");
        Path source = Files.writeString(project.resolve("Shop.java"), SHOP);
        Path classes = project.resolve("classes");
        Path imports = classes.resolve("META-INF/spring");
        Files.createDirectories(imports);
        Files.writeString(
                imports.resolve("org.springframework.boot.autoconfigure.AutoConfiguration.imports"),
                "shop.Shop$Counted");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-d", classes.toString(), "-cp", libraries, source.toString()))
                .isZero();
        String classPath = classes + File.pathSeparator + libraries;

        for (int run = 1; run <= 2; run++) {
            String output = shop.java("-cp", classPath, "shop.Shop");
            assertThat(output).contains("stock " + run).containsOnlyOnce("configured ");
        }
        String withPort = "--lightraft.http-port=" + Ports.free(1).get(0); // served without Spring MVC
        assertThat(NodeLogs.withoutSlowness(shop.java("-cp", classPath, "shop.Shop", withPort)))
                .contains("stock 3")
                .doesNotContain("Exception", "Error", "WARN");
        assertThat(project.resolve("data")).isDirectoryContaining("glob:**.sqlite");
    }

    @ParameterizedTest
    @EnumSource
    void anApplicationWithAnOlderSqliteDoesNotStartAndIsToldWhatToRemove(OtherSqlite own) throws Exception {
        String dependency = "<dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>"
                + own.version + "</version></dependency>";

        assertThatThrownBy(() -> MigratingShop.runIn(project, dependency))
                .hasMessageContainingAll("SQLite " + own.version, "Remove the dependency on org.xerial:sqlite-jdbc")
                .hasMessageNotContaining("books: 2");
    }
}
