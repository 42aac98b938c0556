package io.lightraft.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.springframework.core.io.ClassPathResource;

/** A file of an npm package, which is in the class path as a jar of {@code org.webjars.npm}, or as a copy from one. */
record WebJar(String name, String file) {

    /** Where the starter has its copies. It can't depend on the jars, as Spring Boot would serve them to anybody. */
    private static final String COPIES = "lightraft/webjars/";

    /** Finds the file in the class path. The path has the package's version in it, which only the jar knows. */
    String resource() throws IOException {
        String pom = "META-INF/maven/org.webjars.npm/" + name + "/pom.properties";
        String root = new ClassPathResource(COPIES + pom).exists() ? COPIES : "";
        Properties properties = new Properties();
        try (InputStream about = new ClassPathResource(root + pom).getInputStream()) {
            properties.load(about);
        }
        return root + "META-INF/resources/webjars/" + name + "/" + properties.getProperty("version") + "/" + file;
    }
}
