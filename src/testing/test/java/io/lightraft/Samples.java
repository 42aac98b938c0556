package io.lightraft;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Sample values for tests that go through every record type of a sealed type. */
public final class Samples {

    /** The length of each byte array in a sample. */
    public static final int DATA_BYTES = 10_000;

    private Samples() {}

    /** Returns one value of each permitted subtype. All its numbers are 2, and its lists have one element. */
    public static <T> List<T> ofEachKind(Class<T> sealed) {
        return kinds(sealed).map(kind -> sealed.cast(of(kind))).toList();
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(Samples::kinds) : Stream.of(type);
    }

    private static Object of(Type type) {
        if (type instanceof ParameterizedType container) {
            Object element = of(container.getActualTypeArguments()[0]);
            return container.getRawType() == Optional.class ? Optional.of(element) : List.of(element);
        }
        Class<?> kind = (Class<?>) type;
        if (kind.isEnum()) {
            return kind.getEnumConstants()[0];
        } else if (kind.isSealed()) {
            return of(kind.getPermittedSubclasses()[0]);
        } else if (kind.isRecord()) {
            return ofRecord(kind);
        }
        return switch (kind.getSimpleName()) {
            case "long", "Long" -> Long.valueOf(2);
            case "boolean" -> false;
            case "byte[]" -> new byte[DATA_BYTES];
            case "String" -> "";
            case "UUID" -> new UUID(0, 2);
            default -> throw new IllegalArgumentException("there is no sample of " + kind);
        };
    }

    private static Object ofRecord(Class<?> kind) {
        List<RecordComponent> components = List.of(kind.getRecordComponents());
        try {
            return kind.getConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream()
                            .map(part -> of(part.getGenericType()))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("there is no sample of " + kind, e);
        }
    }
}
