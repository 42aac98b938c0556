package io.lightraft.backup.dump;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.NativeLibrary;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableClause;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a copy of the database into one that needs neither Lightraft's collation nor its functions, so that any program
 * with SQLite can read, check and write it. All rows keep their values and rowids.
 */
public final class PlainDatabase {

    private static final String SAVED_ROWS = "temp._lightraft_rows";

    private final Connection connection;
    private final SchemaReader schema;
    private final List<SchemaObject> objects;
    private final PlainSql plain;
    private final List<String> notes = new ArrayList<>();

    /** The objects in which something was replaced. */
    private final List<String> rewritten = new ArrayList<>();

    private PlainDatabase(Connection connection) throws SQLException {
        this.connection = connection;
        schema = SchemaReader.of(connection);
        objects = schema.objects().stream()
                .filter(object -> !object.isInternal() && !object.isVirtualTable())
                .toList();
        plain = new PlainSql(connection, objects);
    }

    /** Whether a database needs no conversion. The connection must have Lightraft's functions. */
    public static boolean isPlain(Connection connection) throws SQLException {
        PlainDatabase database = new PlainDatabase(connection);
        return database.objects.stream().noneMatch(database::needsChange);
    }

    /** Converts a file that nobody else uses, and returns notes on what has changed. */
    public static List<String> convert(Path copy) throws IOException {
        NativeLibrary.load(Path.of(System.getProperty("java.io.tmpdir")));
        try (Connection connection = SqliteConnections.openScratchCopy(copy)) {
            return new PlainDatabase(connection).convert();
        } catch (SQLException e) {
            throw new IOException("can't convert the backup for plain SQLite: " + SqlErrors.message(e), e);
        }
    }

    private List<String> convert() throws SQLException {
        execute("PRAGMA foreign_keys = OFF");
        execute("PRAGMA ignore_check_constraints = ON");
        execute("PRAGMA temp_store = FILE");
        execute("BEGIN");
        // A table or view takes its indexes and triggers with it.
        Set<String> recreated = new HashSet<>();
        for (SchemaObject object : objects) {
            if (object.isTableOrView() && needsChange(object)) {
                recreated.add(AsciiCase.lower(object.name()));
                if (object.isStoredTable()) {
                    rebuild(schema.table(object));
                } else {
                    recreate(object);
                }
            }
        }
        for (SchemaObject object : objects) {
            if (!object.isTableOrView()
                    && (needsChange(object) || recreated.contains(AsciiCase.lower(object.table())))) {
                recreate(object);
            }
        }
        execute("COMMIT");
        if (!rewritten.isEmpty()) {
            notes.add(
                    "these now use SQLite's own collation and functions, so that comparisons and foreign keys ignore only the case of A to Z: "
                            + String.join(", ", rewritten));
        }
        return notes;
    }

    private boolean needsChange(SchemaObject object) {
        String sql = object.sql();
        // Elsewhere in a table, vector(3) is a type.
        Stream<String> expressions =
                object.isStoredTable() ? TableClause.allIn(sql).stream().map(TableClause::expression) : Stream.of(sql);
        return expressions.anyMatch(plain::callsAddedFunction)
                || !plain.rewrite(sql).equals(sql);
    }

    private String rewrite(String name, String sql) {
        String result = plain.rewrite(sql);
        if (!result.equals(sql)) {
            rewritten.add(name);
        }
        return result;
    }

