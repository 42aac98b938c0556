package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.OperandTypes;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A query or a change of rows, while it is rewritten. */
final class DataStatement implements Expressions.Context {

    /** Gives the SQL for a call of {@code nextval}, {@code currval} or {@code setval}. */
    interface SequenceCalls {
        String call(String function, String sequence, List<String> arguments) throws SQLException;
    }

    /** What the result depends on, besides the text and the schema. */
    record Settings(DateTimes dateTimes, ZoneOffset offset, boolean likeRespectsCase) {}

    private final String sql;
    private final Tokens tokens;
    private final OperandTypes operands;
    private final Expressions expressions;
    private final TableColumn.Catalog catalog;
    private final Casts casts;
    private final Settings settings;
    private final SequenceCalls sequences;

    /** The FROM of a query that has been run for the arguments of {@code setval}. */
    private OptionalInt consumedFrom = OptionalInt.empty();

    /** By their expressions, the types of the columns that subqueries compute. Shared with the copies that find them. */
    private final Map<Range, DataType> computedColumns;

    DataStatement(String sql, TableColumn.Catalog catalog, Settings settings, SequenceCalls sequences) {
        this(Clauses.respell(sql), catalog, settings, sequences, new HashMap<>());
    }

    private DataStatement(
            String sql,
            TableColumn.Catalog catalog,
            Settings settings,
            SequenceCalls sequences,
            Map<Range, DataType> computedColumns) {
        this.sql = sql;
        this.computedColumns = computedColumns;
        tokens = new Tokens(sql);
        operands = new OperandTypes(tokens, catalog);
        casts = new Casts(settings.dateTimes);
        expressions = new Expressions(tokens, this, casts);
        this.catalog = catalog;
        this.settings = settings;
        this.sequences = sequences;
    }

    String rewrite() throws SQLException {
        expressions.rewrite();
        consumedFrom.ifPresent(from -> tokens.replace(from, tokens.size() - 1, ""));
        OptionalInt table = operands.written();
        if (table.isPresent()) {
            assignments(table.getAsInt());
        }
        return tokens.output();
    }

    /** Converts the values that the statement stores. */
    private void assignments(int table) throws SQLException {
        List<TableColumn> columns = catalog.columns(tokens.name(table));
        int set = tokens.find(table, tokens.size(), "SET");
        for (Range item : set < 0 ? List.<Range>of() : operands.listAfter(set)) {
            if (tokens.is(item.first() + 1, "=")) {
                assign(new Range(item.first() + 2, item.last()), find(columns, item.first()));
            } else if (tokens.is(item.first(), "(") && !tokens.is(tokens.partner(item.last()) + 1, "SELECT")) {
                assignRow(tokens.split(tokens.partner(item.last()), ","), listed(columns, item.first()));
            }
        }
        int rows = tokens.find(table, tokens.size(), "VALUES", "SELECT");
        if (rows < 0 || tokens.find(0, table, "INTO") < 0) {
            return;
        }
        int overriding = tokens.find(table + 1, rows, "OVERRIDING");
        if (tokens.is(overriding + 1, "SYSTEM")) {
            tokens.replace(overriding, rows - 1, "");
        }
        int list = tokens.find(table, rows, "(");
        List<Optional<TableColumn>> targets = list < 0
                ? columns.stream()
                        .filter(column -> !column.isGenerated())
                        .map(Optional::of)
                        .toList()
                : listed(columns, list);
        if (tokens.is(rows, "SELECT")) {
            assignRow(OperandTypes.selected(tokens, rows), targets);
        } else {
            for (Range row : operands.listAfter(rows)) {
                assignRow(tokens.split(row.first(), ","), targets);
            }
        }
    }

    private List<Optional<TableColumn>> listed(List<TableColumn> columns, int open) {
        return tokens.split(open, ",").stream()
                .map(name -> find(columns, name.first()))
                .toList();
    }

    private Optional<TableColumn> find(List<TableColumn> columns, int name) {
        return columns.stream()
                .filter(column -> SqlNames.same(column.name(), tokens.name(name)))
                .findFirst();
    }

    private void assignRow(List<Range> values, List<Optional<TableColumn>> targets) throws SQLException {
        for (int i = 0; values.size() == targets.size() && i < values.size(); i++) {
            assign(values.get(i), targets.get(i));
        }
    }

