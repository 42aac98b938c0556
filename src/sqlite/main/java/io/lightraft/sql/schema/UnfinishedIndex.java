package io.lightraft.sql.schema;

import io.lightraft.sql.text.SchemaText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An index that CREATE INDEX CONCURRENTLY is building. The state of the build is in its definition and in those of its
 * {@link HelperIndex helpers}, so whatever copies, renames or drops them does the same to the build.
 *
 * @param finished the definition that the index gets in the end
 * @param rows how many of the table's rows the build has read
 * @param percent the first half for reading the table, and the second for filling the index
 */
public record UnfinishedIndex(String finished, long rows, int percent, Coverage coverage) {

    private static final String WHERE = "WHERE";

    private static final Pattern PROGRESS = Pattern.compile(
            Pattern.quote(SchemaText.UNFINISHED) + "(?<rows>\\d{1,18}) rows, (?<percent>\\d{1,3})% \\*/");

    /** Returns the state of an index that has no rows yet. */
    public static UnfinishedIndex empty(String finished, String rowid, SortKey key) {
        String own = SchemaText.index(finished).condition();
        return new UnfinishedIndex(
                finished, 0, 0, new Coverage(0, rowid, Long.MIN_VALUE, Long.MAX_VALUE, own, key.start()));
    }

    /** Returns empty for anything but an unfinished index. A user may have written it, with another sort key. */
    public static Optional<UnfinishedIndex> of(@Nullable SchemaObject object) {
        if (object == null
                || object.type() != SchemaObject.Type.INDEX
                || !object.sql().contains(SchemaText.UNFINISHED)) {
            return Optional.empty();
        }
        String condition = SchemaText.index(object.sql()).condition();
        if (condition == null || !object.sql().endsWith(condition)) {
            return Optional.empty();
        }
        Matcher progress = PROGRESS.matcher(condition);
        if (!progress.lookingAt()) {
            return Optional.empty();
        }
        String start = withoutEnd(object.sql(), condition.length());
        return Coverage.parse(condition.substring(progress.end()))
                .filter(UnfinishedIndex::isLimitedOnlyByKey)
                .map(coverage -> new UnfinishedIndex(
                        finished(start, coverage.own()),
                        Long.parseLong(progress.group("rows")),
                        Integer.parseInt(progress.group("percent")),
                        coverage));
    }

    private static boolean isLimitedOnlyByKey(Coverage coverage) {
        return coverage.limit() != null
                && coverage.firstRowid() == Long.MIN_VALUE
                && coverage.lastRowid() == Long.MAX_VALUE;
    }

    /** @param start the definition up to and including WHERE */
    private static String finished(String start, @Nullable String own) {
        return own == null ? withoutEnd(start, WHERE.length()).stripTrailing() : start + own;
    }

    /** Returns the definition that stands for this state. */
    public String sql(SortKey key) {
        String own = coverage.own();
        String start = own == null ? finished + " " + WHERE : withoutEnd(finished, own.length());
        return start + SchemaText.UNFINISHED + rows + " rows, " + percent + "% */" + coverage.sql(key);
    }

    private static String withoutEnd(String text, int length) {
        return text.substring(0, text.length() - length);
    }
}
