package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.sql.SqlSession;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Imports the tables of a SQLite file, with their indexes, triggers and views. The rows are copied to the {@link
 * RowFile}, so no other node opens the user's file, which may be damaged.
 */
final class SqliteImport {

    /** The order in which objects are created: tables first, and triggers last. */
    private static final Comparator<SchemaObject> CREATION_ORDER = Comparator.comparing(
                    (SchemaObject object) -> object.type() != SchemaObject.Type.TABLE)
            .thenComparing(object -> object.type() == SchemaObject.Type.TRIGGER);

    private final SqlSession live;
    private final ImportOptions options;
    private final ImportPlan plan;
    private final RowFile file;

    SqliteImport(SqlSession live, ImportOptions options, ImportPlan plan, RowFile file) {
        this.live = live;
        this.options = options;
        this.plan = plan;
        this.file = file;
    }

    void run(Path path, boolean checksForeignKeys) throws IOException {
        plan.setReadAs("a SQLite database");
        try (SQLiteConnection source = SqliteConnections.openCopy(path)) {
            List<SchemaObject> chosen = choose(objectsOfUser(source));
            TargetTable existing = options.table == null ? null : TargetTable.read(live, options.tableName());
            if (existing != null) {
                fill(source, chosen.get(0), existing, checksForeignKeys);
                return;
            }
            Set<Name> taken = new SchemaReader(live::rows)
                    .objects().stream().map(Name::of).collect(Collectors.toSet());
            for (SchemaObject definition : chosen) {
                checkNameIsFree(definition, taken);
            }
            create(source, chosen, checksForeignKeys);
            if (options.table == null) {
                noteHeaderFields(source);
            }
        } catch (SQLException e) {
            throw new ImportException("the SQLite file can't be read: " + SqlErrors.message(e));
        }
    }

    /** Leaves out what SQLite, Lightraft or a virtual table own. */
    private static List<SchemaObject> objectsOfUser(SQLiteConnection source) throws SQLException {
        Set<String> shadows = ShadowTables.names(source);
        return SchemaReader.of(source).objects().stream()
                .filter(object -> !object.isInternal() && HelperIndex.of(object).isEmpty())
                .filter(object -> !(object.isStoredTable() && shadows.contains(object.name())))
                .sorted(CREATION_ORDER)
                .toList();
    }

    /** Returns everything, or the table that the user named, followed by its indexes and triggers. */
    private List<SchemaObject> choose(List<SchemaObject> all) {
        String wanted = options.table;
        List<SchemaObject> chosen = all.stream()
                .filter(one -> wanted == null || AsciiCase.lower(one.table()).equals(AsciiCase.lower(wanted)))
                .toList();
        if (chosen.isEmpty() || chosen.get(0).type() != SchemaObject.Type.TABLE) {
            throw missingTable(all);
        }
        return chosen;
    }

    private ImportException missingTable(List<SchemaObject> all) {
        List<String> tables = all.stream()
                .filter(one -> one.type() == SchemaObject.Type.TABLE)
                .map(SchemaObject::name)
                .toList();
        if (options.table == null || tables.isEmpty()) {
            return new ImportException("the SQLite file has no tables");
        }
        return new ImportException("the SQLite file has no table " + shown(options.table) + ". Its tables are: "
                + String.join(", ", tables));
    }

    /** These belong to the whole database, which keeps its own. */
    private void noteHeaderFields(SQLiteConnection source) throws SQLException {
        for (String pragma : List.of("user_version", "application_id")) {
            long value = Queries.list(source, "PRAGMA " + pragma, row -> row.getLong(1))
                    .get(0);
            if (value != 0) {
                plan.notes()
                        .add("the file's " + pragma + " was left out. To take it over, run: PRAGMA " + pragma + " = "
                                + value);
            }
        }
    }

    private static void checkNameIsFree(SchemaObject wanted, Set<Name> taken) {
        if (taken.contains(Name.of(wanted))) {
            throw new ImportException(
                    "the database already has " + shown(wanted.name()) + ". Use --table NAME to import"
                            + " one table of the file, or to add its rows to the existing table");
        }
    }