    /** Recreates an index, a view or a trigger. A view that can't work stays, because others may refer to it. */
    private void recreate(SchemaObject object) throws SQLException {
        execute("DROP " + object.type() + " IF EXISTS " + quoted(object.name()));
        String sql = rewrite(object.name(), object.sql());
        if (plain.callsAddedFunction(sql)) {
            if (object.type() != SchemaObject.Type.VIEW) {
                notes.add("left out, because SQLite lacks a function: " + object.sql());
                return;
            }
            notes.add("the view " + object.name() + " can't be read, because SQLite lacks one of its functions");
        }
        try {
            execute(sql);
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.CONSTRAINT)) {
                throw e;
            }
            notes.add("left out, because its rows are no longer unique: " + object.sql());
        }
    }

    private void rebuild(TableDefinition table) throws SQLException {
        String name = table.name();
        List<Long> sequence = table.hasAutoincrement()
                ? Queries.list(
                        connection, "SELECT seq FROM sqlite_sequence WHERE name = ?", row -> row.getLong(1), name)
                : List.of();
        // The plus keeps SQLite from giving the saved columns an affinity.
        String values = columnNames(table, table.columns().stream())
                .map(column -> "+" + column + " AS " + column)
                .collect(Collectors.joining(", "));
        execute("CREATE TABLE " + SAVED_ROWS + " AS SELECT " + values + " FROM " + quoted(name));

        String sql = rewrite(name, without(name, table.sql(), this::cannotBeRewritten));
        refill(table, sql);
        String satisfied = without(name, sql, clause -> isViolated(table, clause));
        if (!satisfied.equals(sql)) {
            refill(table, satisfied);
        }

        execute("DROP TABLE " + SAVED_ROWS);
        for (long last : sequence) {
            execute("DELETE FROM sqlite_sequence WHERE name = " + literal(name));
            execute("INSERT INTO sqlite_sequence VALUES(" + literal(name) + ", " + last + ")");
        }
    }

    /** A similar function won't do for a generated column, whose values must stay. */
    private boolean cannotBeRewritten(TableClause clause) {
        String expression = clause.expression();
        return plain.callsAddedFunction(clause.kind() == TableClause.Kind.AS ? expression : plain.rewrite(expression));
    }

    /** Whether the refilled table breaks a CHECK, or a generated column has other values than before. */
    private boolean isViolated(TableDefinition table, TableClause clause) throws SQLException {
        String rows = quoted(table.name());
        return switch (clause.kind()) {
            case DEFAULT -> false;
            case CHECK -> exists("SELECT 1 FROM " + rows + " WHERE NOT " + clause.expression());
            case AS -> {
                String columns = columnNames(table, table.columns().stream())
                        .map(column -> column + " COLLATE BINARY")
                        .collect(Collectors.joining(", "));
                yield exists(
                        "SELECT " + columns + " FROM " + SAVED_ROWS + " EXCEPT SELECT " + columns + " FROM " + rows);
            }
        };
    }

    private boolean exists(String query) throws SQLException {
        return !Queries.list(connection, query + " LIMIT 1", ResultSet::getRow).isEmpty();
    }

    private interface ClauseFilter {
        boolean matches(TableClause clause) throws SQLException;
    }

    private String without(String table, String definition, ClauseFilter filter) throws SQLException {
        String sql = definition;
        List<TableClause> clauses = TableClause.allIn(definition);
        for (int i = clauses.size() - 1; i >= 0; i--) {
            TableClause clause = clauses.get(i);
            if (filter.matches(clause)) {
                notes.add("left out of the table " + table + ", whose values stay: "
                        + definition.substring(clause.start(), clause.end()));
                sql = clause.removeFrom(sql);
            }
        }
        return sql;
    }

    private void refill(TableDefinition table, String definition) throws SQLException {
        execute("DROP TABLE " + quoted(table.name()));
        execute(definition);
        Stream<TableColumn> stored = schema.columns(table.name()).stream().filter(column -> !column.generated());
        String columns = columnNames(table, stored).collect(Collectors.joining(", "));
        execute("INSERT OR ABORT INTO " + quoted(table.name()) + "(" + columns + ") SELECT " + columns + " FROM "
                + SAVED_ROWS);
    }

    /** Returns the quoted names, after that of the rowid, to which a full-text index may refer. */
    private static Stream<String> columnNames(TableDefinition table, Stream<TableColumn> columns) {
        return Stream.concat(Stream.ofNullable(table.separateRowid()), columns.map(TableColumn::name))
                .map(Token::quoted);
    }

    private void execute(String sql) throws SQLException {
        SqliteConnections.execute(connection, sql);
    }
}
