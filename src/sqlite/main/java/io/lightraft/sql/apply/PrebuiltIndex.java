package io.lightraft.sql.apply;

import static io.lightraft.sql.connection.SqliteConnections.execute;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.IndexedTable.KeyColumn;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.sqlite.SQLiteConnection;

/**
 * The b-tree that a CREATE INDEX would write, built in a scratch file. The statement then runs as if its table were empty,
 * and the tree is copied in. That is right only while the table's rows are those that were read.
 *
 * @param order what the index stores. That doesn't follow from its text, as files of an old format ignore DESC
 */
record PrebuiltIndex(SchemaObject table, SchemaObject index, List<IndexColumn> order) {

    /** The name of whichever of the two files is attached to the other. */
    private static final String ATTACHED = "attached";

    private static final String KEYS = SqlText.RESERVED_PREFIX + "_keys";
    private static final String SORTED = SqlText.RESERVED_PREFIX + "_sorted";
    private static final String TREE = SqlText.RESERVED_PREFIX + "_tree";
    private static final String EMPTY = SqlText.RESERVED_PREFIX + "_empty";

    /** Runs the statement. */
    interface Run {
        CommandOutcome run() throws TransactionLost, SQLException;
    }

    /**
     * Builds the tree. It evaluates no expression, which could give another result on the apply worker's connection.
     *
     * @param scratch a connection to an empty file
     * @return empty for a WITHOUT ROWID table, and for an index that is more than a list of stored columns
     * @throws SQLException also if the statement would fail, as on a duplicate
     */
    static Optional<PrebuiltIndex> build(SQLiteConnection scratch, Path database, String tableName, String sql)
            throws SQLException {
        SqliteConnections.attachReadOnly(scratch, database, ATTACHED);
        SchemaReader schema = SchemaReader.of(scratch);
        SchemaObject table = schema.in(ATTACHED).findTable(tableName);
        if (table == null || !table.isStoredTable() || table.isInternal()) {
            return Optional.empty();
        }
        execute(scratch, table.sql());
        execute(scratch, sql); // on the empty table, for SQLite to tell what it defines
        SchemaObject index =
                existing(schema, Objects.requireNonNull(SqlHead.of(sql).table()));
        TableDefinition source = schema.table(table);
        if (source.rowidNames().isEmpty()
                || !schema.computedIndexes(table.name()).isEmpty()) {
            return Optional.empty();
        }
        PrebuiltIndex built = new PrebuiltIndex(table, index, schema.indexColumns(index.name()));
        built.sortKeys(scratch, source, schema.index(table.name(), index.name()).unique());
        return Optional.of(built);
    }

    private void sortKeys(SQLiteConnection scratch, TableDefinition source, boolean isUnique) throws SQLException {
        List<KeyColumn> key = key().subList(0, order.size() - 1);
        StringJoiner names = new StringJoiner(", ");
        StringJoiner declared = new StringJoiner(", ");
        StringJoiner values = new StringJoiner(", ");
        StringJoiner terms = new StringJoiner(", ");
        for (int i = 0; i < key.size(); i++) {
            TableColumn column = source.columns().get(order.get(i).position());
            // No type may convert a value, but REAL stores whole numbers in fewer bytes.
            boolean isReal = Affinity.of(column.type(), source.isStrict()) == Affinity.REAL;
            names.add(key.get(i).name());
            declared.add(key.get(i).name() + (isReal ? " REAL" : ""));
            values.add(Token.quoted(column.name()));
            terms.add(key.get(i).sorted());
        }
        String rowid = Token.quoted(source.rowidNames().get(0));
        execute(scratch, "CREATE TABLE %s(%s)".formatted(KEYS, declared));
        execute(
                scratch,
                "INSERT INTO %s(rowid, %s) SELECT %s, %s FROM %s.%s NOT INDEXED"
                        .formatted(KEYS, names, rowid, values, ATTACHED, Token.quoted(table.name())));
        execute(scratch, "CREATE %sINDEX %s ON %s(%s)".formatted(isUnique ? "UNIQUE " : "", SORTED, KEYS, terms));
        new SchemaEditor(scratch, "main").addAliases(asTable(existing(SchemaReader.of(scratch), SORTED)));
    }

    /**
     * Runs the statement, and gives the index this tree. If the result is empty, or if this throws, the caller must roll back.
     *
     * @param file the scratch file
     * @return empty if the statement has not created the index that the tree was built for
     */
    Optional<CommandOutcome> install(WriteConnection writer, Path file, Run statement)
            throws TransactionLost, SQLException {
        SQLiteConnection connection = writer.connection();
        SchemaReader schema = SchemaReader.of(connection);
        if (!isIn(schema, table) || schema.contains(index.name())) {
            return Optional.empty();
        }
        writer.markForReopen(); // detaches the file, and SQLite would not notice that an edit is rolled back
        CommandOutcome outcome = runOnEmptyTable(connection, statement);
        if (!outcome.ran()
                || !isIn(schema, index)
                || !schema.indexColumns(index.name()).equals(order)) {
            return Optional.empty();
        }
        SchemaEditor editor = new SchemaEditor(connection, "main");
        List<SchemaObject> tree = asTable(existing(schema, index.name()));
        editor.addAliases(tree);
        SqliteConnections.attachReadOnly(connection, file, ATTACHED);
        // Between two such tables SQLite copies the keys as they are, even those with NULL.
        execute(connection, "INSERT INTO main.%1$s SELECT * FROM %2$s.%1$s".formatted(TREE, ATTACHED));
        editor.removeAliases(tree);
        return Optional.of(outcome);
    }

    /** The empty table itself is hidden meanwhile, so that the index gets the same rowid in the schema on every node. */
    private CommandOutcome runOnEmptyTable(SQLiteConnection connection, Run statement)
            throws TransactionLost, SQLException {
        SchemaReader schema = SchemaReader.of(connection);
        SchemaEditor editor = new SchemaEditor(connection, "main");
        execute(connection, "CREATE TABLE " + EMPTY + "(unused)");
        SchemaObject empty = existing(schema, EMPTY);
        int rows = existing(schema, table.name()).rootPage();
        editor.removeAliases(List.of(empty));
        editor.setRootPage(table.name(), empty.rootPage());
        CommandOutcome outcome = statement.run();
        editor.setRootPage(table.name(), rows);
        editor.addAliases(List.of(empty));
        execute(connection, "DROP TABLE main." + EMPTY);
        return outcome;
    }

    /** Returns the index's terms and its rowid, under the names that they have in the tables here. */
    private List<KeyColumn> key() {
        return IntStream.range(0, order.size())
                .mapToObj(i -> new KeyColumn(
                        "k" + i, order.get(i).collation(), order.get(i).descending()))
                .toList();
    }

    private List<SchemaObject> asTable(SchemaObject owner) {
        String definition = IndexedTable.tableOnIndex(TREE, key());
        return List.of(new SchemaObject(SchemaObject.Type.TABLE, TREE, TREE, owner.rootPage(), definition));
    }

    private static boolean isIn(SchemaReader schema, SchemaObject expected) throws SQLException {
        SchemaObject found = schema.find(expected.name());
        return found != null && found.sql().equals(expected.sql());
    }

    private static SchemaObject existing(SchemaReader schema, String name) throws SQLException {
        return Objects.requireNonNull(schema.find(name));
    }
}
