package io.lightraft.sql.feed.read;

import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.read.FeedEvent.SnapshotRow;
import io.lightraft.sql.feed.read.FeedEvent.TableChange;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/** Converts stored changes to what clients get. The JSON of a value tells its SQLite type. */
final class ChangeJson {

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private ChangeJson() {}

    static TableChange event(Change change) {
        Change.Layout layout = change.layout();
        return new TableChange(
                change.position().toString(),
                change.index(),
                time(change.timeMillis()),
                change.last(),
                layout.table(),
                change.op().code(),
                names(layout.key()),
                rowOrNull(layout, change.before()),
                rowOrNull(layout, change.after()),
                change.op() == Change.Op.SCHEMA ? names(layout.columns()) : null);
    }

    static SnapshotRow snapshotRow(Change.Layout layout, List<@Nullable Object> values) {
        return new SnapshotRow(layout.table(), names(layout.key()), row(layout, values), false);
    }

    static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    private static String names(List<String> columns) {
        StringBuilder json = new StringBuilder("[");
        for (String column : columns) {
            string(json.append(json.length() > 1 ? "," : ""), column);
        }
        return json.append(']').toString();
    }

    private static @Nullable String rowOrNull(Change.Layout layout, @Nullable List<@Nullable Object> values) {
        return values == null ? null : row(layout, values);
    }

    private static String row(Change.Layout layout, List<@Nullable Object> values) {
        StringBuilder json = new StringBuilder("{");
        for (int i = 0; i < values.size(); i++) {
            string(json.append(i > 0 ? "," : ""), layout.columns().get(i));
            value(json.append(':'), values.get(i));
        }
        return json.append('}').toString();
    }

    private static void value(StringBuilder json, @Nullable Object value) {
        if (value instanceof String text) {
            string(json, text);
        } else if (value instanceof byte[] blob) {
            base64(json, blob).append('}');
        } else if (value instanceof Change.InvalidText text) {
            base64(json, text.bytes()).append(",\"text\":true}");
        } else if (value instanceof Change.Omitted omitted) {
            json.append("{\"length\":" + omitted.length() + ",\"sha256\":\"" + omitted.sha256() + "\"}");
        } else if (value instanceof Double number && number.isInfinite()) {
            json.append(number > 0 ? "9e999" : "-9e999"); // JSON has no infinity, but this overflows to it
        } else {
            json.append(value);
        }
    }

    private static StringBuilder base64(StringBuilder json, byte[] bytes) {
        return json.append("{\"base64\":\"")
                .append(Base64.getEncoder().encodeToString(bytes))
                .append('"');
    }

    private static void string(StringBuilder json, String text) {
        JsonStringEncoder.getInstance().quoteAsString(text, json.append('"'));
        json.append('"');
    }
}
