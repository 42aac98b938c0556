package io.lightraft.app.config;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;

/**
 * A block of {@code lightraft.toml}, which can be read into a record: each component is a key.
 *
 * @param file the file's name, for messages
 * @param lines the line number of each block and key in the file
 * @param name the block's name, such as {@code limits} or {@code nodes[1]}
 */
record TomlBlock(String file, Map<String, Integer> lines, String name, JsonNode values) {

    /**
     * Reads and validates the block as a record of the same type as the defaults.
     *
     * @param defaults the values for keys that are left out; a default of "" or 0 marks a key as required
     */
    <T extends Record> T read(T defaults) {
        List<RecordComponent> keys = List.of(defaults.getClass().getRecordComponents());
        refuseUnknown(keys.stream().map(RecordComponent::getName).toList());
        Object[] found = keys.stream().map(key -> value(key, defaults)).toArray();
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) defaults.getClass();
        return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type), found);
    }

    void refuseUnknown(Collection<String> known) {
        for (String key : values.propertyNames()) {
            if (!known.contains(key)) {
                throw wrong(key, "is an unknown key; valid keys are " + String.join(", ", known));
            }
        }
    }

    StartupException wrong(String key, String what) {
        String place = name.isEmpty() ? key : name + "." + key;
        // A missing key is reported with the line number of its block.
        Integer line = lines.getOrDefault(place, lines.get(place.replaceFirst("\\.\\w+$", "")));
        return new StartupException(file + (line == null ? "" : ":" + line) + ": " + place + " " + what);
    }

    private @Nullable Object value(RecordComponent component, Record defaults) {
        String key = component.getName();
        JsonNode value = values.get(key);
        if (value == null) {
            ReflectionUtils.makeAccessible(component.getAccessor());
            Object usual = ReflectionUtils.invokeMethod(component.getAccessor(), defaults);
            if ("".equals(usual) || Integer.valueOf(0).equals(usual)) {
                throw wrong(key, "is missing");
            }
            return usual;
        }
        if (component.getType() == int.class) {
            return number(key, value, component.getAnnotation(Range.class));
        }
        if (component.getType() == boolean.class) {
            if (!value.isBoolean()) {
                throw wrong(key, "must be true or false, but is " + value);
            }
            return value.asBoolean();
        }
        if (component.getType() == List.class) {
            if (!value.isArray() || !value.valueStream().allMatch(JsonNode::isString)) {
                throw wrong(key, "must be a list of quoted strings, but is " + value);
            }
            return value.valueStream().map(JsonNode::asString).toList();
        }
        if (!value.isString() || value.asString().isBlank()) {
            throw wrong(key, "must be a quoted string, but is " + value);
        }
        return value.asString();
    }

    private int number(String key, JsonNode value, Range range) {
        if (!value.isIntegralNumber()) {
            throw wrong(key, "must be a whole number, but is " + value);
        }
        if (!value.canConvertToInt() || value.asInt() < range.min() || value.asInt() > range.max()) {
            throw wrong(key, "must be between " + range.min() + " and " + range.max() + ", but is " + value);
        }
        return value.asInt();
    }
}
