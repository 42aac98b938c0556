package io.lightraft.app.config;

import com.electronwill.nightconfig.core.UnmodifiableConfig;
import java.lang.reflect.RecordComponent;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * A block of {@code lightraft.toml}, which can be read into a record: each component is a key.
 *
 * @param file the file's name, for messages
 * @param lines the line number of each block and key in the file
 * @param name the block's name, such as {@code limits} or {@code nodes[1]}
 */
record TomlBlock(String file, Map<String, Integer> lines, String name, Map<String, ?> values) {

    /** Returns a block within this one, or null if the value is something else. */
    @Nullable
    TomlBlock child(String childName, @Nullable Object value) {
        if (!(value instanceof UnmodifiableConfig block)) {
            return null;
        }
        return new TomlBlock(file, lines, childName, keysOf(block));
    }

    static Map<String, Object> keysOf(UnmodifiableConfig block) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (UnmodifiableConfig.Entry entry : block.entrySet()) {
            values.put(entry.getKey(), entry.getRawValue());
        }
        return values;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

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
        for (String key : values.keySet()) {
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
        Object value = values.get(key);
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
            if (!(value instanceof Boolean)) {
                throw wrong(key, "must be true or false, but is " + shown(value));
            }
            return value;
        }
        if (component.getType() == List.class) {
            if (!(value instanceof List<?> list) || !list.stream().allMatch(String.class::isInstance)) {
                throw wrong(key, "must be a list of quoted strings, but is " + shown(value));
            }
            return List.copyOf(list);
        }
        boolean isText = value instanceof String || value instanceof Temporal;
        if (!isText || value.toString().isBlank()) {
            throw wrong(key, "must be a quoted string, but is " + shown(value));
        }
        return value.toString();
    }

    private int number(String key, Object value, Range range) {
        if (!(value instanceof Integer || value instanceof Long)) {
            throw wrong(key, "must be a whole number, but is " + shown(value));
        }
        long number = ((Number) value).longValue();
        if (number < range.min() || number > range.max()) {
            throw wrong(key, "must be between " + range.min() + " and " + range.max() + ", but is " + number);
        }
        return (int) number;
    }

    /** Formats a wrong value. Only this loads Jackson, which would take a quarter of a command's start. */
    private static String shown(Object value) {
        return JsonMapper.shared().writeValueAsString(plain(value));
    }

    private static Object plain(Object value) {
        if (value instanceof UnmodifiableConfig block) {
            Map<String, Object> values = keysOf(block);
            values.replaceAll((key, inner) -> plain(inner));
            return values;
        }
        return value instanceof List<?> list
                ? list.stream().map(TomlBlock::plain).toList()
                : value;
    }
}
