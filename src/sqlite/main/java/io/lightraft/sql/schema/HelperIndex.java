package io.lightraft.sql.schema;

import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An index that CREATE INDEX CONCURRENTLY keeps on the user's table for a while, under a reserved name. It is a {@link
 * Run}, or else an {@link UnfinishedIndex} that was abandoned, and is being emptied.
 *
 * @param owner the name of the index that it was made for
 * @param number tells the helpers of one owner apart
 */
public record HelperIndex(SchemaObject index, String owner, long number) {

    private static final String PREFIX = SqlText.HELPER_INDEX_PREFIX;
    private static final Pattern NAME = Pattern.compile(PREFIX + "(?<number>\\d{1,18})_(?<owner>.*)", Pattern.DOTALL);
    private static final Pattern LEVEL = Pattern.compile(" /\\* level (?<level>\\d{1,9}) \\*/");

    /**
     * The rows of a range of rowids, indexed by the {@link SortKey}. A run can't be a part of one larger index, with its
     * number as the first term, because SQLite allows the rowid only in an index's condition.
     *
     * @param level how many merges its rows have been through
     * @param key the expressions of the sort key
     */
    public record Run(SchemaObject index, int level, List<String> key, Coverage coverage) {

        public static String sql(String name, String table, int level, SortKey key, Coverage coverage) {
            return "CREATE INDEX " + Token.quoted(name) + " ON " + Token.quoted(table) + "("
                    + String.join(", ", key.expressions()) + ") WHERE /* level " + level + " */" + coverage.sql(key);
        }
    }

    public static String name(String owner, long number) {
        return PREFIX + number + "_" + owner;
    }

    /** Returns empty for anything but a helper. */
    public static Optional<HelperIndex> of(SchemaObject object) {
        Matcher name = NAME.matcher(object.name());
        return object.type() == SchemaObject.Type.INDEX && name.matches()
                ? Optional.of(new HelperIndex(object, name.group("owner"), Long.parseLong(name.group("number"))))
                : Optional.empty();
    }

    public Optional<Run> asRun() {
        SchemaText.Index parts = SchemaText.index(index.sql());
        String condition = parts.condition() == null ? "" : parts.condition();
        Matcher level = LEVEL.matcher(condition);
        if (!level.lookingAt()) {
            return Optional.empty();
        }
        return Coverage.parse(condition.substring(level.end()))
                .map(coverage -> new Run(index, Integer.parseInt(level.group("level")), parts.terms(), coverage));
    }
}