    private void assign(Range range, Optional<TableColumn> column) throws SQLException {
        if (column.isEmpty() || range.first() > range.last()) {
            return;
        }
        Value value = expressions.value(range);
        DataType type = typeOf(column.get().type());
        boolean isSum = tokens.find(range.first() + 1, range.last(), "+", "-") >= 0;
        if (type.isTemporal() && isSum && value.type().is(Kind.UNKNOWN)) { // SQLite would add to the year
            throw new Refusal(tokens.source(range), "The type of its date is unknown. Cast it, as in x::date + 1.");
        }
        String stored =
                tokens.is(range.first(), "DEFAULT") ? defaultOf(column.get(), range) : casts.assign(value, type);
        if (!stored.equals(value.sql())) {
            tokens.replace(range.first(), range.last(), stored);
        }
    }

    /** SQLite lacks the value DEFAULT. A rowid is generated for NULL. */
    private String defaultOf(TableColumn column, Range range) throws SQLException {
        String value = catalog.defaultOf(column);
        if (tokens.is(range.first() - 1, "=") && Sequences.ofDefault(value).isPresent()) {
            throw new Refusal(tokens.source(range), "Set " + column.name() + " to a value from nextval().");
        }
        return "(" + value + ")";
    }

    private static DataType typeOf(DeclaredType type) {
        String size = type.hasScale() ? "(" + type.precision() + "," + type.scale() + ")" : "";
        return DataType.of(type.name() + size);
    }

    @Override
    public DataType typeOf(Range operand) throws SQLException {
        Optional<DeclaredType> column = operands.of(operand);
        if (column.isPresent()) {
            return typeOf(column.get());
        }
        Optional<Range> computed = operands.computing(operand);
        return computed.isPresent() ? typeOfComputed(computed.get()) : DataType.UNKNOWN;
    }

    /** The subquery may come later in the text, so a copy of the statement reads it. */
    private DataType typeOfComputed(Range expression) throws SQLException {
        if (computedColumns.putIfAbsent(expression, DataType.UNKNOWN) == null) {
            DataStatement copy =
                    new DataStatement(sql, catalog, settings, (function, name, values) -> "0", computedColumns);
            computedColumns.put(expression, copy.expressions.typeOf(expression));
        }
        return computedColumns.getOrDefault(expression, DataType.UNKNOWN);
    }

    @Override
    public DataType typeNamed(String written) throws SQLException {
        DataType type = DataType.of(written);
        if (!type.is(Kind.UNKNOWN)) {
            return type;
        } else if (Enums.isEnum(catalog.columns(new Cursor(written).name()))) {
            return DataType.TEXT;
        }
        throw new Refusal(written, "Leave out the cast to this type.");
    }

    @Override
    public ZoneOffset offset(String construct) {
        return settings.offset;
    }

    @Override
    public String sequenceCall(String function, String sequence, List<String> arguments) throws SQLException {
        // Values are drawn before the statement runs, so there can't be one for each row that it finds.
        boolean readsRows =
                tokens.find(0, tokens.size(), "FROM", "UPDATE") >= 0 && tokens.find(0, tokens.size(), "VALUES") < 0;
        if (function.equals("NEXTVAL") && readsRows) {
            throw new Refusal(
                    "nextval('" + sequence + "') for each row of a query",
                    "Make it the column's default, or number the rows with row_number() and then call setval().");
        }
        int from = tokens.is(0, "SELECT") ? tokens.find(0, tokens.size(), "FROM") : -1;
        if (function.equals("SETVAL") && from > 0 && !arguments.isEmpty()) { // as in setval('s', max(id)) FROM t
            String table = new Cursor(tokens.source(new Range(from, tokens.size() - 1))).rest();
            List<String> queries = arguments.stream()
                    .map(value -> "SELECT " + value + " " + table)
                    .toList();
            consumedFrom = OptionalInt.of(from);
            return sequences.call(function, sequence, queries);
        }
        return sequences.call(function, sequence, arguments);
    }

    @Override
    public boolean isDefinition() {
        return false;
    }

    @Override
    public boolean likeRespectsCase() {
        return settings.likeRespectsCase;
    }
}
