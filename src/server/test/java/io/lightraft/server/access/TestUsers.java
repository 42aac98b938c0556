package io.lightraft.server.access;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Users whose registry is not replicated. */
public final class TestUsers {

    /** A check takes 2 ms instead of 100. */
    private static final int LOWEST_BCRYPT_COST = 4;

    private TestUsers() {}

    public static Users of(@Nullable String firstPassword) {
        return of(firstPassword, LOWEST_BCRYPT_COST);
    }

    static Users of(@Nullable String firstPassword, int bcryptCost) {
        AtomicReference<Map<String, String>> registry = new AtomicReference<>(Map.of());
        return new Users(
                registry::get,
                () -> false,
                (name, value, timeout) -> {
                    Map<String, String> next = new TreeMap<>(registry.get());
                    next.remove(name);
                    if (value != null) {
                        next.put(name, value);
                    }
                    registry.set(next);
                },
                firstPassword,
                bcryptCost);
    }
}
