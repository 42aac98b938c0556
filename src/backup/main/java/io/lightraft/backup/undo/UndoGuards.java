package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;

import io.lightraft.backup.dump.SqlLiterals;
import io.lightraft.backup.undo.UndoPlan.Upkeep;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The statements at the start of an undo script that make it fail if the database is not as planned. Each guard inserts
 * a condition into a table with a CHECK constraint, whose name becomes the error message.
 */
final class UndoGuards {

    static final String TABLE = "\"undo guard\"";

    private final UndoPlan plan;
    private final List<String> statements = new ArrayList<>();

    private UndoGuards(UndoPlan plan) {
        this.plan = plan;
    }

    static List<String> of(UndoPlan plan) {
        UndoGuards guards = new UndoGuards(plan);
        guards.guardDefinitions();
        guards.guardForeignKeys();
        guards.guardIndexes();
        return guards.statements;
    }

    /** Makes the script fail if it was written for other definitions than those it meets. */
    private void guardDefinitions() {
        Set<String> tables = involvedTables();
        List<String> expected = plan.now().definitions().values().stream()
                .filter(each ->
                        tables.contains(Schema.tableOf(each)) && !each.sql().startsWith("CREATE INDEX "))
                .map(SchemaObject::sql)
                .toList();
        statements.add(
                "CREATE TEMP TABLE " + TABLE + "(same_schema CONSTRAINT \"the schema has changed since this script was"
                        + " written, or it has already run. Run undo again once the change is in the backup\" CHECK (same_schema))");
        statements.add("INSERT INTO " + TABLE + " SELECT count(*) = " + expected.size()
                + " AND count(*) = count(*) FILTER (WHERE sql IN ("
                + Sql.list(expected, sql -> "\n    " + literal(sql))
                + "))\n  FROM main.sqlite_master WHERE lower(tbl_name) IN ("
                + Sql.list(tables, SqlLiterals::literal) + ") AND sql NOT GLOB 'CREATE INDEX *'");
    }

    /** Returns the tables whose definitions the script relies on, in lower case. */
    private Set<String> involvedTables() {
        Set<String> tables = new TreeSet<>(plan.changed().keySet());
        tables.addAll(plan.derived().keySet());
        Stream.concat(plan.toDrop().stream(), plan.toCreate().stream())
                .forEach(each -> tables.add(Schema.tableOf(each)));
        plan.references().stream()
                .flatMap(reference -> Stream.of(reference.child(), reference.parent()))
                .forEach(table -> tables.add(AsciiCase.lower(table.name())));
        return tables;
    }

    /** Makes the script fail if another table has since got a foreign key to one that it changes. */
    private void guardForeignKeys() {
        long foreignKeys = plan.now().tables().values().stream()
                .flatMap(table -> table.foreignKeys().stream())
                .filter(key -> plan.changed().containsKey(AsciiCase.lower(key.parent())))
                .count();
        statements.add("INSERT INTO " + TABLE + " SELECT count(*) = " + foreignKeys
                + " FROM main.sqlite_master AS s, pragma_foreign_key_list(s.name) AS f"
                + "\n  WHERE s.type = 'table' AND f.seq = 0 AND lower(f.\"table\") IN ("
                + Sql.list(plan.changed().keySet(), SqlLiterals::literal) + ")");
    }

    /** Makes the script fail if a full-text index that it would rebuild leaves out rows. */
    private void guardIndexes() {
        for (Table index : plan.derivedTables(Upkeep.REBUILD_IF_COMPLETE)) {
            String message = "rebuilding " + index.name()
                    + " would add rows that it leaves out. Run undo with --except " + index.name();
            statements.add("CREATE TEMP TABLE \"undo index\"(complete CONSTRAINT " + Token.quoted(message)
                    + " CHECK (complete))");
            statements.add("INSERT INTO \"undo index\" SELECT " + index.indexesAllRows());
            statements.add("DROP TABLE temp.\"undo index\"");
        }
    }
}
