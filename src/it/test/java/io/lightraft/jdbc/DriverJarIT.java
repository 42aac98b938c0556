package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.OtherProject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a user's project that depends on the driver and knows only its URL. */
@Tag("thorough")
class DriverJarIT {

    private static final String MAIN = """
            import java.sql.*;

            public class Main {
                public static void main(String[] url) throws SQLException {
                    try (Connection connection = DriverManager.getConnection(url[0]);
                            Statement statement = connection.createStatement();
                            ResultSet row = statement.executeQuery("SELECT 'hello from ' || sqlite_version()")) {
                        row.next();
                        System.out.println(row.getString(1));
                    }
                }
            }
            """;

    @TempDir
    Path project;

    @Test
    void aClassPathGrowsByOneJarAndTheUrlIsEnough() throws Exception {
        OtherProject other = new OtherProject(project);
        String classPath = other.classPath(List.of("lightraft-jdbc"), "");

        assertThat(classPath).doesNotContain(File.pathSeparator);
        Files.writeString(project.resolve("Main.java"), MAIN);
        try (OneNode node = new OneNode(project)) {
            assertThat(other.java("-cp", classPath, "Main.java", node.url)).startsWith("hello from 3.");
        }
    }
}
