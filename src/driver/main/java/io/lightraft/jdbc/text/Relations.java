package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes the comparison of two values so that their spellings don't matter. One side stays as it is, so that its index
 * can be used, and the other is given in the spelling that sorts first, in the one that sorts last, or in all.
 */
final class Relations {

    /** Writes a comparison. Call it when the edits within both values are done. */
    interface Writer {
        /** Returns the SQL for one of {@code = < <= > >=}. */
        String sql(String operator) throws SQLException;
    }

    /**
     * How two values are compared. The SQL is a comparison, or in parentheses.
     *
     * @param isPlain whether SQLite's own comparison is right
     */
    record Relation(boolean isPlain, Writer writer) {
        String sql(String operator) throws SQLException {
            return writer.sql(operator);
        }
    }

    /** The SQL for the spellings of a constant. */
    record Spellings(String first, String last, Optional<String> millis, List<String> all) {}

    private static final Pattern SQLITE_TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\d( \\d\\d:\\d\\d:\\d\\d)?");

    private final Rewriter out;
    private final ValueSources sources;
    private final Constants constants;
    private final boolean writesMillis;

    Relations(Rewriter out, ValueSources sources, Constants constants, boolean writesMillis) {
        this.out = out;
        this.sources = sources;
        this.constants = constants;
        this.writesMillis = writesMillis;
    }

    /** @param shared gives its type to a side that has only constants */
    Relation between(Side left, Side right, Optional<TableColumn> shared, boolean isEquality) throws SQLException {
        if (left.isConstant() && !right.isConstant()) {
            Relation mirrored = between(right, left, shared, isEquality);
            return new Relation(mirrored.isPlain, operator -> mirrored.sql(mirror(operator)));
        }
        if (right.isConstant() && !left.isConstant()) {
            return withConstant(left, right, shared, isEquality);
        }
        Optional<DeclaredType> type = left.isConstant() ? Optional.empty() : typeIfSpellingsDiffer(left, right, shared);
        // A join on equal columns must stay one, or SQLite could not build an index for it.
        if (type.isEmpty() || (isEquality && left.hasOneSpelling(type.get()) && right.hasOneSpelling(type.get()))) {
            return new Relation(true, operator -> sql(left) + " " + operator + " " + sql(right));
        }
        boolean mayIndexLeft = left.isName() && isStored(left);
        boolean mayIndexRight = right.isName() && isStored(right);
        return new Relation(false, operator -> {
            if (!mayIndexRight) {
                return withExpression(left, operator, right, type.get());
            }
            String forRight = withExpression(right, mirror(operator), left, type.get());
            return mayIndexLeft
                    ? "(" + withExpression(left, operator, right, type.get()) + " AND " + forRight + ")"
                    : forRight;
        });
    }

    private static boolean isStored(Side side) {
        return side.sources().stream().anyMatch(ValueSources.FromColumn.class::isInstance);
    }

    /** Returns TIMESTAMP or TIME if the sides may spell one time differently. A column and itself sort as they are. */
    Optional<DeclaredType> typeIfSpellingsDiffer(Side left, Side right, Optional<TableColumn> shared) {
        if (left.sources().isEmpty() || right.sources().isEmpty() || isSameColumn(left, right)) {
            return Optional.empty();
        }
        List<DeclaredType> types = new ArrayList<>(typesOf(left, shared));
        types.addAll(typesOf(right, shared));
        boolean isDated = types.stream().anyMatch(DeclaredType::isDate);
        boolean hasColumn = left.column().isPresent() || right.column().isPresent();
        if (hasColumn && types.stream().anyMatch(DeclaredType::isTimestamp)) {
            return Optional.of(Side.TIMESTAMP);
        }
        return types.stream()
                .filter(type -> hasColumn && !isDated && type.isTime())
                .findFirst();
    }

    private static boolean isSameColumn(Side left, Side right) {
        return left.sources().size() == 1 && isStored(left) && left.sources().equals(right.sources());
    }

    private List<DeclaredType> typesOf(Side side, Optional<TableColumn> shared) {
        return side.sources().stream()
                .map(source -> source instanceof ValueSources.Constant constant
                                && sources.kindOf(constant.value()) == ParameterKind.TEXT
                                && shared.isPresent()
                        ? shared.get().type()
                        : sources.typeOf(source))
                .toList();
    }

    private String withExpression(Side kept, String operator, Side other, DeclaredType type) throws SQLException {
        Fragment time = out.fragment(other.value());
        if (!operator.equals("=")) {
            Fragment bound = needsFirst(operator) ? TimeSql.shortest(time, type) : TimeSql.longest(time, type);
            return sql(kept) + " " + operator + " " + bound.sql();
        } else if (time.needsName()) {
            return sql(kept) + " IN " + TimeSql.all(time.asTable(), type);
        }
        return "(" + sql(kept) + " BETWEEN " + TimeSql.shortest(time, type).sql() + " AND "
                + TimeSql.longest(time, type).sql() + ")";
    }

