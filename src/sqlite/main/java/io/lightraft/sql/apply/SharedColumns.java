package io.lightraft.sql.apply;

import io.lightraft.sql.command.Column;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/** Lets results share equal columns, which may take far more memory than their rows. For one thread at a time. */
final class SharedColumns {

    private final Map<List<Column>, WeakReference<List<Column>>> lists = new WeakHashMap<>();
    private final Map<Column, WeakReference<Column>> columns = new WeakHashMap<>();

    List<Column> of(List<Column> list) {
        return intern(
                lists,
                list,
                () -> list.stream()
                        .map(column -> intern(columns, column, () -> column))
                        .toList());
    }

    private static <T> T intern(Map<T, WeakReference<T>> known, T value, Supplier<T> first) {
        WeakReference<T> reference = known.get(value);
        T shared = reference == null ? null : reference.get();
        if (shared == null) {
            shared = first.get();
            known.put(shared, new WeakReference<>(shared));
        }
        return shared;
    }
}
