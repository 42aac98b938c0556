package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Names the key that a write has violated, in PostgreSQL's words, which applications and libraries search for. SQLite's
 * message lists only the key's columns, unless it is an index on an expression.
 */
public final class UniqueViolations {

    private static final String SQLITES_WORDS = "UNIQUE constraint failed: ";
    private static final String POSTGRES_WORDS = "duplicate key value violates unique constraint ";
    private static final Pattern OF_EXPRESSION = Pattern.compile("(?s)\\Aindex '(.*)'\\z");
    private static final Pattern NAMED = Pattern.compile("(?s)" + POSTGRES_WORDS + "\"(.*?)\"\\. " + SQLITES_WORDS);

    /** Selects the tables whose name and a dot begin the list. A name may have a dot itself, so the list isn't split. */
    private static final String TABLES = """
            SELECT name, sql FROM sqlite_schema
            WHERE type = 'table' AND substr(?1, 1, length(name) + 1) = name || '.'""";

    /** Selects a table's unique indexes, also those of its constraints, that SQLite describes with the given list. */
    private static final String INDEXES = """
            SELECT i.name, i.origin = 'c', i.partial, group_concat(upper(k.coll) ORDER BY k.seqno)
            FROM pragma_index_list(?1) i, pragma_index_xinfo(i.name) k
            WHERE i."unique" AND k.key
            GROUP BY i.name
            HAVING count(k.name) = count(*) AND group_concat(?1 || '.' || k.name, ', ' ORDER BY k.seqno) = ?2
            ORDER BY i.seq DESC""";

    /** A row of {@link #INDEXES}. */
    private record Index(String name, boolean hasOwnName, boolean isPartial, String collations) {
        static Index of(@Nullable Object[] row) {
            return new Index(String.valueOf(row[0]), isTrue(row[1]), isTrue(row[2]), String.valueOf(row[3]));
        }

        private static boolean isTrue(@Nullable Object value) {
            return value instanceof Long number && number != 0;
        }
    }

    private UniqueViolations() {}

    /** Returns SQLite's message with the key's name before it. Empty if the message leaves open which key it was. */
    public static Optional<String> explain(String message, TableKeys.Query schema) throws SQLException {
        if (!message.startsWith(SQLITES_WORDS)) {
            return Optional.empty();
        }
        String described = message.substring(SQLITES_WORDS.length());
        Optional<String> index = groupIn(OF_EXPRESSION, described).map(name -> name.replace("''", "'"));
        return (index.isPresent() ? index : keyOn(described, schema))
                .map(key -> POSTGRES_WORDS + '"' + key.toLowerCase(Locale.ROOT) + "\". " + message);
    }

    /** Returns the name of the key in a message that {@link #explain} has written. */
    public static Optional<String> keyIn(String message) {
        return groupIn(NAMED, message);
    }

    private static Optional<String> groupIn(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    private static Optional<String> keyOn(String columns, TableKeys.Query schema) throws SQLException {
        for (@Nullable Object[] row : schema.run(TABLES, columns)) {
            String table = String.valueOf(row[0]);
            List<Index> indexes =
                    schema.run(INDEXES, table, columns).stream().map(Index::of).toList();
            Optional<String> key = certainlyViolated(constraintsOn(columns, table, String.valueOf(row[1])), indexes);
            if (key.isPresent()) {
                return key;
            }
        }
        return Optional.empty();
    }

    /** Keys on the same columns are violated together, unless they compare in other ways or leave out rows. */
    private static Optional<String> certainlyViolated(List<String> constraints, List<Index> indexes) {
        if (indexes.stream().map(Index::collations).distinct().count() > 1) {
            return Optional.empty();
        }
        List<String> keys = new ArrayList<>(constraints);
        for (Index index : indexes) {
            if (index.hasOwnName && (!index.isPartial || indexes.size() == 1)) {
                keys.add(index.name);
            }
        }
        return keys.stream().findFirst();
    }

    private static List<String> constraintsOn(String columns, String name, String definition) throws SQLException {
        CreateTable table = CreateTable.parse(definition);
        if (table == null) { // a virtual table
            return List.of();
        }
        ObjectNames.assign(name, table, _ -> false);
        return table.allConstraints().stream()
                .filter(key -> key.kind().matches("PRIMARY|UNIQUE"))
                .filter(key -> SqlNames.same(columns, listed(name, table.columnsOf(key))))
                .map(Constraint::name)
                .toList();
    }

    private static String listed(String table, List<String> columns) {
        return columns.stream().map(column -> table + "." + column).collect(Collectors.joining(", "));
    }
}
