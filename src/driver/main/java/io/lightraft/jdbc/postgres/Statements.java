package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.Cursor.Name;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Interprets the statements that define a schema. */
final class Statements {

    /** Works on a query in PostgreSQL's SQL. */
    interface Queries {
        /** Returns it in SQLite's SQL. A view's query must compute a random value only once for each row. */
        String rewrite(String query, boolean isView) throws SQLException;

        List<ResultTypes.Copied> types(String query) throws SQLException;

        TableColumn.Catalog catalog() throws SQLException;
    }

    /** What changes nothing that a program could see in its rows. */
    private static final String[] WITHOUT_EFFECT = {
        "COMMENT ON",
        "GRANT",
        "REVOKE",
        "ALTER DEFAULT PRIVILEGES",
        "CREATE SCHEMA",
        "CREATE EXTENSION",
        "DROP EXTENSION",
        "CREATE STATISTICS",
        "DROP STATISTICS"
    };

    private static final String ENUM = "ENUM ";

    private static final String[] TEMPORARY = {"TEMP", "TEMPORARY", "LOCAL TEMPORARY", "GLOBAL TEMPORARY"};

    private final Tables tables;
    private final Schema schema;
    private final Queries queries;

    Statements(Tables tables, Queries queries) {
        this.tables = tables;
        this.queries = queries;
        schema = tables.schema;
    }

    static boolean isWithoutEffect(String sql) throws SQLException {
        Cursor words = new Cursor(sql);
        if (words.accept("ALTER SCHEMA", "ALTER DATABASE", "ALTER VIEW")) {
            words.name();
            return words.sees("OWNER TO");
        } else if (words.accept("CREATE CAST")) { // so that texts can be stored in enum columns, as they can here
            words.group();
            return words.sees("WITH INOUT");
        } else if (words.sees("CREATE SCHEMA")) {
            words.accept("CREATE");
            words.until("CREATE");
            return words.isAtEnd();
        }
        return words.sees(WITHOUT_EFFECT);
    }

    /** Reads the words CREATE TEMP TABLE, and returns whether a statement begins with them. */
    static boolean acceptTemporaryTable(Cursor words) {
        return words.accept("CREATE") && words.accept(TEMPORARY) && words.accept("TABLE");
    }

    void run(String sql) throws SQLException {
        Cursor words = new Cursor(sql);
        if (words.accept("CREATE")) {
            create(words, sql);
        } else if (words.accept("ALTER")) {
            alter(words);
        } else if (words.accept("DROP")) {
            drop(words, sql);
        } else if (words.accept("TRUNCATE TABLE", "TRUNCATE")) {
            truncate(words);
        } else {
            throw unknown(words);
        }
    }

    private static Refusal unknown(Cursor words) {
        if (words.sees("DO", "CALL", "FUNCTION", "PROCEDURE", "TRIGGER", "RULE", "ALIAS")) {
            return words.refusal(
                    "Write plain statements or a trigger in SQLite's SQL, move the code into the application,"
                            + " or import the database.");
        }
        return words.refusal("Use tables, views, indexes, sequences and enums, or import the database.");
    }

    private void create(Cursor words, String sql) throws SQLException {
        boolean replaces = words.accept("OR REPLACE");
        String lifetime = words.accept(TEMPORARY) ? "TEMP " : "";
        words.accept("UNLOGGED", "MEMORY", "CACHED");
        Cursor created = words.ahead();
        try {
            create(words, sql, lifetime, replaces);
        } catch (SQLSyntaxErrorException e) {
            if (lifetime.isEmpty() && created.accept("TABLE", "VIEW", "SEQUENCE", "TYPE")) {
                created.accept("IF NOT EXISTS");
                tables.refuseIfInAnotherSchema(created.qualifiedName()); // SQLite says only that the name exists
            }
            throw e;
        }
    }

