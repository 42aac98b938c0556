package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.keys.RebuildScript.literal;
import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps each sequence as a table of one row, from whose {@code next_val} Hibernate draws ids too.
 *
 * <p>A column that draws from a sequence has a text such as {@code 'nextval(order_seq)'} as its default, and a trigger
 * replaces that by the next value. A primary key is rather made AUTOINCREMENT, which needs no lock and gives generated
 * keys. Two triggers on the sequence then keep SQLite's counter and {@code next_val} in step.
 */
final class Sequences {

    static final String NEXT_VALUE = "next_val";

    private static final Pattern DEFAULT = Pattern.compile("'nextval\\((.+)\\)'");

    /** The columns besides {@code next_val}. A sequence that Hibernate or an import has made gets them when it is altered. */
    private static final List<String> SETTINGS = List.of(
            "increment_by BIGINT DEFAULT 1",
            "start_with BIGINT DEFAULT 1",
            "max_value BIGINT CONSTRAINT \"the sequence's MAXVALUE\" CHECK (next_val - increment_by <= max_value)",
            "is_owned BOOLEAN DEFAULT FALSE");

    record Use(String table, String column, boolean isAutoincrement) {}

    private final Schema schema;

    Sequences(Schema schema) {
        this.schema = schema;
    }

    /** Returns the default of a column that draws from a sequence. */
    static String asDefault(String sequence) {
        return literal("nextval(" + sequence + ")");
    }

    static Optional<String> ofDefault(String value) {
        Matcher call = DEFAULT.matcher(value);
        return call.matches() ? Optional.of(call.group(1).replace("''", "'")) : Optional.empty();
    }

    static Optional<String> of(Column column) {
        return ofDefault(column.defaultValue());
    }

    static List<String> of(CreateTable table) {
        return table.columns().stream()
                .flatMap(column -> of(column).stream())
                .distinct()
                .toList();
    }

    void require(String name) throws SQLException {
        if (!settingsOf(name).contains("increment_by")) {
            throw Schema.invalid("The increment of the sequence " + name + " is unknown. Run ALTER SEQUENCE " + name
                    + " INCREMENT BY n once, with Hibernate's allocationSize.");
        }
    }

    private List<String> settingsOf(String name) throws SQLException {
        List<String> columns = schema.columns(name);
        if (!columns.contains(NEXT_VALUE)) {
            throw new SQLSyntaxErrorException("no such sequence: " + name, "42S02");
        }
        return columns;
    }

    private void createTable(String name, String comment) throws SQLException {
        schema.run("CREATE TABLE " + quote(name) + comment + "(next_val BIGINT, " + String.join(", ", SETTINGS) + ")");
    }

    /** @param comment see {@link SearchPath#commentFor} */
    void create(String name, String comment, Cursor options) throws SQLException {
        createTable(name, comment);
        schema.run("INSERT INTO " + quote(name) + " DEFAULT VALUES");
        alter(name, options);
        set(name, "next_val = start_with");
    }

    /** Creates the sequence of a serial or identity column, and returns its name. */
    String createOwned(String table, String comment, String column, Cursor options) throws SQLException {
        String name = options.accept("SEQUENCE NAME")
                ? options.name()
                : ObjectNames.unused(table, column, "seq", schema::has);
        create(name, comment, options);
        set(name, "is_owned = TRUE");
        return name;
    }

    void copy(String name, String newName) throws SQLException {
        alter(name, new Cursor("")); // adds the settings
        createTable(newName, SearchPath.commentOf(schema.table(name).sql()));
        schema.run("INSERT INTO " + quote(newName) + " SELECT * FROM " + quote(name));
    }

    void alter(String name, Cursor options) throws SQLException {
        if (!settingsOf(name).contains("increment_by")) {
            for (String setting : SETTINGS) {
                schema.run("ALTER TABLE " + quote(name) + " ADD COLUMN " + setting);
            }
        }
        catchUp(name);
        while (!options.isAtEnd()) {
            alterOne(name, options);
        }
    }