    /** A name as SQLite compares it. Triggers have a namespace of their own. */
    private record Name(String inLowerCase, boolean isTrigger) {
        static Name of(SchemaObject object) {
            return new Name(AsciiCase.lower(object.name()), object.type() == SchemaObject.Type.TRIGGER);
        }
    }

    /** A foreign key needs its parent table and that table's unique index before any row. The rest follows the rows. */
    private void create(SQLiteConnection source, List<SchemaObject> objects, boolean checksForeignKeys)
            throws SQLException, IOException {
        Predicate<SchemaObject> isTable = object -> object.type() == SchemaObject.Type.TABLE;
        Predicate<SchemaObject> precedesRows =
                isTable.or(object -> checksForeignKeys && object.sql().startsWith("CREATE UNIQUE INDEX"));
        objects.stream().filter(precedesRows).forEach(object -> plan.addStatement(object.sql()));
        for (SchemaObject table : objects.stream().filter(isTable).toList()) {
            copyTable(source, table);
        }
        objects.stream().filter(precedesRows.negate()).forEach(object -> plan.addStatement(object.sql()));
    }

    private void copyTable(SQLiteConnection source, SchemaObject definition) throws SQLException, IOException {
        String name = definition.name();
        if (isVirtual(definition, module -> !module.hasOwnRows())) {
            return;
        }
        checkIsCopyable(definition);
        List<ImportResult.Column> columns = columns(source, name);
        List<String> names =
                new ArrayList<>(columns.stream().map(ImportResult.Column::name).toList());
        String rowid = rowidAlias(source, definition);
        if (rowid != null) {
            names.add(rowid); // a full-text index may refer to it
        }
        if (isVirtual(definition, VirtualTableModule::isFts5)) {
            copyFullTextOptions(source, name);
        }
        FirstRows firstRows = new FirstRows(options);
        ImportPlan.Rows rows = copy(source, name, names, names, firstRows);
        plan.insert(rows);
        report(rows, true, columns, firstRows);
        if (TableDefinition.hasAutoincrement(definition.sql())) {
            copySequence(source, name);
        }
    }

    private void copySequence(SQLiteConnection source, String table) throws SQLException {
        String query = "SELECT seq FROM sqlite_sequence WHERE name = ? LIMIT 1";
        for (long last : Queries.list(source, query, row -> row.getLong(1), table)) {
            plan.addStatement("DELETE FROM sqlite_sequence WHERE name = " + Token.literal(table));
            plan.addStatement("INSERT INTO sqlite_sequence VALUES(" + Token.literal(table) + ", " + last + ")");
        }
    }

    private static void checkIsCopyable(SchemaObject table) {
        if (isVirtual(table, module -> module.isContentless() || module.hasLanguageColumn())) {
            throw new ImportException("the full-text table " + shown(table.name())
                    + " can't be copied, because it stores no content or uses the languageid option."
                    + " Import the other tables with --table NAME, or use load for the whole file");
        }
    }

    private static boolean isVirtual(SchemaObject table, Predicate<VirtualTableModule> kind) {
        return VirtualTableModule.of(table).filter(kind).isPresent();
    }

    /** FTS5 keeps options such as its rank function in a shadow table, not in its definition. */
    private void copyFullTextOptions(SQLiteConnection source, String table) throws SQLException {
        String query =
                "SELECT quote(k) || ', ' || quote(v) FROM " + quoted(table + "_config") + " WHERE k <> 'version'";
        for (String option : Queries.list(source, query, row -> row.getString(1))) {
            plan.addStatement("INSERT INTO " + quoted(table) + "(" + quoted(table) + ", rank) VALUES(" + option + ")");
        }
    }

    private void report(ImportPlan.Rows rows, boolean created, List<ImportResult.Column> columns, FirstRows firstRows) {
        List<Integer> positions = IntStream.range(0, columns.size()).boxed().toList();
        long count = rows.last() - rows.first() + 1;
        plan.addTable(new ImportResult.Table(rows.table(), created, count, columns, firstRows.select(positions)));
    }

