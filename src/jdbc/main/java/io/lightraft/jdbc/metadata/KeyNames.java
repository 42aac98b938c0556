package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.text.SqlScanner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the names of a table's keys in the text of CREATE TABLE, as SQLite has them nowhere else. */
final class KeyNames {

    /**
     * A foreign key constraint.
     *
     * @param name its name, or null if it has none
     * @param deferred whether it is checked only when the transaction commits
     */
    record ForeignKey(@Nullable String name, boolean deferred) {}

    private @Nullable String primaryKey;

    /** The foreign keys, in the order in which they are declared. */
    private final List<ForeignKey> foreignKeys = new ArrayList<>();

    private boolean autoIncrement;

    /**
     * Parses a table's definition.
     *
     * @param createTable the CREATE TABLE statement, or null for a table that SQLite created itself
     */
    KeyNames(@Nullable String createTable) {
        SqlScanner scanner = new SqlScanner(createTable == null ? "" : createTable);
        String name = null;
        String before = "";
        int depth = 0;
        while (scanner.next()) {
            String word = scanner.word();
            depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
            // At any depth, for PRIMARY KEY(id AUTOINCREMENT). SQLite doesn't allow the word as a name.
            autoIncrement |= word.equals("AUTOINCREMENT");
            if (depth == 1) {
                name = read(scanner, word, before, name);
            }
            before = word;
        }
    }

    /** Processes one token. Returns the name of the upcoming constraint, or null if it has none so far. */
    private @Nullable String read(SqlScanner scanner, String word, String before, @Nullable String name) {
        if (before.equals("CONSTRAINT")) {
            return scanner.name();
        }
        switch (word) {
            case "REFERENCES" -> foreignKeys.add(new ForeignKey(name, false));
            case "PRIMARY" -> primaryKey = name;
            case "DEFERRABLE" -> {
                // DEFERRED alone proves nothing: unlike DEFERRABLE, SQLite allows it as a name.
                int last = foreignKeys.size() - 1;
                if (last >= 0 && !before.equals("NOT") && scanner.isFollowedBy("INITIALLY", "DEFERRED")) {
                    foreignKeys.set(last, new ForeignKey(foreignKeys.get(last).name(), true));
                }
            }
            case ",", "NOT", "NULL", "UNIQUE", "CHECK", "DEFAULT", "COLLATE", "GENERATED" -> {}
            default -> {
                return name;
            }
        }
        return null;
    }

    @Nullable
    String primaryKey() {
        return primaryKey;
    }

    boolean hasAutoIncrement() {
        return autoIncrement;
    }

    /**
     * Returns a foreign key by its id.
     *
     * @param id the id from {@code pragma_foreign_key_list}, which counts backwards from the last key
     */
    ForeignKey foreignKey(long id) {
        int index = foreignKeys.size() - 1 - (int) id;
        return index < 0 ? new ForeignKey(null, false) : foreignKeys.get(index);
    }
}