    private void alterOne(String name, Cursor option) throws SQLException {
        if (option.accept("START WITH", "START")) {
            set(name, "start_with = " + option.number());
        } else if (option.sees("INCREMENT -", "INCREMENT BY -", "INCREMENT 0", "INCREMENT BY 0", "CYCLE")) {
            throw option.refusal("A sequence can only count up.");
        } else if (option.accept("INCREMENT BY", "INCREMENT")) {
            // What follows the last value changes too, unless there has been none.
            set(
                    name,
                    "increment_by = %1$d, next_val = iif(next_val > start_with, next_val - increment_by + %1$d, next_val)"
                            .formatted(option.number()));
        } else if (option.accept("MINVALUE")) {
            set(name, "start_with = iif(next_val IS NULL AND start_with = 1, " + option.number() + ", start_with)");
        } else if (option.accept("MAXVALUE")) {
            set(name, "max_value = " + option.number());
        } else if (option.accept("NO MAXVALUE", "NOMAXVALUE")) {
            set(name, "max_value = NULL");
        } else if (option.accept("RESTART WITH")) {
            set(name, "next_val = " + option.number());
        } else if (option.accept("RESTART")) {
            set(name, "next_val = " + (option.isAtEnd() ? "start_with" : option.number()));
        } else if (option.accept("OWNED BY")) {
            Cursor.Name owner = option.qualifiedName();
            boolean isOwned = !owner.name().equalsIgnoreCase("NONE");
            if (isOwned
                    && schema.columns(owner.schema()).stream()
                            .noneMatch(column -> SqlNames.same(column, owner.name()))) {
                throw Schema.invalid("The sequence " + name + " can't be owned by " + owner.name()
                        + ", which is not a column. Write OWNED BY table.column.");
            }
            set(name, "is_owned = " + isOwned);
        } else if (option.accept("AS")) {
            if (!DataType.of(option.word()).is(DataType.Kind.INTEGER)) {
                throw Invalid.value("22023", "A sequence counts integers. Write AS smallint, integer or bigint.");
            }
        } else if (option.accept("CACHE", "OWNER TO")) {
            option.word();
        } else if (!option.accept("NO MINVALUE", "NOMINVALUE", "NO CYCLE", "NOCYCLE", "NO CACHE", "NOCACHE")) {
            throw option.refusal("Remove this option of the sequence.");
        }
    }

    private void set(String name, String assignments) throws SQLException {
        schema.run("UPDATE " + quote(name) + " SET " + assignments);
    }

    void restartIfOwned(String name) throws SQLException {
        catchUp(name);
        set(name, "next_val = start_with WHERE is_owned");
    }

    /** Moves {@code next_val} past the ids that AUTOINCREMENT has given. */
    void catchUp(String name) throws SQLException {
        set(name, "next_val = next_val");
    }

    /** Runs {@code nextval}, {@code currval} or {@code setval} in the transaction, which then holds the sequence's lock. */
    long call(String function, String name, Optional<Object> value, boolean isCalled) throws SQLException {
        require(name);
        catchUp(name);
        if (function.equals("NEXTVAL")) {
            return draw(name, 1);
        } else if (function.equals("CURRVAL")) {
            return read(name, "next_val - increment_by");
        } else if (value.isEmpty()) {
            throw Schema.invalid("setval needs the value for " + name + ".");
        }
        String step = isCalled ? "increment_by" : "0";
        set(name, "next_val = (" + SqlNames.literal(value.get()) + ") + " + step);
        return read(name, "next_val - " + step);
    }

    /** Values that follow each other. */
    record Run(long first, long step) {}

    /** Takes some values in the transaction, which then holds the sequence's lock. */
    Run take(String name, long count) throws SQLException {
        require(name);
        catchUp(name);
        return new Run(draw(name, count), read(name, "increment_by"));
    }

    /** Takes some values, and returns the first. */
    private long draw(String name, long count) throws SQLException {
        OptionalLong first = draw(name, count, Long.MIN_VALUE, uses(name), schema::rows);
        return first.isPresent() ? first.getAsLong() : read(name, "next_val"); // which reports the missing row
    }

    /**
     * Takes some values with one statement, and returns the first. Empty if the sequence has no row.
     *
     * @param last a key that the values must pass
     */
    static OptionalLong draw(String name, long count, long last, List<Use> uses, TableKeys.Query writer)
            throws SQLException {
        // An update does nothing else if it has to catch up with AUTOINCREMENT, so this one meets its row twice.
        String sql = uses.stream().anyMatch(Use::isAutoincrement)
                ? """
                INSERT INTO %1$s(rowid, next_val) SELECT s.rowid, n FROM %1$s s, (SELECT 0 AS n UNION ALL SELECT ?1) WHERE TRUE
                ON CONFLICT DO UPDATE SET next_val = max(next_val, ?2 + 1) + increment_by * excluded.next_val
                """
                : "UPDATE %s SET next_val = max(next_val, ?2 + 1) + increment_by * ?1 ";
        return writer.run(sql.formatted(quote(name)) + "RETURNING next_val - increment_by * ?1", count, last).stream()
                .map(row -> row[0])
                .filter(Number.class::isInstance)
                .mapToLong(value -> ((Number) value).longValue())
                .max();
    }