    /** Returns the name under which the rowid is copied; null if there is no rowid, or columns hide all its names. */
    private static @Nullable String rowidAlias(SQLiteConnection source, SchemaObject table) throws SQLException {
        SchemaReader schema = SchemaReader.of(source);
        boolean hasRowid = table.isVirtualTable()
                ? isVirtual(table, VirtualTableModule::isFullText)
                : schema.table(table).hasRowid();
        if (!hasRowid) {
            return null;
        }
        String name = schema.rowidName(table);
        return name != null && TableDefinition.ROWID_ALIASES.contains(name) ? name : null;
    }

    private void fill(SQLiteConnection source, SchemaObject table, TargetTable existing, boolean checksForeignKeys)
            throws SQLException, IOException {
        checkIsCopyable(table);
        List<String> from = new ArrayList<>();
        List<ImportResult.Column> to = new ArrayList<>();
        for (ImportResult.Column column : columns(source, table.name())) {
            TableColumn target = existing.find(column.name());
            if (target == null && !options.ignoreUnknown) {
                throw new ImportException("table " + shown(table.name()) + " has no column " + shown(column.name())
                        + ". Use --ignore-unknown to leave it out");
            } else if (target != null && !target.generated()) {
                from.add(column.name());
                to.add(TargetTable.reported(target));
            }
        }
        if (from.isEmpty()) {
            throw new ImportException("the file has no columns to import");
        }
        FirstRows firstRows = new FirstRows(options);
        List<String> names = to.stream().map(ImportResult.Column::name).toList();
        ImportPlan.Rows rows = copy(source, table.name(), from, names, firstRows);
        plan.fill(existing, rows, checksForeignKeys);
        report(rows, false, to, firstRows);
    }

    private static List<ImportResult.Column> columns(SQLiteConnection source, String table) throws SQLException {
        return SchemaReader.of(source).columns(table).stream()
                .filter(column -> column.kind() == TableColumn.Kind.ORDINARY)
                .map(column -> new ImportResult.Column(column.name(), column.type()))
                .toList();
    }

    /** Appends a table's rows to the row file. Each column in {@code from} is for the one at its place in {@code to}. */
    private ImportPlan.Rows copy(
            SQLiteConnection source, String table, List<String> from, List<String> to, FirstRows firstRows)
            throws SQLException, IOException {
        if (from.size() > RowFile.MAX_COLUMNS) {
            throw new ImportException("table " + shown(table) + " has too many columns to import. Use load instead");
        }
        long first = file.rows() + 1;
        appendRows(source, table, from, firstRows);
        file.widen(from.size());
        Map<String, String> values = new LinkedHashMap<>();
        for (String name : to) {
            values.put(name, RowFile.column(values.size()));
        }
        return new ImportPlan.Rows(
                table, values, first, file.rows(), (row, number) -> "row " + number + " of table " + shown(table));
    }

    private void appendRows(SQLiteConnection source, String table, List<String> from, FirstRows firstRows)
            throws SQLException, IOException {
        boolean isUtf8 =
                Queries.list(source, "PRAGMA encoding", row -> row.getString(1)).contains("UTF-8");
        String columns = from.stream().map(Token::quoted).collect(Collectors.joining(", "));
        try (PreparedStatement select = source.prepareStatement("SELECT " + columns + " FROM " + quoted(table));
                ResultSet row = select.executeQuery()) {
            @Nullable Object[] values = new Object[from.size()];
            for (long number = 1; row.next(); number++) {
                for (int i = 0; i < values.length; i++) {
                    Object value = row.getObject(i + 1);
                    // Java has replaced bytes that are not valid UTF-8, which SQLite keeps.
                    boolean isAltered = isUtf8 && value instanceof String text && text.indexOf('\uFFFD') >= 0;
                    values[i] = isAltered ? new RowFile.RawText(row.getBytes(i + 1)) : value;
                }
                file.add(number, values);
                firstRows.add(values);
            }
        }
    }
}
