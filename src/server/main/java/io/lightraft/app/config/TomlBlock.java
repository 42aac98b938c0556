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

/** A block of {@code lightraft.toml}, which can be read into a record: each component is a key. */
final class TomlBlock {

    private final String file;
    private final Map<String, Integer> lines;
    private final String name;
    private final Map<String, ?> values;

    /**
     * @param file the file's name, for messages
     * @param lines the line number of each block and key in the file
     * @param name the block's name, such as {@code limits} or {@code nodes[1]}; empty for the whole file
     */
    TomlBlock(String file, Map<String, Integer> lines, String name, Map<String, ?> values) {
        this.file = file;
        this.lines = lines;
        this.name = name;
        this.values = values;
    }

    String file() {
        return file;
    }

    String name() {
        return name;
    }

    /** Returns a key's value as the parser gave it, or null if the key is left out. */
    @Nullable
    Object get(String key) {
        return values.get(key);
    }

    /** Returns the section {@code [key]}. One that is left out is empty. */
    TomlBlock section(String key) {
        if (!has(key)) {
            return new TomlBlock(file, lines, key, Map.of());
        }
        TomlBlock section = child(key, get(key));
        if (section == null) {
            throw wrong(key, "must be a section: [" + key + "]");
        }
        return section;
    }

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
     * @param defaults the values for keys that are left out
     * @param required the keys that must not be left out; their defaults are ignored
     */
    <T extends Record> T read(T defaults, String... required) {
        List<RecordComponent> keys = List.of(defaults.getClass().getRecordComponents());
        refuseUnknown(keys.stream().map(RecordComponent::getName).toList());
        Object[] found = keys.stream()
                .map(key -> value(key, defaults, List.of(required)))
                .toArray();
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

    private @Nullable Object value(RecordComponent component, Record defaults, List<String> required) {
        String key = component.getName();
        Object value = values.get(key);
        if (value != null) {
            return convert(component, value);
        }
        if (required.contains(key)) {
            throw wrong(key, "is missing");
        }
        ReflectionUtils.makeAccessible(component.getAccessor());
        return ReflectionUtils.invokeMethod(component.getAccessor(), defaults);
    }

    private Object convert(RecordComponent component, Object value) {
        String key = component.getName();
        Class<?> type = component.getType();
        if (type == int.class) {
            return number(key, value, component.getAnnotation(Range.class));
        }
        if (type == boolean.class) {
            return flag(key, value);
        }
        return type == List.class ? texts(key, value) : text(key, value);
    }

    private boolean flag(String key, Object value) {
        if (!(value instanceof Boolean flag)) {
            throw wrong(key, "must be true or false, but is " + shown(value));
        }
        return flag;
    }

    private List<?> texts(String key, Object value) {
        if (!(value instanceof List<?> list) || !list.stream().allMatch(String.class::isInstance)) {
            throw wrong(key, "must be a list of quoted strings, but is " + shown(value));
        }
        return List.copyOf(list);
    }

    private String text(String key, Object value) {
        // An unquoted date, as in name = 2026-01-31, counts as text, so that existing files stay valid.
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
