package io.lightraft.jdbc.spring;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.data.convert.ReadingConverter;

/** Lets Spring Data JDBC read JSON into a String, whether or not the driver returns it as a {@code PGobject}. */
@ReadingConverter
record PgObjectText(Class<?> pgObject) implements GenericConverter {

    @Override
    public Set<ConvertiblePair> getConvertibleTypes() {
        return Set.of(new ConvertiblePair(pgObject, String.class));
    }

    @Override
    public @Nullable Object convert(@Nullable Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
        return Objects.toString(source, null);
    }
}
