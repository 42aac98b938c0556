package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the columns of a star that SQLite would give in another order. PostgreSQL puts those of USING or NATURAL first. */
final class Stars {

    /** @param table "" if the column's name stands alone */
    private record Column(String table, String name) {

        String key() {
            return Name.key(name);
        }

        String sql() {
            return (table.isEmpty() ? "" : SqlNames.quote(table) + ".") + SqlNames.quote(name);
        }
    }

    private final Names names;

    private Stars(Names names) {
        this.names = names;
    }

    /** Returns the statement with the innermost such star spelled out, or empty if it has none. */
    static Optional<String> spellOut(SyntaxTree tree, Names names) throws SQLException {
        for (Syntax node : tree.nodes()) {
            if (node instanceof Select select && select.from().isPresent()) {
                for (Item item : select.items()) {
                    Optional<String> list =
                            item.value() instanceof Star star && star.table().isEmpty()
                                    ? new Stars(names).listFor(select.from().get(), tree)
                                    : Optional.empty();
                    if (list.isPresent()) {
                        Rewriter out = new Rewriter(tree, names);
                        out.replace(item, list.get());
                        return Optional.of(out.sql());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> listFor(From from, SyntaxTree tree) throws SQLException {
        if (from.all(Join.class).stream().allMatch(join -> join.using().isEmpty() && !join.isNatural())) {
            return Optional.empty();
        }
        List<Column> wanted = columns(from, /* sharedFirst= */ true);
        if (keys(wanted).equals(keys(columns(from, /* sharedFirst= */ false)))) {
            return Optional.empty();
        } else if (keys(wanted).contains("") || Set.copyOf(wanted).size() < wanted.size()) {
            throw new Refusal(tree.source(from), "List the columns in place of *, as USING changes their order.");
        }
        return Optional.of(wanted.stream().map(Column::sql).collect(Collectors.joining(", ")));
    }

    private static List<String> keys(List<Column> columns) {
        return columns.stream().map(Column::key).toList();
    }

    private List<Column> columns(Syntax source, boolean sharedFirst) throws SQLException {
        if (!(source instanceof From from)) {
            String alias = source instanceof Table table
                    ? table.alias().orElse(table.name()).text()
                    : ((Derived) source).alias().map(Name::text).orElse("");
            List<Column> own = names.columns(source).stream()
                    .map(column -> new Column(alias, column.name()))
                    .toList();
            return own.isEmpty() ? List.of(new Column(alias, "")) : own;
        }
        List<Column> all = new ArrayList<>();
        List<Column> joined = List.of();
        for (Join join : from.joins()) {
            if (join.words().contains(",")) {
                all.addAll(joined);
                joined = List.of();
            }
            joined = join(joined, join, columns(join.source(), sharedFirst), sharedFirst);
        }
        all.addAll(joined);
        return all;
    }

    private static List<Column> join(List<Column> left, Join join, List<Column> right, boolean sharedFirst) {
        List<String> shared = new ArrayList<>(
                join.isNatural()
                        ? keys(left)
                        : join.using().stream().map(Name::key).toList());
        shared.removeIf(key -> !keys(left).contains(key) || !keys(right).contains(key));
        List<Column> all = new ArrayList<>();
        for (String key : sharedFirst ? shared : List.<String>of()) {
            List<Column> kept = join.words().contains("RIGHT") ? right : left;
            Column column = kept.get(keys(kept).indexOf(key));
            all.add(join.words().contains("FULL") ? new Column("", column.name) : column);
        }
        left.stream()
                .filter(column -> !sharedFirst || !shared.contains(column.key()))
                .forEach(all::add);
        right.stream().filter(column -> !shared.contains(column.key())).forEach(all::add);
        return all;
    }
}
