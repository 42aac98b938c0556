package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.SqlNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.SnapshotGeneratorChain;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Column;
import liquibase.structure.core.Sequence;
import liquibase.structure.core.UniqueConstraint;
import org.jspecify.annotations.Nullable;

/** Lets preconditions find unique constraints and sequences, which Liquibase never looks for in SQLite. */
public final class ExistenceSnapshots implements SnapshotGenerator {

    @Override
    public int getPriority(Class<? extends DatabaseObject> type, Database database) {
        boolean finds = type == UniqueConstraint.class || type == Sequence.class;
        return finds && database instanceof LightraftDatabase ? PRIORITY_DATABASE : PRIORITY_NONE;
    }

    @Override
    public <T extends DatabaseObject> @Nullable T snapshot(
            T example, DatabaseSnapshot snapshot, SnapshotGeneratorChain chain) {
        LightraftDatabase database = (LightraftDatabase) snapshot.getDatabase();
        boolean exists = example instanceof UniqueConstraint unique
                ? hasName(database, unique) || hasColumns(database, unique)
                : isSequence(database, example.getName());
        return exists ? example : null;
    }

    private static boolean isSequence(LightraftDatabase database, String name) {
        Set<String> columns = database.schema().columnTypes(name).keySet();
        return columns.contains("next_val") && (columns.size() == 1 || columns.contains("increment_by"));
    }

    /** A constraint that was added later is an index. The others have their names only in CREATE TABLE. */
    private static boolean hasName(LightraftDatabase database, UniqueConstraint wanted) {
        String name = wanted.getName();
        String table = wanted.getRelation().getName();
        if (name == null) {
            return false;
        }
        Stream<String> declared = database.schema().definition("table", table).stream()
                .flatMap(sql -> Stream.ofNullable(CreateTable.parse(sql)))
                .flatMap(parsed -> parsed.allConstraints().stream())
                .filter(constraint -> constraint.kind().equals("UNIQUE"))
                .map(CreateTable.Constraint::name);
        return Stream.concat(declared, uniqueIndexes(database, table).stream())
                .anyMatch(found -> SqlNames.same(found, name));
    }

    private static boolean hasColumns(LightraftDatabase database, UniqueConstraint wanted) {
        Set<String> columns = upperCase(wanted.getColumns().stream().map(Column::getName));
        String ofIndex = "SELECT coalesce(name, '') FROM pragma_index_info(?)";
        return uniqueIndexes(database, wanted.getRelation().getName()).stream()
                .map(index -> upperCase(database.schema().firstColumn(ofIndex, index).stream()))
                .anyMatch(columns::equals);
    }

    private static List<String> uniqueIndexes(LightraftDatabase database, String table) {
        return database.schema()
                .firstColumn(
                        "SELECT name FROM pragma_index_list(?) WHERE \"unique\" AND origin <> 'pk' AND NOT partial",
                        table);
    }

    private static Set<String> upperCase(Stream<String> names) {
        return names.map(SqlNames::upper).collect(Collectors.toSet());
    }

    /** Adds nothing to the snapshots of tables, so that {@code dropAll} doesn't drop an object twice. */
    @Override
    public Class<? extends DatabaseObject> @Nullable [] addsTo() {
        return null;
    }

    @Override
    public Class<? extends SnapshotGenerator> @Nullable [] replaces() {
        return null;
    }
}
