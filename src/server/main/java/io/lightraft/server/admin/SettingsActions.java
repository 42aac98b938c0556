package io.lightraft.server.admin;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.sql.connection.ClusterLimits;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The actions for the settings that all nodes share, which are written as {@code {"statementBytes":33554432, …}}. */
final class SettingsActions {

    private static final Set<String> SWITCHES = Set.of("foreignKeys", ClusterLimits.AUTO_ANALYZE);

    private SettingsActions() {}

    /** Returns this node's view of the settings. */
    static Map<String, Object> show(AdminNode node, AdminRequest request) {
        Map<String, Object> shown = new LinkedHashMap<>();
        node.database()
                .commands()
                .settings()
                .forEach((name, value) -> shown.put(
                        name,
                        name.equals(LeaseMode.SETTING) ? LeaseMode.of(value).label() : value));
        return shown;
    }

    /** Changes the settings in the body, and returns all of them once the change is in force here. */
    static Object change(AdminNode node, AdminRequest request) {
        node.database().commands().changeSettings(changes(request.json()), request.timeout());
        return show(node, request);
    }

    static Object showLeases(AdminNode node, AdminRequest request) {
        return Map.of(LeaseMode.SETTING, show(node, request).getOrDefault(LeaseMode.SETTING, LeaseMode.NONE.label()));
    }

    static Object changeLeases(AdminNode node, AdminRequest request) {
        change(node, request);
        return showLeases(node, request);
    }

    /** Like {@link #change}, but returns only the settings in the body, as they are written there. */
    static Object changeAndRepeat(AdminNode node, AdminRequest request) {
        change(node, request);
        return request.json();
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
            } else if (value.isBoolean() && SWITCHES.contains(name)) {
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
