package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.OtherProject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The driver is compiled against the newest Hibernate, Liquibase and Flyway. This runs it with those of Spring Boot 3.5,
 * and without the community dialects.
 */
@Tag("thorough")
class OlderFrameworksIT {

    private static final String MAIN = """
            import jakarta.persistence.*;
            import java.time.*;

            public class Main {
                @Entity(name = "Visit") static class Visit {
                    @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
                    LocalDateTime t = LocalDateTime.of(2026, 1, 31, 23, 0);
                    @ManyToOne Visit earlier;
                    java.util.UUID token = new java.util.UUID(1, 2);
                    java.math.BigDecimal fee = new java.math.BigDecimal("0.695");
                }

                @Entity(name = "Note") static class Note {
                    @Id @GeneratedValue Long id;
                }

                public static class OwnDialect extends io.lightraft.jdbc.hibernate.LightraftDialect {
                    public OwnDialect(org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo info) { super(info); }

                    @Override public int getDefaultStatementBatchSize() { return 50; }
                }

                public static void main(String[] url) throws Exception {
                    Thread.currentThread().setContextClassLoader(Main.class.getClassLoader());
                    org.flywaydb.core.Flyway.configure().dataSource(url[0], null, null).load().migrate();
                    try (var db = new org.hibernate.cfg.Configuration().addAnnotatedClass(Visit.class)
                            .setProperty("hibernate.connection.url", url[0])
                            .setProperty("hibernate.hbm2ddl.auto", "update").buildSessionFactory()) {
                        db.inTransaction(s -> s.persist(new Visit()));
                        try (var changes = new liquibase.Liquibase("log.yaml",
                                new liquibase.resource.DirectoryResourceAccessor(java.nio.file.Path.of("")),
                                new liquibase.database.jvm.JdbcConnection(java.sql.DriverManager.getConnection(url[0])))) {
                            changes.update("");
                        }
                        db.inTransaction(s -> s.find(Visit.class, 1L, LockModeType.PESSIMISTIC_WRITE));
                        db.inTransaction(s -> System.out.println(s.createQuery(
                                "select t + 1 month from Visit where hour(t) = 23 and t < current_timestamp + 100 year"
                                        + " and cast(token as String) like '%0002'", Object.class).getSingleResult()));
                    }
                    for (String options : new String[] {"", "?compatibility=postgresql-15"}) {
                        try (var db = new org.hibernate.cfg.Configuration().addAnnotatedClass(Note.class)
                                .setProperty("hibernate.connection.url", url[0] + options)
                                .setProperty("hibernate.hbm2ddl.auto", "update").buildSessionFactory()) {
                            db.inTransaction(s -> {
                                if (!options.isEmpty()) {
                                    s.createNativeMutationQuery("create table scratch(n int)").executeUpdate();
                                }
                                s.persist(new Note());
                                s.persist(new Note());
                            });
                        }
                    }
                    try (var db = new org.hibernate.cfg.Configuration().addAnnotatedClass(Visit.class)
                            .setProperty("hibernate.connection.url", url[0] + "?isolation=read-committed&types=declared")
                            .setProperty("hibernate.dialect", OwnDialect.class.getName())
                            .buildSessionFactory()) {
                        Visit second = new Visit();
                        second.t = null;
                        db.inTransaction(s -> s.persist(second));
                        db.inTransaction(holder -> {
                            holder.find(Visit.class, 1L, LockModeType.PESSIMISTIC_READ);
                            db.inTransaction(s -> {
                                Visit free = s.createQuery("from Visit", Visit.class).setLockMode(LockModeType.PESSIMISTIC_WRITE)
                                        .setHint("jakarta.persistence.lock.timeout", -2).getSingleResult();
                                System.out.println("fee " + s.createQuery("select sum(fee * 3) from Visit where id = ?1", Object.class)
                                        .setParameter(1, free.id).getSingleResult());
                            });
                        });
                    }
                }
            }
            """;

    @Test
    void theAdaptersAreFoundAndWork(@TempDir Path project) throws Exception {
        OtherProject other = new OtherProject(project);
        String dependencies = Stream.of(
                        "org.hibernate.orm:hibernate-core:6.6.33.Final",
                        "jakarta.persistence:jakarta.persistence-api:3.1.0",
                        "org.liquibase:liquibase-core:4.31.1",
                        "org.flywaydb:flyway-core:11.7.2")
                .map(artifact ->
                        "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                                .formatted((Object[]) artifact.split(":")))
                .collect(Collectors.joining());
        String classPath = other.classPath(List.of("lightraft-jdbc"), dependencies);
        Files.writeString(project.resolve("Main.java"), MAIN);
        Files.writeString(project.resolve("log.yaml"), """
                databaseChangeLog: [{changeSet: {id: a, author: a, changes: [
                  {addDefaultValue: {tableName: Visit, columnName: earlier_id, defaultValueNumeric: 1}},
                  {addUniqueConstraint: {tableName: Visit, columnNames: t}}]}}]
                """);
        try (OneNode node = new OneNode(project)) {
            String output = other.java(
                    "-Duser.timezone=Asia/Tokyo",
                    "-Dliquibase.analytics.enabled=false",
                    "-cp",
                    classPath,
                    "Main.java",
                    node.url);

            assertThat(output).contains("2026-02-28T23:00").endsWith("fee 2.10");
        }
    }
}