    private void create(Cursor words, String sql, String lifetime, boolean replaces) throws SQLException {
        if (words.accept("TABLE")) {
            createTable(words, lifetime + "TABLE");
        } else if (words.accept("VIEW")) {
            createView(words, lifetime + "VIEW", replaces);
        } else if (words.sees("INDEX", "UNIQUE INDEX")) {
            boolean isUnique = words.accept("UNIQUE");
            words.expect("INDEX");
            new Indexes(tables).create(words, isUnique, Indexes.standsForConstraint(sql));
        } else if (words.accept("SEQUENCE")) {
            boolean ifMissing = words.accept("IF NOT EXISTS");
            Name name = words.qualifiedName();
            if (!ifMissing || !tables.isCreated(name)) {
                tables.sequences.create(name.name(), tables.path.commentFor(name), words);
            }
        } else if (words.accept("SCHEMA")) {
            words.accept("IF NOT EXISTS");
            words.accept("AUTHORIZATION");
            String name = words.word();
            words.until("CREATE", "GRANT");
            if (!words.isAtEnd()) {
                throw words.refusal("Create the schema first, and then each object with a statement of its own.");
            }
            if (!name.equalsIgnoreCase(SearchPath.PUBLIC) && !schema.has(SearchPath.recordOf(name))) {
                tables.enums.create(SearchPath.recordOf(name), " ", List.of());
            }
        } else if (words.accept("TYPE")) {
            Name name = words.qualifiedName();
            words.expect("AS ENUM");
            tables.enums.create(
                    name.name(), tables.path.commentFor(name), words.group().words());
        } else if (words.sees("VIRTUAL TABLE") || (words.sees("TRIGGER") && !CreateTable.mentions(sql, "EXECUTE"))) {
            String timed = Clocks.inTrigger(
                    sql, queries.catalog(), tables.castsOfDefaults().times.zones());
            schema.runTyped(new TriggerValues(tables).round(timed)); // SQLite's own
        } else {
            throw unknown(words);
        }
    }

    private void createTable(Cursor words, String kind) throws SQLException {
        boolean ifMissing = words.accept("IF NOT EXISTS");
        Name name = words.qualifiedName();
        boolean isTemporary = !kind.equals("TABLE");
        if (ifMissing && (isTemporary ? schema.findTemporaryTable(name.name()).isPresent() : tables.isCreated(name))) {
            return;
        }
        if (!words.accept("AS")) {
            tables.create(kind, name, words);
        } else if (!isTemporary) {
            createTableAs(name, words);
        } else { // a temporary table may hide one that its query reads
            schema.run("CREATE " + kind + " " + quote(name.name()) + " AS " + query(words, /* isView= */ false));
        }
    }

