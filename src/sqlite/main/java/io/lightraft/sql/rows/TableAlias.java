package io.lightraft.sql.rows;

import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A second definition for the b-trees of a table and its indexes. It has no triggers, foreign keys, checks or
 * AUTOINCREMENT, and its stored generated columns are plain ones. A write through it changes nothing but its own row, and
 * SQLite still computes every index entry.
 */
final class TableAlias {

    private final TableDefinition table;
    private final String name;
    private final List<SchemaObject> objects = new ArrayList<>();

    /** The name of each index's alias, by its own. */
    private final Map<String, String> indexNames = new LinkedHashMap<>();

    static String nameOf(int rootPage) {
        return WriteConnection.ALIAS_PREFIX + rootPage;
    }

    TableAlias(StoredTable stored, SchemaCatalog catalog, SchemaReader reader) throws SQLException {
        table = stored.definition();
        name = nameOf(stored.id());
        List<String> parts = columns();
        int constraints = 0;
        for (IndexDefinition index : reader.indexes(table.name())) {
            SchemaObject original = catalog.find(index.name());
            if (original == null) {
                continue; // the table itself, or a hook
            }
            // The index of a constraint may sort its copy of the primary key differently from a created one.
            if (original.sql().isEmpty()) {
                parts.add("UNIQUE" + termsOf(index.name(), reader));
                addIndex(original, "sqlite_autoindex_" + name + "_" + ++constraints, "");
            } else {
                String alias = nameOf(original.rootPage());
                addIndex(original, alias, SchemaText.movedIndex(original.sql(), index.unique(), alias, name));
            }
        }
        String options = "";
        if (!table.hasRowid()) {
            parts.add("PRIMARY KEY" + termsOf(table.name(), reader));
            options = " WITHOUT ROWID";
        } else if (table.rowidColumn() != null) {
            parts.add("PRIMARY KEY(" + stored.keyTerms().get(0) + ")");
        }
        String sql = "CREATE TABLE " + name + "(" + String.join(", ", parts) + ")" + options;
        objects.add(0, new SchemaObject(SchemaObject.Type.TABLE, name, name, stored.id(), sql));
    }

    /** The defaults matter, as rows from before an ADD COLUMN lack that column. */
    private List<String> columns() {
        TableText text = TableText.of(table.sql());
        boolean isStrict = table.isStrict();
        List<String> definitions = new ArrayList<>();
        for (TableColumn column : table.columns()) {
            int position = definitions.size();
            String definition = Token.quoted(column.name());
            if (Affinity.of(column.type(), isStrict) != Affinity.BLOB) {
                definition += " " + Token.quoted(column.type());
            }
            if (column.kind() == TableColumn.Kind.VIRTUAL) {
                definition += text.clausesOf(position);
            } else {
                definition += " COLLATE " + Token.quoted(text.collations().get(position));
            }
            if (!column.generated() && column.defaultSql() != null) {
                definition += " DEFAULT " + column.defaultSql();
            }
            definitions.add(definition);
        }
        return definitions;
    }

    private String termsOf(String index, SchemaReader reader) throws SQLException {
        return reader.indexColumns(index).stream()
                .filter(IndexColumn::key)
                .map(term -> Token.quoted(table.columns().get(term.position()).name()) + " COLLATE "
                        + Token.quoted(term.collation()) + (term.descending() ? " DESC" : ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private void addIndex(SchemaObject original, String alias, String sql) {
        indexNames.put(original.name(), alias);
        objects.add(new SchemaObject(SchemaObject.Type.INDEX, alias, name, original.rootPage(), sql));
    }

    List<SchemaObject> objects() {
        return objects;
    }

    /** Whether SQLite has read it as it reads the original. A write through a wrong alias would corrupt the file. */
    boolean matchesOriginal(SchemaReader reader) throws SQLException {
        if (objects.stream().anyMatch(object -> object.sql().indexOf('\uFFFD') >= 0)) {
            return false; // the definition may not be valid UTF-8, and has then changed in Java
        }
        for (Map.Entry<String, String> index : indexNames.entrySet()) {
            if (!reader.indexColumns(index.getKey()).equals(reader.indexColumns(index.getValue()))) {
                return false;
            }
        }
        return reader.countIndexes(name) == indexNames.size() + (table.hasRowid() ? 0 : 1)
                && reader.indexColumns(table.name()).equals(reader.indexColumns(name))
                && layoutOf(table.columns(), table.isStrict()).equals(layoutOf(reader.columns(name), false));
    }

    private List<List<Object>> layoutOf(List<TableColumn> columns, boolean isStrict) {
        boolean keepsKey = !table.hasRowid() || table.rowidColumn() != null;
        return columns.stream()
                .map(column -> List.<Object>of(
                        column.name(),
                        Affinity.of(column.type(), isStrict),
                        column.kind() == TableColumn.Kind.VIRTUAL,
                        column.generated() || Objects.isNull(column.declaredDefault()),
                        keepsKey ? column.keyPosition() : 0))
                .toList();
    }
}
