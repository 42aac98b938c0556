package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.Cursor.Name;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates, rebuilds and drops tables, and what depends on them. */
final class Tables {

    /** Changes a table's definition. */
    interface Change {
        void apply(TableEdit edit) throws SQLException;
    }

    /** What an expression is a part of. */
    private enum Use {
        STORED,
        INDEXED,
        UNIQUE
    }

    private static final String TEMPORARY = "pg_temp";

    final Schema schema;
    final Sequences sequences;
    final Enums enums;
    final Casts casts;
    final Dependents dependents;
    final SearchPath path;

    /** That of the statement. Liquibase and Hibernate also alter tables in SQLite's. */
    final Dialect dialect;

    private final DeferredChecks deferredChecks;
    private @Nullable Casts castsOfDefaults;

    Tables(Schema schema, Casts casts, SearchPath path, Dialect dialect) {
        this.dialect = dialect;
        this.path = path;
        dependents = new Dependents(schema);
        deferredChecks = new DeferredChecks(schema, dependents);
        this.schema = schema;
        this.casts = casts;
        sequences = new Sequences(schema);
        enums = new Enums(this);
    }

    /**
     * Whether an object has this name. Refuses if it is in a schema that the name may not mean.
     *
     * @param isConditional whether the statement has IF EXISTS
     */
    boolean exists(Name name, boolean isConditional) throws SQLException {
        if (schema.rows("SELECT 1 FROM sqlite_temp_schema WHERE name = ? COLLATE NOCASE", name.name())
                .isEmpty()) {
            return exists(name, path, isConditional);
        } else if (!name.schema().matches("(?i)|" + TEMPORARY)) {
            throw new Refusal(
                    "Telling " + name.schema() + "." + name.name() + " from a TEMP object",
                    "Lightraft has no schemas, and a TEMP object has this name. Drop that first.");
        }
        return true;
    }

    /** Like {@link #exists}, for IF NOT EXISTS and OR REPLACE. */
    boolean isCreated(Name name) throws SQLException {
        return exists(name, path.first(), true);
    }

    /** Refuses a new object whose name is taken in another schema, where PostgreSQL would have both. */
    void refuseIfInAnotherSchema(Name created) throws SQLException {
        isCreated(created);
    }

    /** An index is in the schema of its table. */
    private boolean exists(Name name, SearchPath searched, boolean isConditional) throws SQLException {
        List<String> definitions = schema.names("""
                SELECT t.sql FROM sqlite_schema o JOIN sqlite_schema t ON t.name = o.tbl_name AND t.type <> 'trigger'
                WHERE o.name = ? COLLATE NOCASE AND o.type <> 'trigger'""", name.name());
        if (name.schema().equalsIgnoreCase(TEMPORARY)) { // only CREATE TABLE pg_temp.t makes a lasting table there
            return definitions.stream().anyMatch(sql -> SearchPath.schemaOf(sql).equals(Optional.of(TEMPORARY)));
        }
        for (String definition : definitions) {
            searched.check(name, definition, isConditional);
        }
        return !definitions.isEmpty();
    }

    /** Returns the words between CREATE TABLE or VIEW and the columns. */
    String head(Name created) {
        return quote(created.name()) + path.commentFor(created);
    }

    /**
     * Waits for the transactions that use these tables, their children or their sequences. A wait in the middle of a
     * rebuild would run its earlier statements again, and fail if those then change other rows.
     */
    void lock(List<String> names) throws SQLException {
        Set<String> all = new LinkedHashSet<>();
        for (String name : names) {
            Optional<CreateTable> table = schema.findTable(name);
            if (table.isPresent()) {
                all.add(name);
                all.addAll(dependents.children(name));
                Sequences.of(table.get()).forEach(all::add);
            }
        }
        for (String table : all) {
            if (schema.has(table)) { // Flyway's clean may have dropped a sequence first
                schema.run("SELECT count(*) FROM " + quote(table) + " WHERE 0 FOR UPDATE");
            }
        }
    }

    /** @param kind TABLE or TEMP TABLE */
    void create(String kind, Name name, Cursor body) throws SQLException {
        String elements = body.group().rest();
        if (body.accept("WITH")) { // storage parameters
            body.group();
        }
        body.accept("WITHOUT OIDS");
        if (!kind.equals("TABLE")) {
            body.accept("ON COMMIT DROP"); // as all TEMP tables are
        }
        if (body.accept("TABLESPACE")) {
            body.word();
        }
        String options = body.sees("WITHOUT ROWID") ? body.rest() : "";
        body.expectEnd();
        CreateTable table = CreateTable.parse("CREATE " + kind + " " + head(name) + "(" + elements + ")" + options);
        if (table == null) {
            throw new Refusal(elements, "Check its parentheses.");
        }
        TableEdit edit = new TableEdit(name.name(), table, this);
        for (Column column : List.copyOf(table.columns())) {
            edit.translate(column);
        }
        for (int i = 0; i < table.constraints().size(); i++) {
            table.constraints()
                    .set(i, Constraint.of(edit.translate(table.constraints().get(i))));
        }
        edit.completeKey();
        DefinitionChecks.requireKeys(name.name(), table, schema);
        nameConstraints(name.name(), table);
        schema.run(table.sql());
        if (table.columns().stream().anyMatch(UpdateTimes::isMarked)) {
            UpdateTimes.createTrigger(this, name.name());
        }
        for (String sequence : Sequences.of(table)) {
            sequences.connect(sequence);
        }
    }