    /** SQLite would erase the columns' types. A view shows those that aren't computed, with BLOB for mixed values. */
    private void createTableAs(Name table, Cursor words) throws SQLException {
        String written = words.ahead().rest();
        List<ResultTypes.Copied> inferred = queries.types(written);
        schema.run("CREATE TEMP VIEW copied_rows AS " + query(words, /* isView= */ false));
        List<String> names = schema.columns("copied_rows");
        List<String> shown = schema.names("SELECT iif(type = 'BLOB', '', type) FROM pragma_table_info('copied_rows')");
        schema.run("DROP VIEW temp.copied_rows");
        boolean isTyped = inferred.size() == names.size();
        List<String> columns = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            columns.add(column(names.get(i), isTyped ? inferred.get(i).type() : DataType.UNKNOWN, shown.get(i)));
        }
        CreateTable copy = Objects.requireNonNull(
                CreateTable.parse("CREATE TABLE " + tables.head(table) + "(" + String.join(", ", columns) + ")"));
        TableEdit edit = new TableEdit(table.name(), copy, tables);
        for (int i = 0; isTyped && i < names.size(); i++) {
            if (!inferred.get(i).limit().isEmpty()) {
                edit.setType(copy.columns().get(i), typeOf(inferred.get(i)));
            }
        }
        schema.run(copy.sql());
        schema.run(queries.rewrite(
                "INSERT INTO " + quote(table.name()) + " SELECT * FROM (" + written + ")", /* isView= */ false));
    }

    private static String column(String name, DataType selected, String shown) {
        String type = selected.size().name(); // as in PostgreSQL, without a length or scale
        // Of a UNION of integers and decimals, SQLite shows the first.
        boolean isInferred = !type.isEmpty()
                && (DeclaredType.of(shown).mayBeComputed()
                        || DataType.of(shown).kind() != DataType.of(type).kind());
        Optional<String> kindOfTime = selected.isTemporal() ? selected.check(name) : Optional.empty();
        return quote(name) + " " + (isInferred ? type : shown)
                + kindOfTime.map(check -> " " + check).orElse("");
    }

    /** Only its limit tells an enum from a text, and names the type of an array's elements. */
    private DataType typeOf(ResultTypes.Copied source) throws SQLException {
        if (source.limit().startsWith(ENUM)) {
            return tables.enums.find(source.limit().substring(ENUM.length())).orElse(source.type());
        }
        return source.type().is(DataType.Kind.ARRAY)
                ? DataType.arrayOf(DataType.ofElementsIn(source.limit()))
                : source.type();
    }

    private void createView(Cursor words, String kind, boolean replaces) throws SQLException {
        boolean ifMissing = words.accept("IF NOT EXISTS");
        Name view = words.qualifiedName();
        String name = quote(view.name());
        String columns = words.until("AS");
        words.expect("AS");
        boolean exists = (ifMissing || replaces) && tables.isCreated(view);
        if (exists && ifMissing) {
            return;
        }
        String head = tables.head(view) + RenamedLabel.commentFor(words.ahead().rest());
        String body = columns + " AS " + query(words, /* isView= */ true);
        if (exists && !tables.dependents.of(view.name(), Create.Kind.VIEW).isEmpty()) {
            pinViewsOn(view.name(), body);
        }
        if (replaces) {
            schema.run("DROP VIEW IF EXISTS " + name);
        }
        schema.run("CREATE " + kind + (ifMissing ? " IF NOT EXISTS " : " ") + head + body);
        schema.rows("SELECT * FROM " + name + " LIMIT 0"); // SQLite would accept a query that can't run
        if (replaces) {
            tables.dependents.checkViewsOf(view.name());
        }
    }

    /** Keeps other views from seeing the columns that a view gains, or their new order. */
    private void pinViewsOn(String view, String newBody) throws SQLException {
        schema.run("CREATE TEMP VIEW replacing_view " + newBody);
        List<String> columns = schema.columns("replacing_view");
        schema.run("DROP VIEW temp.replacing_view");
        List<String> old = schema.columns(view);
        for (int i = 0; i < columns.size(); i++) {
            if (i >= old.size() || !SqlNames.same(columns.get(i), old.get(i))) {
                ViewNames.pin(tables, view, Optional.empty(), columns.get(i));
            }
        }
    }

    /** Reads the rest as a query. SQLite allows no parentheses around it. */
    private String query(Cursor words, boolean isView) throws SQLException {
        String from = words.sees("(") ? "SELECT * FROM " : "";
        return queries.rewrite(from + words.rest(), isView);
    }

    private void alter(Cursor words) throws SQLException {
        if (!words.sees("TABLE", "SEQUENCE", "TYPE", "INDEX")) {
            throw unknown(words);
        }
        String kind = SqlNames.upper(words.word());
        boolean ifExists = words.accept("IF EXISTS");
        words.accept("ONLY");
        Name target = words.qualifiedName();
        String name = target.name();
        if (words.sees("OWNER TO")) { // pg_dump says TABLE also for a sequence or a view
            return;
        }
        boolean exists = tables.exists(target, ifExists);
        if (kind.equals("INDEX")) {
            words.expect("RENAME TO");
            new Indexes(tables).rename(name, words.word(), ifExists);
        } else if (kind.equals("TYPE")) {
            tables.enums.alter(name, words);
        } else if (kind.equals("TABLE") && (exists || !ifExists)) {
            new AlterTable(tables, name).run(words);
        } else if (exists || !ifExists) {
            alterSequence(name, words);
        }
    }

    private void alterSequence(String name, Cursor words) throws SQLException {
        if (!words.accept("RENAME TO")) {
            tables.sequences.alter(name, words);
            return;
        }
        String newName = words.word();
        words.expectEnd();
        tables.sequences.copy(name, newName);
        replaceDefaults(name, (edit, column) -> column.add("DEFAULT " + Sequences.asDefault(newName)));
        schema.run("DROP TABLE " + quote(name));
    }

    /** Removes each default that draws from a sequence, and then changes its column. */
    private void replaceDefaults(String sequence, BiConsumer<TableEdit, Column> change) throws SQLException {
        for (String table : tables.sequences.users(sequence)) {
            tables.rebuild(table, edit -> {
                for (Column column : edit.table.columns()) {
                    if (Sequences.of(column).filter(sequence::equalsIgnoreCase).isPresent()) {
                        column.remove("DEFAULT");
                        change.accept(edit, column);
                    }
                }
            });
        }
    }

    private void drop(Cursor words, String sql) throws SQLException {
        if (words.sees("TRIGGER")) {
            schema.run(new Cursor(sql).until("ON"));
            return;
        } else if (words.sees("FUNCTION IF EXISTS", "PROCEDURE IF EXISTS")) {
            return;
        } else if (!words.sees("TABLE", "VIEW", "INDEX", "SEQUENCE", "TYPE")) {
            throw unknown(words);
        }
        String kind = SqlNames.upper(words.word());
        words.accept("CONCURRENTLY");
        boolean ifExists = words.accept("IF EXISTS");
        List<Name> written = names(words);
        ifExists |= words.accept("IF EXISTS"); // H2's place for it
        boolean cascades = words.accept("CASCADE CONSTRAINTS", "CASCADE");
        words.accept("RESTRICT");
        words.expectEnd();
        List<String> names = new ArrayList<>();
        for (Name name : written) {
            // An enum is stored as a view. Without IF EXISTS, this is how Flyway and Liquibase drop all that they see.
            boolean sparesEnum = ifExists
                    && kind.equals("VIEW")
                    && tables.enums.find(name.name()).isPresent();
            if (!sparesEnum && tables.exists(name, ifExists)) {
                names.add(name.name());
            } else if (!ifExists) {
                String message = "no such " + kind.toLowerCase(Locale.ROOT) + ": " + name.name();
                throw new SQLSyntaxErrorException(message, "42S02");
            }
        }
        if (kind.equals("TABLE")) {
            tables.drop(names, cascades);
        } else {
            for (String name : names) {
                dropOne(kind, name, names, cascades);
            }
        }
    }

    private static List<Name> names(Cursor words) throws SQLException {
        List<Name> names = new ArrayList<>();
        do {
            words.accept("ONLY");
            names.add(words.qualifiedName());
        } while (words.accept(","));
        return names;
    }

    /** @param all what the statement drops */
    private void dropOne(String kind, String name, List<String> all, boolean cascades) throws SQLException {
        switch (kind) {
            case "TYPE" -> tables.enums.drop(name);
            case "SEQUENCE" -> dropSequence(name, cascades);
            case "INDEX" -> new Indexes(tables).drop(name);
            default -> {
                for (Dependents.Dependent view : tables.dependents.of(name, Create.Kind.VIEW)) {
                    if (all.stream().noneMatch(other -> SqlNames.same(other, view.name()))) {
                        tables.dependents.dropViews(List.of(view), name, cascades);
                    }
                }
                schema.run("DROP VIEW IF EXISTS " + quote(name)); // it may have gone with an earlier one
            }
        }
    }

    private void dropSequence(String name, boolean cascades) throws SQLException {
        tables.sequences.alter(name, new Cursor("")); // fails for an ordinary table
        for (String table : tables.sequences.users(name)) {
            Dependents.checkCascades(cascades, "a default in " + table, name);
        }
        replaceDefaults(name, TableEdit::stopGenerating);
        schema.run("DROP TABLE " + quote(name));
    }

    private void truncate(Cursor words) throws SQLException {
        List<String> names = new ArrayList<>();
        for (Name name : names(words)) {
            if (!tables.exists(name, false)) {
                throw new SQLSyntaxErrorException("no such table: " + name.name(), "42S02");
            }
            names.add(name.name());
        }
        boolean restarts = words.accept("RESTART IDENTITY");
        words.accept("CONTINUE IDENTITY");
        boolean cascades = words.accept("CASCADE");
        words.accept("RESTRICT");
        words.expectEnd();
        for (int i = 0; i < names.size(); i++) {
            for (String child : tables.dependents.children(names.get(i))) {
                if (names.stream().noneMatch(name -> SqlNames.same(name, child))) {
                    Dependents.checkCascades(cascades, "a foreign key of " + child, "the rows of " + names.get(i));
                    names.add(child);
                }
            }
        }
        tables.empty(names);
        for (String name : restarts ? names : List.<String>of()) {
            for (String sequence : Sequences.of(schema.table(name))) {
                tables.sequences.restartIfOwned(sequence);
            }
        }
    }
}
