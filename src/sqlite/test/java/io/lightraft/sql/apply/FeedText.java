package io.lightraft.sql.apply;

import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a node's change feed, and shows changes as short texts: {@code t u (1,'a') (1,'b').} The dot means last. */
public final class FeedText {

    public interface Query<T> {
        T from(StoredChanges feed) throws SQLException;
    }

    private FeedText() {}

    public static <T> T read(SqliteStateMachine machine, Query<T> query) {
        try (Connection reader = SqliteConnections.openReader(machine.file(), machine.limits())) {
            SqliteConnections.execute(reader, "BEGIN");
            return query.from(new StoredChanges(reader));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    public static List<Change> changes(SqliteStateMachine machine, Position after, String... tables) {
        List<Change> changes = new ArrayList<>();
        read(machine, feed -> feed.read(after, List.of(tables), changes::add));
        return changes;
    }

    /** Returns the changes that some work causes. */
    public static List<String> of(SqliteStateMachine machine, Runnable work) {
        Position before = read(machine, StoredChanges::newest);
        work.run();
        return changes(machine, before).stream().map(FeedText::show).toList();
    }

    static String show(Change change) {
        return change.layout().table() + " " + change.op().code() + row(change.before()) + row(change.after())
                + (change.last() ? "." : "");
    }

    private static String row(@Nullable List<@Nullable Object> values) {
        return values == null ? "" : values.stream().map(FeedText::literal).collect(Collectors.joining(",", " (", ")"));
    }

    static String literal(@Nullable Object value) {
        if (value instanceof byte[] blob) {
            return "x'" + HexFormat.of().formatHex(blob) + "'";
        } else if (value instanceof Change.InvalidText text) {
            return "text " + literal(text.bytes());
        } else if (value instanceof Change.Omitted omitted) {
            return "omitted " + omitted.length() + " " + omitted.sha256().substring(0, 8);
        }
        return value instanceof String ? "'" + value + "'" : String.valueOf(value);
    }
}
