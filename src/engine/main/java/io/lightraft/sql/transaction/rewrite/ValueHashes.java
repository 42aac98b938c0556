package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hashes of unique keys. They never leave the leader's memory. */
public final class ValueHashes {

    private ValueHashes() {}

    private static long of(List<@Nullable Object> values) {
        long hash = values.size();
        for (Object value : values) {
            long type = value == null ? 0 : value.getClass().hashCode();
            hash = RunningHash.foldValues(hash, type, value);
        }
        return hash;
    }

    /** Is the same for all keys that an index takes for equal. */
    public static long ofKey(UniqueIndex index, List<@Nullable Object> values) {
        List<@Nullable Object> normal = new ArrayList<>(values);
        for (int i = 0; i < normal.size(); i++) {
            if (values.get(i) instanceof Double real && real == (double) real.longValue()) {
                normal.set(i, real.longValue());
            } else if (values.get(i) instanceof RowCodec.Text text) {
                normal.set(
                        i,
                        collated(
                                new String(text.bytes(), StandardCharsets.UTF_8),
                                index.terms().get(i).collation()));
            } else if (values.get(i) instanceof String text) {
                normal.set(i, collated(text, index.terms().get(i).collation()));
            }
        }
        return of(normal);
    }

    private static String collated(String text, String collation) {
        return switch (AsciiCase.lower(collation)) {
            case "binary" -> text;
            case "nocase" -> AsciiCase.lower(text);
            case "rtrim" -> text.stripTrailing();
            default ->
                text.codePoints()
                        .map(letter -> Character.toLowerCase(Character.toUpperCase(letter)))
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
        };
    }
}
