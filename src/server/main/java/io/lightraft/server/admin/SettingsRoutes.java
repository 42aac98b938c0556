package io.lightraft.server.admin;

import io.lightraft.node.api.LeaseMode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.springframework.http.HttpMethod;
import tools.jackson.databind.JsonNode;

/**
 * {@code /admin/settings}: the settings that all nodes share, as {@code {"statementBytes":33554432, …}}. GET returns
 * this node's view of them. POST changes the settings in the body, and returns all of them once the change is in force
 * here. Changes go through the log, so any node accepts them.
 */
record SettingsRoutes(Supplier<Map<String, Long>> settings, BiConsumer<Map<String, Long>, Duration> change) {

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "settings", false, request -> shown()),
                new AdminRoute(HttpMethod.POST, "settings", false, this::change));
    }

    private Object change(AdminRequest request) throws IOException {
        change.accept(changes(request.json()), request.timeout());
        return shown();
    }

    private Map<String, Object> shown() {
        Map<String, Object> shown = new LinkedHashMap<>();
        settings.get()
                .forEach((name, value) -> shown.put(
                        name,
                        name.equals(LeaseMode.SETTING) ? LeaseMode.of(value).label() : value));
        return shown;
    }

    static Map<String, Long> changes(JsonNode json) {
        Map<String, Long> changes = new LinkedHashMap<>();
        for (String name : json.propertyNames()) {
            JsonNode value = json.get(name);
            if (name.equals(LeaseMode.SETTING)) {
                changes.put(
                        name,
                        LeaseMode.ofLabel(value.isString() ? value.asString() : value.toString())
                                .number());
            } else if (value.isBoolean()) {
                changes.put(name, value.asBoolean() ? 1L : 0L);
            } else if (value.isIntegralNumber() && value.canConvertToLong()) {
                changes.put(name, value.asLong());
            } else {
                throw Problem.badRequest(name + " must be a whole number, but is " + value + ".");
            }
        }
        if (changes.isEmpty()) {
            throw Problem.badRequest("the body names no setting. Send the settings to change, such as"
                    + " {\"statementBytes\":1000000}.");
        }
        return changes;
    }
}
