package io.lightraft.sql.transaction.replay;

import io.lightraft.common.StrictUtf8;
import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.PrivateSchema;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RowChange} as a statement on its real table; see {@link OldRules}.
 *
 * @param table in lower case
 * @param sql given the text for each value, in their order
 * @param isPlain whether it sets off no trigger, and is sure to change one row
 * @param rowid that of the row which it inserts
 */
record KeyedWrite(
        String table,
        Function<Function<@Nullable Object, String>, String> sql,
        boolean isPlain,
        boolean removesParent,
        OptionalLong rowid) {

    private static final int MANTISSA_BITS = 52;
    private static final int MAX_SHIFT = 62;

    static List<KeyedWrite> allIn(RowChanges changes, PrivateSchema schema) throws SQLException {
        List<KeyedWrite> writes = new ArrayList<>();

        StoredTable table = null;
        for (RowChange change : RowChange.allIn(changes)) {
            if (change instanceof RowChange.Table named) {
                table = schema.describe(AsciiCase.lower(named.name())).orElseThrow();
            } else if (change instanceof RowChange.Sequence sequence) {
                addSequence(sequence, writes);
            } else if (!(change instanceof RowChange.Lock)) {
                writes.add(of(Objects.requireNonNull(table), change));
            }
        }

        return writes;
    }

    private static KeyedWrite of(StoredTable table, RowChange change) {
        boolean inserts = change instanceof RowChange.Insert;
        return new KeyedWrite(
                AsciiCase.lower(table.name()),
                value -> sqlOf(table, change, value),
                !table.hasTriggers() && table.fullText().isEmpty(),
                change instanceof RowChange.Delete && !table.children().isEmpty(),
                inserts && table.definition().hasRowid()
                        ? OptionalLong.of((Long) Objects.requireNonNull(
                                ((RowChange.Insert) change).values().get(0)))
                        : OptionalLong.empty());
    }

    private static String sqlOf(StoredTable table, RowChange change, Function<@Nullable Object, String> value) {
        String name = Token.quoted(table.name());
        if (change instanceof RowChange.Insert insert) {
            List<Integer> given = IntStream.range(0, table.columns().size())
                    .filter(column -> !table.isGenerated(column))
                    .boxed()
                    .toList();
            return "INSERT OR ABORT INTO " + name + "(" + join(given, ", ", table.columns()::get) + ") VALUES("
                    + join(given, ", ", column -> value.apply(insert.values().get(column))) + ")";
        }
        String write = "DELETE FROM " + name;
        if (change instanceof RowChange.Update update) {
            List<Integer> changed = update.columns().stream().boxed().toList();
            List<Integer> given = changed.stream()
                    .filter(column -> !table.isGenerated(column))
                    .toList();
            write = "UPDATE OR ABORT " + name + " SET "
                    + join(
                            given,
                            ", ",
                            column -> table.columns().get(column) + " = "
                                    + value.apply(update.values().get(changed.indexOf(column))));
        }
        List<@Nullable Object> key = ((RowChange.OfOldRow) change).key();
        return write + " WHERE "
                + join(
                        IntStream.range(0, key.size()).boxed().toList(),
                        " AND ",
                        i -> table.hasKeyTerm(table.columns().get(i), i, value.apply(key.get(i))));
    }

    private static String join(List<Integer> positions, String separator, Function<Integer, String> text) {
        return positions.stream().map(text).collect(Collectors.joining(separator));
    }

    /** SQLite advances the counter itself when it inserts a row into the real table. */
    private static void addSequence(RowChange.Sequence sequence, List<KeyedWrite> writes) {
        String table = AsciiCase.lower(sequence.table());
        OptionalLong inserted = writes.stream()
                .filter(write -> write.table.equals(table))
                .flatMapToLong(write -> write.rowid.stream())
                .max();
        String name = Token.literal(sequence.table());
        if (inserted.isEmpty()) {
            writes.add(ofSequences(
                    value -> "INSERT INTO sqlite_sequence SELECT " + name
                            + ", 0 WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = " + name + ")",
                    /* isPlain= */ false));
        }
        if (inserted.isEmpty() || inserted.getAsLong() < sequence.value()) {
            writes.add(ofSequences(
                    value -> "UPDATE sqlite_sequence SET seq = max(CAST(seq AS INTEGER), "
                            + value.apply(sequence.value()) + ") WHERE name = " + name,
                    /* isPlain= */ true));
        }
    }

    private static KeyedWrite ofSequences(Function<Function<@Nullable Object, String>, String> sql, boolean isPlain) {
        return new KeyedWrite(WriteAccess.SEQUENCES, sql, isPlain, false, OptionalLong.empty());
    }

    StatementResult resultAfter(Counts before) {
        return new StatementResult.Changed(1, rowid.orElse(before.rowid()));
    }

    Statement bound() {
        List<@Nullable Object> values = new ArrayList<>();
        String text = sql.apply(value -> {
            if (!(value instanceof RowCodec.Text stored)) {
                values.add(value);
                return "?";
            }
            String decoded = StrictUtf8.decode(stored.bytes());
            values.add(decoded != null ? decoded : stored.bytes());
            return decoded != null ? "?" : "CAST(? AS TEXT)";
        });
        return new Statement(text, values, Map.of());
    }

    String withLiterals() {
        return sql.apply(KeyedWrite::literal);
    }

    private static String literal(@Nullable Object value) {
        if (value instanceof RowCodec.Text text) {
            return "CAST(" + literal(text.bytes()) + " AS TEXT)";
        } else if (value instanceof byte[] blob) {
            return "x'" + HexFormat.of().formatHex(blob) + "'";
        }
        return value instanceof Double real ? exactly(real) : String.valueOf(value);
    }

    /** SQLite may round decimal digits differently, but multiplies and divides by powers of two exactly. */
    private static String exactly(double real) {
        if (real == 0) {
            return Double.toString(real);
        } else if (Double.isInfinite(real)) {
            return real > 0 ? "9e999" : "-9e999";
        }
        int exponent = Math.max(Math.getExponent(real), Double.MIN_EXPONENT) - MANTISSA_BITS;
        StringBuilder sql = new StringBuilder("(CAST(" + (long) Math.scalb(real, -exponent) + " AS REAL)");
        for (int left = Math.abs(exponent); left > 0; left -= MAX_SHIFT) {
            sql.append(exponent > 0 ? " * " : " / ").append(1L << Math.min(left, MAX_SHIFT));
        }
        return sql.append(')').toString();
    }
}
