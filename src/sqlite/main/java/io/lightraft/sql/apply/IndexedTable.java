package io.lightraft.sql.apply;

import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes rows from the b-trees of a table, one tree after the other, each in the order of its keys. SQLite has no
 * statement for that, so each tree is lent to a scratch table without indexes. No trigger or foreign key takes part.
 *
 * @param rowid a name for the table's rowid, in quotes
 */
record IndexedTable(String name, String rowid, List<Tree> indexes) {

    private static final String TREE = SqlText.RESERVED_PREFIX + "_delete_tree";
    private static final String KEYS = SqlText.RESERVED_PREFIX + "_delete_keys";

    /** Far below SQLite's limits on columns and on the depth of an expression. */
    private static final int MAX_KEY_COLUMNS = 100;

    /**
     * The b-tree of an index, or of the table itself.
     *
     * @param condition that of a partial index
     */
    record Tree(String owner, List<KeyColumn> key, Optional<String> condition) {}

    /** @param name in quotes */
    record KeyColumn(String name, String collation, boolean descending) {

        static KeyColumn ofRowid(String name) {
            return new KeyColumn(name, "BINARY", /* descending= */ false);
        }

        String collate() {
            return " COLLATE " + Token.quoted(collation);
        }

        String direction() {
            return descending ? " DESC" : "";
        }

        String sorted() {
            return name + collate() + direction();
        }
    }

    /** Returns empty unless the table has rowids and indexes, and no expression of theirs could fail. */
    static Optional<IndexedTable> read(SchemaReader schema, SchemaObject table) throws SQLException {
        TableDefinition definition = schema.table(table);
        List<String> rowidNames = definition.rowidNames();
        if (rowidNames.isEmpty()
                || definition.columns().stream().anyMatch(column -> column.kind() == TableColumn.Kind.VIRTUAL)) {
            return Optional.empty();
        }
        String rowid = Token.quoted(rowidNames.get(0));
        List<Tree> indexes = new ArrayList<>();
        for (IndexDefinition index : schema.indexes(table.name())) {
            Optional<String> condition = Optional.ofNullable(index.where());
            if (!condition.map(Tokens::new).stream().allMatch(where -> where.onlyCompares(0, where.size()))) {
                return Optional.empty();
            }
            List<IndexColumn> stored = schema.indexColumns(index.name());
            List<KeyColumn> key = new ArrayList<>();
            for (int i = 0; i < index.terms().size(); i++) {
                TableColumn column = index.terms().get(i).column();
                if (column == null || i == MAX_KEY_COLUMNS) {
                    return Optional.empty();
                }
                IndexColumn order = stored.get(i);
                key.add(new KeyColumn(Token.quoted(column.name()), order.collation(), order.descending()));
            }
            key.add(KeyColumn.ofRowid(rowid));
            indexes.add(new Tree(index.name(), key, condition));
        }
        return indexes.isEmpty() ? Optional.empty() : Optional.of(new IndexedTable(table.name(), rowid, indexes));
    }

    String sql() {
        return "main." + Token.quoted(name);
    }

    /**
     * Removes some rows. Unless it returns true, the caller must roll back. If it throws, the connection must be closed too.
     *
     * @param rowids a table whose column {@code id} has them
     * @return false if a tree lacks one of them
     */
    boolean remove(WriteConnection writer, StepBudget budget, String rowids, long count) throws SQLException {
        List<Tree> trees = new ArrayList<>(indexes);
        trees.add(new Tree(name, List.of(KeyColumn.ofRowid(rowid)), Optional.empty())); // last: it has the keys
        for (Tree tree : trees) {
            long keys = tree.condition.isEmpty() ? count : writer.number("SELECT count(*)" + rows(tree, rowids));
            if (removeFrom(tree, writer, budget, rowids) != keys) {
                return false;
            }
        }
        return true;
    }

    /** A trigger deletes each key, as a DELETE with a subquery would first collect them all in memory. */
    private long removeFrom(Tree tree, WriteConnection writer, StepBudget budget, String rowids) throws SQLException {
        int rootPage = Objects.requireNonNull(
                        SchemaReader.of(writer.connection()).find(tree.owner))
                .rootPage();
        List<SchemaObject> alias =
                List.of(new SchemaObject(SchemaObject.Type.TABLE, TREE, TREE, rootPage, definitionOf(tree)));
        SchemaEditor editor = new SchemaEditor(writer.connection(), "main");
        editor.addAliases(alias);
        SqliteConnections.execute(
                writer.connection(),
                "CREATE TEMP VIEW %s(%s) AS SELECT %s"
                        .formatted(KEYS, list(tree, ", ", i -> "k" + i), list(tree, ", ", i -> "NULL")));
        SqliteConnections.execute(
                writer.connection(),
                "CREATE TEMP TRIGGER %1$s_trigger INSTEAD OF INSERT ON %1$s BEGIN DELETE FROM %2$s WHERE %3$s; END"
                        .formatted(KEYS, TREE, list(tree, " AND ", i -> "k" + i + " IS new.k" + i)));
        long before = writer.connection().getDatabase().total_changes();
        budget.count(true);
        try {
            SqliteConnections.execute(writer.connection(), "INSERT INTO " + KEYS + " " + sortedKeys(tree, rowids));
        } finally {
            budget.count(false);
        }
        long removed = writer.connection().getDatabase().total_changes() - before;
        editor.removeAliases(alias);
        // Last, so that a rollback still makes SQLite read the schema again. An edit clears that flag.
        SqliteConnections.execute(writer.connection(), "DROP VIEW temp." + KEYS);
        return removed;
    }

    private String definitionOf(Tree tree) {
        if (tree.owner.equals(name)) {
            return "CREATE TABLE " + TREE + "(k0 INTEGER PRIMARY KEY)";
        }
        return tableOnIndex(TREE, tree.key);
    }

    /** Defines a table that can use the b-tree of an index. Its columns are k0, k1 and so on; the last is the rowid. */
    static String tableOnIndex(String name, List<KeyColumn> key) {
        StringJoiner columns = new StringJoiner(", ");
        StringJoiner order = new StringJoiner(", ");
        for (int i = 0; i < key.size(); i++) {
            columns.add("k" + i + key.get(i).collate());
            order.add("k" + i + key.get(i).direction());
        }
        return "CREATE TABLE " + name + "(" + columns + ", PRIMARY KEY(" + order + ")) WITHOUT ROWID";
    }

    private String sortedKeys(Tree tree, String rowids) {
        if (tree.owner.equals(name)) {
            return "SELECT id FROM " + rowids + " ORDER BY id";
        }
        return "SELECT " + list(tree, ", ", i -> tree.key.get(i).name) + rows(tree, rowids) + " ORDER BY "
                + list(tree, ", ", i -> tree.key.get(i).sorted());
    }

    /** Returns the FROM and WHERE clauses for those of the rows that belong into a tree. */
    private String rows(Tree tree, String rowids) {
        return " FROM " + sql() + " NOT INDEXED WHERE " + rowid + " IN " + rowids
                + tree.condition.map(where -> " AND (" + where + "\n)").orElse("");
    }

    private static String list(Tree tree, String separator, IntFunction<String> item) {
        return IntStream.range(0, tree.key.size()).mapToObj(item).collect(Collectors.joining(separator));
    }
}