    /** Begins to edit a table. Its constraints have the names that PostgreSQL would have given them. */
    TableEdit edit(String name) throws SQLException {
        CreateTable table = schema.table(name);
        nameConstraints(name, table);
        return new TableEdit(name, table, this);
    }

    /** A renamed table keeps the names of its constraints, so its successor gets others. */
    void nameConstraints(String name, CreateTable table) throws SQLException {
        ObjectNames.assign(
                name,
                table,
                wanted -> schema.tablesWith("CONSTRAINT " + quote(wanted)).stream()
                        .anyMatch(owner -> !SqlNames.same(owner, name)));
    }

    void rebuild(String name, Change change) throws SQLException {
        TableEdit edit = edit(name);
        change.apply(edit);
        rebuild(edit);
    }

    void rebuild(TableEdit edit) throws SQLException {
        lock(List.of(edit.name));
        Set<String> used = new LinkedHashSet<>(Sequences.of(schema.table(edit.name)));
        for (String sequence : used) {
            sequences.catchUp(sequence);
        }
        List<String> script = schema.rebuildScript(edit.name, edit.table, edit.conversions);
        if (edit.table.allConstraints().stream().anyMatch(key -> key.references(edit.name))) {
            deferredChecks.replaceOwnParent(script);
        } else {
            deferredChecks.replace(edit.name, script);
        }
        used.addAll(Sequences.of(edit.table));
        for (String sequence : used) {
            sequences.connect(sequence);
        }
    }

    /** Drops tables, which may reference each other. */
    void drop(List<String> names, boolean cascades) throws SQLException {
        lock(names);
        for (String name : names) {
            if (schema.findTemporaryTable(name).isPresent()) { // it hides the table that others depend on
                continue;
            }
            dependents.dropViews(dependents.of(name, Create.Kind.VIEW), name, cascades);
            for (String child : dependents.children(name)) {
                if (names.stream().noneMatch(other -> SqlNames.same(other, child))) {
                    Dependents.checkCascades(cascades, "a foreign key of " + child, name);
                }
            }
        }
        Set<String> used = new LinkedHashSet<>();
        for (String name : names) {
            used.addAll(schema.findTable(name).map(Sequences::of).orElse(List.of()));
        }
        for (String sequence : used) {
            sequences.catchUp(sequence);
        }
        // Sequences go last, since a table can't be rebuilt without its own.
        List<String> waiting = new ArrayList<>();
        for (String name : names) {
            boolean isSequence = used.removeIf(sequence -> SqlNames.same(name, sequence));
            waiting.add(isSequence ? waiting.size() : 0, name);
        }
        for (String name : dependents.childrenFirst(waiting)) { // SQLite may fail to drop a table whose parent is gone
            dropWithReferences(name);
        }
        for (String sequence : used) {
            sequences.release(sequence);
        }
    }

    /** A child that stays, or is in a cycle, loses its key. */
    private void dropWithReferences(String name) throws SQLException {
        for (String child : schema.findTemporaryTable(name).isEmpty() ? dependents.children(name) : List.<String>of()) {
            if (!SqlNames.same(child, name)) {
                rebuild(child, edit -> edit.table.remove(key -> key.references(name)));
            }
        }
        deferredChecks.replace(name, RebuildScript.dropKeepingChildren(name));
    }

    /** Deletes all rows of tables, whose children must be among them. */
    void empty(List<String> names) throws SQLException {
        lock(names);
        List<String> sorted = dependents.childrenFirst(names);
        boolean hasCycle = false;
        for (int i = 0; i < sorted.size(); i++) {
            List<String> later = sorted.subList(i, sorted.size()).stream()
                    .map(SqlNames::upper)
                    .toList();
            hasCycle |= dependents.children(sorted.get(i)).stream()
                    .map(SqlNames::upper)
                    .anyMatch(later::contains);
        }
        List<String> deletes = new ArrayList<>();
        sorted.forEach(table -> deletes.add("DELETE FROM " + quote(table)));
        if (hasCycle) {
            deferredChecks.defer(deletes);
        } else {
            schema.runAll(deletes);
        }
    }

