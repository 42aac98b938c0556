package io.lightraft.sql.schema;

import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The schema of one connection, and what is derived from it. Each is read when it is first needed, and kept until
 * {@link #invalidate}. Confined to the connection's user.
 */
public final class CurrentSchema {

    public interface Loader<T> {
        T load() throws SQLException;
    }

    /** A value that is computed once for each generation of the schema. */
    public final class Fact<T> {

        private final Loader<T> loader;
        private @Nullable T value;
        private long loadedIn;

        private Fact(Loader<T> loader) {
            this.loader = loader;
        }

        public T get() throws SQLException {
            if (value == null || loadedIn != generation) {
                value = loader.load();
                loadedIn = generation;
            }
            return value;
        }
    }

    /** A value that depends on one object alone. It is kept while the schema changes around that object. */
    public final class ObjectFact<T> {

        private final Function<SchemaObject, T> derive;
        private Map<SchemaObject, T> values = new HashMap<>();
        private Map<SchemaObject, T> earlier = Map.of();
        private long loadedIn;

        private ObjectFact(Function<SchemaObject, T> derive) {
            this.derive = derive;
        }

        public T of(SchemaObject object) {
            if (loadedIn != generation) { // so the values of dropped objects don't pile up
                earlier = values;
                values = new HashMap<>();
                loadedIn = generation;
            }
            return values.computeIfAbsent(
                    object, key -> Objects.requireNonNullElseGet(earlier.get(key), () -> derive.apply(key)));
        }
    }

    private final Fact<SchemaCatalog> main;
    private final Fact<List<SchemaObject>> temporary;
    private long generation;

    public CurrentSchema(Connection connection) {
        main = new Fact<>(() -> SchemaCatalog.read(connection));
        temporary = new Fact<>(() -> SchemaReader.of(connection).temporaryObjects().stream()
                .filter(object -> !object.name().startsWith(SqlText.RESERVED_PREFIX))
                .toList());
    }

    public <T> Fact<T> fact(Loader<T> loader) {
        return new Fact<>(loader);
    }

    public <T> ObjectFact<T> objectFact(Function<SchemaObject, T> derive) {
        return new ObjectFact<>(derive);
    }

    public SchemaCatalog main() throws SQLException {
        return main.get();
    }

    /** Returns the user's temporary objects. Lightraft's own come and go within a generation. */
    public List<SchemaObject> temporary() throws SQLException {
        return temporary.get();
    }

    /** Returns the objects of the main database, followed by the {@link #temporary} ones. */
    public List<SchemaObject> all() throws SQLException {
        List<SchemaObject> all = new ArrayList<>(main().objects());
        all.addAll(temporary());
        return all;
    }

    /** Begins a new generation. Call it when the schema has changed, or a change was undone. */
    public void invalidate() {
        generation++;
    }
}
