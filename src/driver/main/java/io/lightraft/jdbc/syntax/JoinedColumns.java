package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Names.Listed;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Table;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Orders the columns of a join as a star gives them. PostgreSQL puts those of USING or NATURAL first. */
record JoinedColumns(Names names, Dialect dialect) {

    /** Stands for the columns of a source that are not known, such as a function's. */
    private static final Names.Column UNKNOWN = new Names.Column("", List.of());

    /** Returns PostgreSQL's order, or no columns if SQLite has the same. */
    static List<Listed> reordered(From from, Names names) throws SQLException {
        if (!sharesColumns(from)) {
            return List.of();
        }
        List<Listed> wanted = new JoinedColumns(names, Dialect.POSTGRESQL).of(from);
        return keys(wanted).equals(keys(new JoinedColumns(names, Dialect.SQLITE).of(from))) ? List.of() : wanted;
    }

    private static boolean sharesColumns(From from) {
        return from.joins().stream()
                .anyMatch(join -> !join.using().isEmpty()
                        || join.isNatural()
                        || (join.source() instanceof From inner && sharesColumns(inner)));
    }

    private static List<String> keys(List<Listed> columns) {
        return columns.stream().map(Listed::key).toList();
    }

    private List<Listed> of(Syntax source) throws SQLException {
        if (!(source instanceof From from)) {
            String alias = source instanceof Table table
                    ? table.alias().orElse(table.name()).text()
                    : ((Derived) source).alias().map(Name::text).orElse("");
            List<Names.Column> own = names.columns(source);
            return (own.isEmpty() ? List.of(UNKNOWN) : own)
                    .stream().map(column -> new Listed(alias, column)).toList();
        }
        List<Listed> all = new ArrayList<>();
        List<Listed> joined = List.of();
        for (Join join : from.joins()) {
            if (join.words().contains(",")) {
                all.addAll(joined);
                joined = List.of();
            }
            joined = join(joined, join, of(join.source()));
        }
        all.addAll(joined);
        return all;
    }

    private List<Listed> join(List<Listed> left, Join join, List<Listed> right) {
        List<String> leftKeys = keys(left);
        List<String> rightKeys = keys(right);
        List<String> shared = new ArrayList<>(
                join.isNatural()
                        ? leftKeys
                        : join.using().stream().map(Name::key).toList());
        shared.removeIf(key -> !leftKeys.contains(key) || !rightKeys.contains(key));
        List<String> first = dialect == Dialect.POSTGRESQL ? shared : List.of();
        List<Listed> all = new ArrayList<>();
        for (String key : first) {
            Listed kept = join.words().contains("RIGHT")
                    ? right.get(rightKeys.indexOf(key))
                    : left.get(leftKeys.indexOf(key));
            all.add(join.words().contains("FULL") ? new Listed("", kept.column()) : kept);
        }
        left.stream().filter(column -> !first.contains(column.key())).forEach(all::add);
        right.stream().filter(column -> !shared.contains(column.key())).forEach(all::add);
        return all;
    }
}