    DataType typeNamed(String written) throws SQLException {
        DataType type = DataType.of(written);
        if (type.is(Kind.ARRAY) && dialect == Dialect.POSTGRESQL) {
            return DataType.arrayOf(DataType.ofElements(written));
        } else if (type.is(Kind.TIME, Kind.TIMESTAMP)) {
            return dialect == Dialect.POSTGRESQL && schema.hasRules11() ? type : type.asInEarlierRelease();
        } else if (!type.is(Kind.UNKNOWN)) {
            return type;
        }
        Cursor words = new Cursor(written);
        if (words.accept("ENUM")) { // H2's
            return DataType.ofEnum("", words.group().words());
        }
        Optional<DataType> found = enums.find(words.name());
        if (found.isEmpty() || !words.isAtEnd()) {
            throw new Refusal(written, "It is neither an enum nor a type that Lightraft has. Use text or a number.");
        }
        return found.get();
    }

    /** Returns the name for a new column. PostgreSQL puts one without quotes into lower case. */
    String columnName(String name, String written) {
        return dialect == Dialect.POSTGRESQL && name.equals(written) ? Labels.folded(name) : name;
    }

    /** Translates SQL that becomes part of a definition, and may use the columns of a table. */
    Value expression(String sql, CreateTable table) throws SQLException {
        return translate(sql, Optional.of(table), Use.STORED, castsOfRows());
    }

    /** Like {@link #expression}, for a term or the condition of an index. */
    Value indexed(String sql, CreateTable table) throws SQLException {
        return translate(sql, Optional.of(table), Use.INDEXED, castsOfRows());
    }

    /** Like {@link #indexed}, for a term of a unique index. */
    Value uniquelyIndexed(String sql, CreateTable table) throws SQLException {
        return translate(sql, Optional.of(table), Use.UNIQUE, castsOfRows());
    }

    Value defaultValue(String sql) throws SQLException {
        return translate(sql, Optional.empty(), Use.STORED, castsOfDefaults());
    }

    /** Translates the USING of an ALTER TABLE, which only this session evaluates. */
    Value newValue(String sql, CreateTable table) throws SQLException {
        return translate(sql, Optional.of(table), Use.STORED, casts);
    }

    /** Returns the casts for an index, a check or a generated column. */
    Casts castsOfRows() {
        return casts.in(Zones.Place.ROW, /* nodesKnowZones= */ false);
    }

    Casts castsOfDefaults() throws SQLException {
        if (castsOfDefaults == null) {
            castsOfDefaults = casts.in(Zones.Place.DEFAULT, schema.hasRules11());
        }
        return castsOfDefaults;
    }

    private Value translate(String sql, Optional<CreateTable> table, Use use, Casts ofPlace) throws SQLException {
        SyntaxTree tree = SyntaxTree.parseDefinition(sql, Dialect.POSTGRESQL)
                .orElseThrow(() -> Untranslated.unreadableDefinition(sql));
        List<CreateTable.Column> columns = table.map(CreateTable::columns).orElse(List.of());
        // A definition sees one table, so any qualifier is its name.
        String owner = tree.root().all(Reference.class).stream()
                .map(reference -> reference.name().qualifier())
                .max(Comparator.naturalOrder())
                .orElse("");
        Names names = new Names(
                tree, name -> columns.stream().map(CreateTable.Column::name).toList(), Optional.of(owner));
        Types.Columns declared = stored -> {
            CreateTable.Column column = columns.get(stored.index());
            return Types.Typed.of(DataType.ofColumn(column.name(), DataType.of(column.type()), column.sql())
                    .with(Declaration.of(table.orElseThrow(), column, /* isKey= */ false)));
        };
        Types types = new Types(names, declared, Dialect.POSTGRESQL, ParameterTypes.NONE);
        return new Expressions(tree, names, types, new Definition(sql, table.isEmpty(), use), ofPlace)
                .rewriteDefinition();
    }

    private final class Definition implements Expressions.Context {
        private final String sql;
        private final boolean isDefault;
        private final Use use;

        Definition(String sql, boolean isDefault, Use use) {
            this.sql = sql;
            this.isDefault = isDefault;
            this.use = use;
        }

        @Override
        public DataType typeNamed(String written) throws SQLException {
            return Tables.this.typeNamed(written);
        }

        @Override
        public String sequenceCall(Call call, String sequence) throws SQLException {
            if (!isDefault || !call.function().equals("NEXTVAL")) {
                throw new Refusal(sql, "A definition can use a sequence only as DEFAULT nextval().");
            }
            sequences.require(sequence);
            return Sequences.asDefault(sequence);
        }

        @Override
        public Optional<String> sequenceOf(String table, String column) throws SQLException {
            return schema.findTable(table)
                    .flatMap(found -> found.findColumn(column))
                    .flatMap(Sequences::of);
        }

        @Override
        public boolean mayBeIndexed(Expression value) {
            return use != Use.STORED;
        }

        @Override
        public boolean isUnique() {
            return use == Use.UNIQUE;
        }

        @Override
        public boolean likeRespectsCase() {
            return true;
        }
    }
}
