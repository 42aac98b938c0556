package io.lightraft.backup.undo;

import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.text.Token;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table's structure. The names of columns are in lower case and quoted, so they can be compared and used in SQL.
 *
 * @param rowid the name of its rowid, if that is not also one of its columns
 * @param primaryKey empty if it has none
 * @param uniqueKeys its unique indexes, including that of the primary key
 * @param content the table that a {@link Kind#TEXT_INDEX} indexes, in lower case
 * @param shadows the tables in which a virtual table keeps its data
 */
record Table(
        String name,
        Kind kind,
        List<Column> columns,
        @Nullable String rowid,
        List<KeyPart> primaryKey,
        List<UniqueKey> uniqueKeys,
        List<ForeignKey> foreignKeys,
        String content,
        List<String> shadows,
        TableText text) {

    enum Kind {
        ORDINARY,
        /** A virtual table whose rows can be read and written. */
        VIRTUAL,
        /** A full-text index of another table, from which it can be rebuilt. */
        TEXT_INDEX,
        /** A virtual table whose rows can't be read back, such as a contentless full-text index. */
        OPAQUE
    }

    /**
     * A column, with its default as an expression.
     *
     * @param clauses its COLLATE and AS clauses
     */
    record Column(String name, Affinity affinity, String defaultValue, boolean generated, String clauses) {}

    /**
     * A column or expression of a key.
     *
     * @param collation a COLLATE clause; empty for a rowid
     */
    record KeyPart(String expression, String collation) {}

    /** A unique index. Its condition is a WHERE clause, or empty. */
    record UniqueKey(String index, List<KeyPart> parts, String condition) {}

    String quoted() {
        return Token.quoted(name);
    }

    boolean hasRows() {
        return kind == Kind.ORDINARY || kind == Kind.VIRTUAL;
    }

    List<String> storedColumns() {
        return columns.stream()
                .filter(column -> !column.generated())
                .map(Column::name)
                .toList();
    }

    /** Returns the name of the shadow table with a suffix such as {@code docsize}, or null if there is none. */
    @Nullable
    String shadow(String suffix) {
        return shadows.stream()
                .filter((name + "_" + suffix)::equalsIgnoreCase)
                .findAny()
                .orElse(null);
    }

    /** Returns the condition that a {@link Kind#TEXT_INDEX} has every row of its content, as far as it records that. */
    String indexesAllRows() {
        String sizes = shadow("docsize");
        return sizes == null
                ? "1"
                : "NOT EXISTS(SELECT 1 FROM main." + quoted() + " WHERE rowid NOT IN (SELECT rowid FROM main."
                        + Token.quoted(sizes) + "))";
    }

    boolean has(String column) {
        return columns.stream().anyMatch(each -> each.name().equals(column));
    }
}
