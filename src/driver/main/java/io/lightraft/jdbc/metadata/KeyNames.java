package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Constraint;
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
        CreateTable table = createTable == null ? null : CreateTable.parse(createTable);
        if (table != null) {
            table.allConstraints().forEach(this::read);
        }
    }

    private void read(Constraint constraint) {
        String name = constraint.name().isEmpty() ? null : constraint.name();
        if (constraint.kind().equals("PRIMARY")) {
            primaryKey = name;
            autoIncrement = constraint.isAutoincrement();
        } else if (constraint.isForeignKey()) {
            foreignKeys.add(new ForeignKey(name, false));
        }
        int last = foreignKeys.size() - 1;
        if (last >= 0 && constraint.defers()) {
            foreignKeys.set(last, new ForeignKey(foreignKeys.get(last).name(), true));
        }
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
