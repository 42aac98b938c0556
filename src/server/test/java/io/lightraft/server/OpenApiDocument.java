package io.lightraft.server;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.assertj.core.groups.Tuple;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The parts of openapi.yaml that can be checked against the running endpoints. */
public final class OpenApiDocument {

    private static final JsonMapper JSON = new JsonMapper();

    private final JsonNode root;

    public OpenApiDocument(String yaml) {
        root = JSON.valueToTree(new Yaml().<Object>load(yaml));
    }

    /** Returns the operations whose path starts with the prefix, in document order. */
    public List<Operation> operations(String prefix) {
        List<Operation> operations = new ArrayList<>();
        root.get("paths").forEachEntry((path, item) -> {
            if (path.startsWith(prefix)) {
                item.forEachEntry((method, definition) ->
                        operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, definition)));
            }
        });
        return operations;
    }

    private JsonNode resolve(JsonNode node) {
        JsonNode reference = node.path("$ref");
        return reference.isMissingNode() ? node : root.at(reference.asString().substring(1));
    }

    /** A method at a path, with an example of how it is called. */
    public final class Operation {

        public final String method;
        public final String path;
        private final JsonNode definition;

        private Operation(String method, String path, JsonNode definition) {
            this.method = method;
            this.path = path;
            this.definition = definition;
        }

        /** Returns the role that a caller needs. */
        public String role() {
            return definition.path("x-role").asString("admin");
        }

        /** The path and parameters of the example. */
        public String target() {
            String target = path;
            String separator = "?";
            for (JsonNode reference : definition.path("parameters")) {
                JsonNode parameter = resolve(reference);
                String name = parameter.get("name").asString();
                String example = URLEncoder.encode(parameter.path("example").asString(""), StandardCharsets.UTF_8);
                if (parameter.get("in").asString().equals("path")) {
                    target = target.replace("{" + name + "}", example);
                } else if (!example.isEmpty()) {
                    target += separator + name + "=" + example;
                    separator = "&";
                }
            }
            return target;
        }

        /** Asserts that the document lists exactly these query parameters, with their types and values. */
        public void assertTakes(Parameters parameters) {
            List<Tuple> documented = new ArrayList<>();
            for (JsonNode reference : definition.path("parameters")) {
                JsonNode parameter = resolve(reference);
                if (parameter.get("in").asString().equals("query")) {
                    documented.add(tuple(
                            parameter.get("name").asString(),
                            parameter.at("/schema/type").asString().toUpperCase(Locale.ROOT),
                            parameter
                                    .at("/schema/enum")
                                    .valueStream()
                                    .map(JsonNode::asString)
                                    .collect(toSet())));
                }
            }
            assertThat(parameters.declared())
                    .as("parameters of %s", this)
                    .extracting(Parameter::name, each -> each.type().name(), each -> Set.copyOf(each.choices()))
                    .containsExactlyInAnyOrderElementsOf(documented);
        }

        /** The body of the example; empty when there is none. */
        public String body() {
            JsonNode contents = resolve(definition.path("requestBody")).path("content");
            JsonNode example = contents.valueStream()
                    .map(content -> content.path("example"))
                    .filter(given -> !given.isMissingNode())
                    .findFirst()
                    .orElse(JSON.missingNode());
            return example.isString() ? example.asString() : example.isMissingNode() ? "" : example.toString();
        }

        /** Asserts that the document describes this status with this content type, and each field of the answer. */
        public void assertTells(int status, String contentType, String answer) {
            JsonNode responses = definition.get("responses");
            JsonNode response = resolve(
                    responses.path(String.valueOf(status)).isMissingNode()
                            ? responses.path("default")
                            : responses.path(String.valueOf(status)));
            String type = contentType.replaceFirst("\\s*;.*", "");
            assertThat(response.path("content").has(type))
                    .as("%s answers %d with %s: %s", this, status, contentType, answer)
                    .isTrue();
            if (type.endsWith("json")) {
                JsonNode schema = response.get("content").get(type).path("schema");
                (type.endsWith("ndjson") ? answer.lines().toList() : List.of(answer))
                        .forEach(json -> assertFields(JSON.readTree(json), schema));
            }
        }

        private void assertFields(JsonNode value, JsonNode reference) {
            JsonNode schema = resolve(reference);
            if (value.isObject() && schema.has("properties")) {
                assertThat(schema.get("properties").propertyNames())
                        .as("fields of %s", this)
                        .containsAll(value.propertyNames());
                value.forEachEntry((name, field) ->
                        assertFields(field, schema.get("properties").get(name)));
            } else if (value.isArray() && schema.has("items")) {
                value.forEach(item -> assertFields(item, schema.get("items")));
            }
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }
}
