package io.lightraft.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.springframework.core.io.ClassPathResource;

/** A file of an npm package, which is in the class path as a jar of {@code org.webjars.npm}. */
record WebJar(String name, String file) {

    /** Finds the file in the class path. The path has the package's version in it, which only the jar knows. */
    String resource() throws IOException {
        Properties properties = new Properties();
        try (InputStream about =
                new ClassPathResource("META-INF/maven/org.webjars.npm/" + name + "/pom.properties").getInputStream()) {
            properties.load(about);
        }
        return "META-INF/resources/webjars/" + name + "/" + properties.getProperty("version") + "/" + file;
    }
}