    /** Takes a value for each row of a table, and returns the SQL that gives each row its own. */
    String numberRows(String name, String table) throws SQLException {
        catchUp(name);
        long first = draw(name, read(table, "count(*)"));
        return first + " + " + read(name, "increment_by") + " * (row_number() OVER () - 1)";
    }

    private long read(String table, String value) throws SQLException {
        List<String> values = schema.names("SELECT " + value + " FROM " + quote(table));
        if (values.isEmpty()) {
            throw new SQLException(
                    "The sequence " + table
                            + " is a table whose row has been deleted. Insert one with its next_val, and leave it out when you empty tables.",
                    "55000");
        }
        return Long.parseLong(values.get(0));
    }

    /** Whether AUTOINCREMENT can stand in for a sequence. It counts in steps of 1, and for one table. */
    boolean suitsAutoincrement(String name, String table) throws SQLException {
        return read(name, "increment_by") == 1
                && uses(name).stream().noneMatch(use -> use.isAutoincrement && !SqlNames.same(use.table, table));
    }

    List<Use> uses(String name) throws SQLException {
        List<Use> uses = new ArrayList<>();
        for (String table : schema.tablesWith(asDefault(name))) {
            CreateTable definition = schema.table(table);
            for (Column column : definition.columns()) {
                if (of(column).filter(used -> SqlNames.same(used, name)).isPresent()) {
                    uses.add(new Use(table, column.name(), definition.isRowid(column)));
                }
            }
        }
        return uses;
    }

    /** Returns the tables with a column that draws from a sequence. */
    List<String> users(String name) throws SQLException {
        return uses(name).stream().map(Use::table).distinct().toList();
    }

    /** Drops the sequence of a serial column once that column is gone. Any other gets new triggers. */
    void release(String name) throws SQLException {
        connect(name);
        if (uses(name).isEmpty() && read(name, "is_owned") == 1) {
            schema.run("DROP TABLE " + quote(name));
        }
    }

    /** Makes the triggers for the columns that draw from a sequence now. */
    void connect(String name) throws SQLException {
        String prefix = "nextval(" + name + ") ";
        String existing = "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND instr(lower(name), lower(?)) = 1";
        for (String trigger : schema.names(existing, prefix)) {
            schema.run("DROP TRIGGER " + quote(trigger));
        }
        for (Use use : uses(name)) {
            if (use.isAutoincrement) {
                followCounter(name, prefix, use.table);
            } else {
                fillColumn(name, prefix, use);
            }
        }
        catchUp(name);
    }

    /** An update of a value that the counter has passed changes no row, upon which Hibernate reads it again. */
    private void followCounter(String name, String prefix, String table) throws SQLException {
        String row = "name = " + literal(table);
        String counter = "(SELECT seq FROM sqlite_sequence WHERE " + row + ")";
        schema.run("INSERT INTO sqlite_sequence SELECT " + literal(table) + ", 0 WHERE " + counter + " IS NULL");
        schema.run("""
                CREATE TRIGGER %s BEFORE UPDATE ON %2$s WHEN old.next_val <= %3$s BEGIN
                UPDATE %2$s SET next_val = %3$s + increment_by; SELECT RAISE(IGNORE); END""".formatted(quote(prefix + "follows " + table), quote(name), counter));
        schema.run("""
                CREATE TRIGGER %s AFTER UPDATE ON %s BEGIN
                UPDATE sqlite_sequence SET seq = new.next_val - 1 WHERE %s; END""".formatted(quote(prefix + "leads " + table), quote(name), row));
    }

    private void fillColumn(String name, String prefix, Use use) throws SQLException {
        schema.run("""
                CREATE TRIGGER %1$s AFTER INSERT ON %2$s WHEN new.%3$s = %4$s COLLATE NOCASE BEGIN
                UPDATE %5$s SET next_val = next_val;
                UPDATE %5$s SET next_val = next_val + increment_by;
                UPDATE %2$s SET %3$s = (SELECT next_val - increment_by FROM %5$s) WHERE rowid = new.rowid; END""".formatted(
                        quote(prefix + "fills " + use.table + "." + use.column),
                        quote(use.table),
                        quote(use.column),
                        asDefault(name),
                        quote(name)));
    }
}
