package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.Cursor.Name;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Creates, rebuilds and drops tables, and what depends on them. */
final class Tables {

    /** Changes a table's definition. */
    interface Change {
        void apply(TableEdit edit) throws SQLException;
    }

    /** Begins the name of a CHECK that is always true, and records the schema in which a table was created. */
    private static final String IN_SCHEMA = "in schema ";

    final Schema schema;
    final Sequences sequences;
    final Enums enums;
    final Casts casts;

    private final ZoneId zone;

    Tables(Schema schema, Casts casts, ZoneId zone) {
        this.schema = schema;
        this.casts = casts;
        this.zone = zone;
        sequences = new Sequences(schema);
        enums = new Enums(schema);
    }

    /** Whether a table exists. Schemas are dropped from names, so one of another schema must not be taken for it. */
    boolean exists(Name table) throws SQLException {
        if (!table.schema().isEmpty() && !table.schema().equalsIgnoreCase("temp")) {
            Optional<CreateTable> found = schema.findTable(table.name());
            if (found.isPresent() && !CreateTable.mentions(found.get().sql(), IN_SCHEMA + table.schema())) {
                throw new Refusal(
                        table.schema() + "." + table.name(),
                        "Lightraft has no schemas, and " + table.name()
                                + " was not created in this one. Leave out the schema, or choose another name.");
            }
        }
        return !schema.columns(table.name()).isEmpty();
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
        CreateTable table =
                CreateTable.parse("CREATE " + kind + " " + quote(name.name()) + " (" + elements + ")" + options);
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
        if (!name.schema().isEmpty()) {
            table.constraints().add(Constraint.of("CONSTRAINT " + quote(IN_SCHEMA + name.schema()) + " CHECK (TRUE)"));
        }
        edit.completeKey();
        ObjectNames.assign(name.name(), table);
        schema.run(table.sql());
        for (String sequence : Sequences.of(table)) {
            sequences.connect(sequence);
        }
    }

    /** Begins to edit a table. Its constraints have the names that PostgreSQL would have given them. */
    TableEdit edit(String name) throws SQLException {
        CreateTable table = schema.table(name);
        ObjectNames.assign(name, table);
        return new TableEdit(name, table, this);
    }

    void rebuild(String name, Change change) throws SQLException {
        TableEdit edit = edit(name);
        change.apply(edit);
        rebuild(edit);
    }

    void rebuild(TableEdit edit) throws SQLException {
        Set<String> used = new LinkedHashSet<>(Sequences.of(schema.table(edit.name)));
        for (String sequence : used) {
            sequences.catchUp(sequence);
        }
        ObjectNames.assign(edit.name, edit.table);
        schema.rebuild(edit.name, edit.table, edit.conversions);
        used.addAll(Sequences.of(edit.table));
        for (String sequence : used) {
            sequences.connect(sequence);
        }
    }

    /** Drops tables, which may reference each other. */
    void drop(List<String> names, boolean cascades) throws SQLException {
        for (String name : names) {
            dropViews(name, view -> true, cascades);
            for (String child : schema.children(name)) {
                if (names.stream().noneMatch(other -> SqlNames.same(other, child))) {
                    checkCascades(cascades, "a foreign key of " + child, name);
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
        while (!waiting.isEmpty()) {
            dropAfterChildren(waiting.remove(0), waiting);
        }
        for (String sequence : used) {
            sequences.release(sequence);
        }
    }

    /** SQLite may fail to drop a table whose parent is gone. A child that stays, or is in a cycle, loses its key. */
    private void dropAfterChildren(String name, List<String> waiting) throws SQLException {
        for (String child : schema.children(name)) {
            if (waiting.removeIf(other -> SqlNames.same(other, child))) {
                dropAfterChildren(child, waiting);
            }
        }
        for (String child : schema.children(name)) {
            if (!SqlNames.same(child, name)) {
                rebuild(child, edit -> edit.table.remove(key -> key.references(name)));
            }
        }
        for (String sql : RebuildScript.dropKeepingChildren(name)) {
            schema.run(sql);
        }
    }

    /** Drops those views of a table or view whose definitions match, and their views. */
    void dropViews(String name, Predicate<String> which, boolean cascades) throws SQLException {
        for (Map.Entry<String, String> view : schema.viewsOf(name).entrySet()) {
            if (which.test(view.getValue())) {
                checkCascades(cascades, "the view " + view.getKey(), name);
                schema.run("DROP VIEW IF EXISTS " + quote(view.getKey()));
                dropViews(view.getKey(), other -> true, true);
            }
        }
    }

    static void checkCascades(boolean cascades, String dependent, String object) throws SQLException {
        if (!cascades) {
            throw new SQLException(
                    "Cannot drop " + object + ", because " + dependent
                            + " depends on it. Add CASCADE to drop that too.",
                    "2BP01");
        }
    }

    DataType typeNamed(String written) throws SQLException {
        DataType type = DataType.of(written);
        if (!type.is(Kind.UNKNOWN)) {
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

    /** Translates SQL that becomes part of a definition, and may use the columns of a table. */
    Value expression(String sql, CreateTable table) throws SQLException {
        return translate(sql, Optional.of(table));
    }

    Value defaultValue(String sql) throws SQLException {
        return translate(sql, Optional.empty());
    }

    private Value translate(String sql, Optional<CreateTable> table) throws SQLException {
        Tokens tokens = new Tokens(sql);
        return new Expressions(tokens, new Definition(tokens, table), casts).rewrite();
    }

    private final class Definition implements Expressions.Context {
        private final Tokens tokens;
        private final Optional<CreateTable> table;

        Definition(Tokens tokens, Optional<CreateTable> table) {
            this.tokens = tokens;
            this.table = table;
        }

        @Override
        public DataType typeOf(Range operand) {
            return table.flatMap(columns -> columns.findColumn(tokens.name(operand.last())))
                    .map(column -> DataType.of(column.type()))
                    .orElse(DataType.UNKNOWN);
        }

        @Override
        public DataType typeNamed(String written) throws SQLException {
            return Tables.this.typeNamed(written);
        }

        @Override
        public ZoneOffset offset(String construct) throws SQLException {
            return fixedOffset(construct);
        }

        @Override
        public String sequenceCall(String function, String sequence, List<String> arguments) throws SQLException {
            if (table.isPresent() || !function.equals("NEXTVAL")) {
                throw new Refusal(sql(), "A definition can use a sequence only as DEFAULT nextval().");
            }
            sequences.require(sequence);
            return Sequences.asDefault(sequence);
        }

        private String sql() {
            return tokens.source(new Range(0, tokens.size() - 1));
        }

        @Override
        public boolean isDefinition() {
            return true;
        }

        @Override
        public boolean likeRespectsCase() {
            return true;
        }
    }

    private ZoneOffset fixedOffset(String construct) throws SQLException {
        if (zone.normalized() instanceof ZoneOffset offset) {
            return offset;
        }
        throw new Refusal(
                construct,
                "The cluster can't tell the time in " + zone
                        + ". Give the URL's zone as UTC or as an offset, or set the" + " value in the application.");
    }
}
