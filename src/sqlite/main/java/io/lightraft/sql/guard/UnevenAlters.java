package io.lightraft.sql.guard;

import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Finds the changes of columns and names that SQLite 3.55 refuses or makes differently than earlier releases. No node can
 * make those as another release would, so they are refused while the members run both.
 */
public final class UnevenAlters {

    /** Tests a position in a definition. */
    private interface Place extends BiPredicate<Tokens, Integer> {}

    private final Tokens tokens;
    private final String table;
    private final SchemaReader schema;

    private UnevenAlters(Tokens tokens, String table, SchemaReader schema) {
        this.tokens = tokens;
        this.table = table;
        this.schema = schema;
    }

    /** Returns why an ALTER TABLE can't run now, if it is one of these. */
    public static Optional<String> refusal(String alter, SchemaReader schema) throws SQLException {
        Tokens tokens = new Tokens(alter);
        int table = tokens.get(3).isOther('.') ? 4 : 2;
        return new UnevenAlters(tokens, tokens.name(table), schema)
                .adviceFor(table + 1)
                .map(advice -> "the nodes run different releases of SQLite, on which this ALTER TABLE would have"
                        + " different results. " + advice);
    }

    private Optional<String> adviceFor(int verb) throws SQLException {
        int at = tokens.areAt(verb + 1, "COLUMN") ? verb + 2 : verb + 1;
        String column = tokens.name(at);
        boolean renames = tokens.areAt(verb, "RENAME");
        if (tokens.areAt(verb, "RENAME", "TO")) {
            return dropFirst(this::upsertsIntoTable);
        } else if (tokens.areAt(verb, "ALTER")) {
            return Optional.empty();
        } else if (namesRowid(tokens, at) || (renames && namesRowid(tokens, at + 2))) {
            return Optional.of("Rebuild the table, or choose another name than rowid, oid or _rowid_");
        } else if (renames) {
            boolean isRowid = isRowid(column);
            return dropFirst((user, i) -> joinsBy(user, i, column) || (isRowid && namesRowid(user, i)));
        } else if (tokens.areAt(verb, "DROP")) {
            return dropFirst((user, i) -> mayBecomeText(user, i, column));
        }
        return hasDecimalAsText(at) ? Optional.of("Put the default of a text column in quotes") : Optional.empty();
    }

    /** Finds a view or trigger that names the table, and has such a place. */
    private Optional<String> dropFirst(Place affected) throws SQLException {
        return schema.objects().stream()
                .filter(object -> object.type() == SchemaObject.Type.VIEW || object.type() == SchemaObject.Type.TRIGGER)
                .filter(object -> has(
                        new Tokens(object.sql()), (user, at) -> user.name(at).equals(table)))
                .filter(object -> has(new Tokens(object.sql()), affected))
                .findFirst()
                .map(object -> "Drop the %s %s first, and create it again afterwards"
                        .formatted(object.type().word(), object.name()));
    }

    private static boolean has(Tokens definition, Place place) {
        return IntStream.range(0, definition.size()).anyMatch(at -> place.test(definition, at));
    }

    /** Earlier releases replace {@code excluded} by the table's new name. */
    private boolean upsertsIntoTable(Tokens user, int at) {
        return user.areAt(at, "INTO")
                && user.name(at + 1).equals(table)
                && has(user, (same, i) -> same.name(i).equals("excluded"));
    }

    private static boolean namesRowid(Tokens sql, int at) {
        return TableDefinition.ROWID_ALIASES.contains(sql.name(at));
    }

    /** Earlier releases replace {@code rowid} by the new name of such a column. */
    private boolean isRowid(String column) throws SQLException {
        SchemaObject stored = schema.findTable(table);
        TableColumn key = stored == null ? null : schema.table(stored).rowidColumn();
        return key != null && AsciiCase.lower(key.name()).equals(column);
    }

    /** SQLite 3.55 refuses to rename such a column. */
    private static boolean joinsBy(Tokens user, int at, String column) {
        return user.areAt(at, "NATURAL")
                || (user.areAt(at, "USING")
                        && IntStream.range(at + 1, user.after(at + 1))
                                .anyMatch(listed -> user.name(listed).equals(column)));
    }

    /** Earlier releases drop a column that is named like this, and then read the name as a string. */
    private static boolean mayBecomeText(Tokens user, int at, String column) {
        return user.get(at).kind() == Token.Kind.QUOTED
                && user.name(at).equals(column)
                && !user.get(at - 1).isOther('.');
    }

    /** The rows from before ADD COLUMN read such a default as it was written, or since 3.55 as SQLite prints it. */
    private boolean hasDecimalAsText(int column) {
        int keyword = tokens.find(column + 1, tokens.size(), "DEFAULT");
        Token value = tokens.get(tokens.get(keyword + 1).isOther('-') ? keyword + 2 : keyword + 1);
        return Affinity.of(tokens.name(column + 1), /* strict= */ false) == Affinity.TEXT
                && value.source().substring(value.start()).matches("(?si)(\\d*\\.\\d|\\d+e).*");
    }
}
