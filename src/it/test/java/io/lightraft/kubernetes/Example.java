package io.lightraft.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/** Reads the distribution's {@code kubernetes/lightraft.yaml}, or other output of its chart. */
final class Example {

    static final String PASSWORD = "secret-of-admin";

    static final Path DIST = Path.of("src/cli/main/dist");

    final List<Map<String, Object>> objects;

    Example() throws IOException {
        this(Files.readString(DIST.resolve("kubernetes/lightraft.yaml")));
    }

    Example(String yaml) {
        objects = StreamSupport.stream(new Yaml().loadAll(yaml).spliterator(), false)
                .filter(Objects::nonNull)
                .map(Example::map)
                .toList();
    }

    /** Creates the container's directories for one pod: its configuration and secrets, and its volume. */
    Path prepare(Path config, Path data) throws IOException {
        Files.createDirectories(config);
        Files.createDirectories(data);
        Files.writeString(config.resolve("cluster.secret"), "0123456789abcdef0123456789abcdef");
        Files.writeString(config.resolve("admin.password"), PASSWORD);
        String toml =
                String.valueOf(map(find("ConfigMap", "lightraft").get("data")).get("lightraft.toml"));
        return Files.writeString(
                config.resolve("lightraft.toml"),
                toml.replace("/etc/lightraft/", config + "/").replace("\"/data/", "\"" + data + "/"));
    }

    Object statefulSet(String key) {
        return map(find("StatefulSet", "lightraft").get("spec")).get(key);
    }

    /** Returns the value at a path in the container's spec, such as {@code livenessProbe.httpGet.path}. */
    Object container(String path) {
        Map<String, Object> pod = map(map(statefulSet("template")).get("spec"));
        Object value = ((List<?>) pod.get("containers")).get(0);
        for (String key : path.split("\\.")) {
            value = map(value).get(key);
        }
        return value;
    }

    Map<String, Object> find(String kind, String name) {
        return objects.stream()
                .filter(object -> object.get("kind").equals(kind)
                        && map(object.get("metadata")).get("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }
}
