package io.lightraft.embedded;

import io.lightraft.OtherProject;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application that migrates a table with NULLs, and then prints its SQLite and its health. */
@EnableAutoConfiguration
final class MigratingShop {

    private static final String ACTUATOR = "<dependency><groupId>org.springframework.boot</groupId>"
            + "<artifactId>spring-boot-starter-actuator</artifactId></dependency>";

    private static final String MIGRATIONS = """
            CREATE TYPE cover AS ENUM('soft')
            CREATE TABLE book(id bigserial PRIMARY KEY, title varchar(9), subtitle varchar(9), price numeric(5, 2), cover cover)
            INSERT INTO book(title) VALUES('Emma')
            ALTER TABLE book ALTER COLUMN subtitle TYPE varchar(200)
            ALTER TABLE book ALTER COLUMN price TYPE numeric(12, 2)
            ALTER TABLE book ADD CHECK (price > 0)
            ALTER TYPE cover ADD VALUE 'hard'
            ALTER TABLE book ALTER COLUMN title SET NOT NULL
            ALTER TABLE book ALTER COLUMN title DROP NOT NULL
            INSERT INTO book(subtitle, price, cover) VALUES('A Novel without a Hero', 123456, 'hard')""";

    MigratingShop() {}

    /**
     * Runs it with the published starter, in a project that has Spring Boot's parent, and returns its output.
     *
     * @param dependencies those before the starter, as XML for the pom
     */
    static String runIn(Path folder, String dependencies) throws Exception {
        OtherProject project = new OtherProject(folder);
        String libraries = project.classPath(List.of("lightraft-spring-boot-starter"), ACTUATOR + dependencies);
        Path classes = Path.of(MigratingShop.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return project.java(
                "-cp",
                classes + File.pathSeparator + libraries,
                MigratingShop.class.getName(),
                "--lightraft.jdbc.compatibility=postgresql-15");
    }

    public static void main(String[] args) {
        ApplicationContext context = SpringApplication.run(MigratingShop.class, args);
        JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
        MIGRATIONS.lines().forEach(jdbc::execute);
        System.out.println("books: " + jdbc.queryForObject("SELECT count(*) FROM book", Long.class));
        System.out.println("SQLite: " + jdbc.queryForObject("SELECT sqlite_version()", String.class));
        System.out.println("health: "
                + context.getBean("divergenceHealthIndicator", HealthIndicator.class)
                        .health());
    }
}