    private Relation withConstant(Side kept, Side constant, Optional<TableColumn> shared, boolean isEquality)
            throws SQLException {
        Spellings spellings = spellings(constant, kept, shared);
        boolean isPlain = isEquality
                ? spellings.all.size() == 1
                : spellings.first.equals(spellings.last) && spellings.millis.isEmpty();
        return new Relation(
                isPlain,
                operator -> spellings.millis.isEmpty() || operator.equals("=")
                        ? withSpellings(sql(kept), operator, spellings)
                        : out.fragment(kept.value())
                                .let(value -> withSpellings(value, operator, spellings))
                                .sql());
    }

    private static String withSpellings(String kept, String operator, Spellings spellings) {
        if (operator.equals("=")) {
            return spellings.all.size() == 1
                    ? kept + " = " + spellings.all.get(0)
                    : kept + " IN (" + String.join(", ", spellings.all) + ")";
        }
        String forText = kept + " " + operator + " " + (needsFirst(operator) ? spellings.first : spellings.last);
        if (spellings.millis.isEmpty()) {
            return forText;
        }
        // Every number sorts before every text, even the empty one.
        return "(%1$s < '' AND %1$s %2$s %3$s OR %1$s >= '' AND %4$s)"
                .formatted(kept, operator, spellings.millis.get(), forText);
    }

    /** Returns the spellings in which the other side may hold a constant. */
    Spellings spellings(Side constant, Side other, Optional<TableColumn> shared) throws SQLException {
        ParameterKind kind = sources.kindOf(constant.constant());
        boolean takesType = other.sources().stream().allMatch(ValueSources.Constant.class::isInstance);
        Optional<TableColumn> known = takesType ? shared : other.column();
        if (known.isEmpty()) {
            String given = constants.sql(constant.constant(), ValueTarget.NONE);
            return new Spellings(given, given, Optional.empty(), List.of(given));
        }
        TableColumn column = isUntypedTime(constant, known.get())
                ? known.get().as(Side.TIMESTAMP)
                : typeFor(kind, known.get(), other);
        DeclaredType type = column.type();
        String stored = sql(constant, column, Spelling.STORED);
        Set<String> all = new LinkedHashSet<>(List.of(stored));
        String first = stored;
        if ((type.isTimestamp() || type.isTime()) && kind.isText() && kind != ParameterKind.TIMESTAMP) {
            first = sql(constant, column, Spelling.SHORTEST);
            all.addAll(List.of(sql(constant, column, Spelling.WITHOUT_FRACTION), first));
        }
        Optional<String> millis = Optional.empty();
        if (kind == ParameterKind.TEXT && (type.hasTextForm() || type.isBoolean())) {
            all.add(sql(constant, column, Spelling.GIVEN)); // as a client without the option has stored it
            if (writesMillis && (type.isTimestamp() || type.isDate())) {
                millis = Optional.of(sql(constant, column, Spelling.MILLIS));
                all.add(millis.get());
            }
        }
        if (constant.constant() instanceof Literal text
                && new ValueTarget(column, ValueUse.COMPARED).kindOf(text.value()) == Comparisons.Kind.UUID) {
            all.add("unhex(" + stored + ", '-')");
        }
        return new Spellings(first, stored, millis, all.stream().sorted().toList());
    }

    /** CREATE TABLE AS gives no type to what it computes, so only the literal tells that it may be a timestamp. */
    private static boolean isUntypedTime(Side constant, TableColumn column) {
        return column.type().name().isEmpty()
                && constant.constant() instanceof Literal text
                && SQLITE_TIMESTAMP.matcher(text.value()).matches();
    }

    /** A date is compared with a timestamp as its midnight. A copied column may have been either. */
    private TableColumn typeFor(ParameterKind kind, TableColumn column, Side other) {
        boolean meetsTimestamp = kind.type.isTimestamp()
                || other.sources().stream()
                        .anyMatch(source -> sources.typeOf(source).isTimestamp());
        DeclaredType type = column.type();
        return (type.isDate() && meetsTimestamp) || (type.isErased() && kind != ParameterKind.UUID)
                ? column.as(Side.TIMESTAMP)
                : column;
    }

    private String sql(Side constant, TableColumn column, Spelling spelling) throws SQLException {
        return constants.sql(constant.constant(), new ValueTarget(column, ValueUse.COMPARED, spelling));
    }

    /** An item of a list may be any expression, and must not come apart beside an operator. */
    String sql(Side side) throws SQLException {
        return side.isAtomic() ? out.sql(side.value()) : "(" + out.sql(side.value()) + ")";
    }

    private static boolean needsFirst(String operator) {
        return operator.equals(">=") || operator.equals("<");
    }

    private static String mirror(String operator) {
        return operator.startsWith("<") ? operator.replace('<', '>') : operator.replace('>', '<');
    }
}
