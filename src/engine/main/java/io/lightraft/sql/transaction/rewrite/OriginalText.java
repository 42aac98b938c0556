package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets operators find a rewritten statement in backups by what its client has sent. */
public final class OriginalText {

    private static final int MAX_CHARS = 2_000;

    private OriginalText() {}

    /** Puts the original's text into a comment, and keeps the values of its search as named values that nothing uses. */
    public static Statement addTo(Statement rewritten, Statement original) {
        if (rewritten.sql().equals(original.sql())) {
            return rewritten;
        }
        Map<String, @Nullable Object> dropped = new LinkedHashMap<>();
        Set<@Nullable Object> kept = new HashSet<>(rewritten.positional());
        for (int i = 0; i < original.positional().size(); i++) {
            Object value = original.positional().get(i);
            if (value != null && !kept.contains(value)) {
                dropped.put("?" + (i + 1), value);
            }
        }
        dropped.putAll(original.named());
        String text = original.sql();
        if (text.length() > MAX_CHARS) {
            text = text.substring(0, text.offsetByCodePoints(MAX_CHARS, -1));
        }
        return new Statement(
                "/* " + text.replace("*/", "* /") + " */ " + rewritten.sql(), rewritten.positional(), dropped);
    }
}
