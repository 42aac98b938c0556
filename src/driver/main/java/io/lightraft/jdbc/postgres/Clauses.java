package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.QueryColumns;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Respells the clauses that SQLite has in another form. */
final class Clauses {

    private final Binding binding;
    private final SyntaxTree tree;
    /** The items of RETURNING, by their starts. */
    private final NavigableMap<Integer, Syntax> returning = new TreeMap<>();

    private final Rewriter out;

    /** The table that is changed. */
    private final Optional<Table> changed;

    Clauses(Binding binding, Rewriter out) {
        this.binding = binding;
        this.out = out;
        tree = binding.tree();
        for (Syntax child :
                tree.root() instanceof Query ? List.<Syntax>of() : tree.root().children()) {
            if (child instanceof Item) {
                returning.put(child.span().start(), child);
            }
        }
        changed = tree.root().children().stream()
                .filter(Table.class::isInstance)
                .map(Table.class::cast)
                .findFirst();
    }

    /** Respells a node. Call it for each, from the inside out. */
    void respell(Syntax node) throws SQLException {
        spellOut(node);
        QueryColumns.fixRandomValues(node, out);
        if (node instanceof Select select) {
            labelColumns(select);
        }
        QueryColumns.keepLabels(node, tree, out);
        if (node instanceof Select select && select.items().isEmpty()) { // as in EXISTS (SELECT FROM t)
            if (tree.root() instanceof Query result
                    && result.arms().stream().anyMatch(arm -> arm.span().equals(select.span()))) {
                throw new Refusal(tree.source(select), "Select at least one value.");
            }
            Span rest = select.from().orElseThrow().span().through(select.span());
            out.replace(select, "SELECT NULL FROM " + out.sql(rest));
        } else if (node instanceof Select select) {
            groupAllRows(select);
        } else if (node instanceof Query query) {
            groupArms(query);
            if (query.page().isPresent()) {
                respellPage(query.page().get());
            }
        } else if (node instanceof Reference || node instanceof Star) {
            respellReturned((Expression) node);
        } else if (node instanceof From from) {
            groupOuterJoins(from.joins());
        } else if (node instanceof Derived derived
                && !derived.columns().isEmpty()
                && derived.rows() instanceof Subquery) {
            nameColumns(derived);
        } else if (node instanceof Syntax.Insert insert) {
            respellInsert(insert);
        } else if (node instanceof Update update) {
            respellTarget(update.table());
        } else if (node instanceof Delete delete) {
            respellTarget(delete.table());
            respellUsing(delete);
        }
    }

    /** Makes SQLite find what a name or a star means to PostgreSQL; see {@link Names}. */
    private void spellOut(Syntax node) throws SQLException {
        Names names = binding.names();
        if (node instanceof Table table && names.isHiddenByQuery(table)) {
            out.replace(
                    table.name().whole(), "main." + SqlNames.quote(table.name().text()));
        } else if (node instanceof Reference name
                && !names.qualifierOf(name).equals(name.name().qualifier())) {
            out.wrap(name, SqlNames.quote(names.qualifierOf(name)) + ".", "");
        } else if (node instanceof Item item && item.value() instanceof Star star) {
            list(star, names.reordered(star));
        }
    }

    private void list(Star star, List<Names.Listed> columns) throws SQLException {
        List<String> list = columns.stream().map(Clauses::item).toList();
        if (columns.stream().anyMatch(listed -> listed.column().name().isEmpty())
                || Set.copyOf(list).size() < list.size()) {
            throw new Refusal(
                    "* with USING or NATURAL", "List the columns in place of *, as USING changes their order.");
        } else if (!list.isEmpty()) {
            out.replace(star, String.join(", ", list));
        }
    }

    /** SQLite computes the shared column of a FULL JOIN, and so would label it with its quotes. */
    private static String item(Names.Listed column) {
        return column.table().isEmpty() ? column.sql() + " AS " + column.sql() : column.sql();
    }

    /** PostgreSQL names a column after its function, and SQLite after its text. A map of a row would lose one of two alike. */
    private void labelColumns(Select select) throws SQLException {
        List<String> labels = select.items().stream().map(Clauses::label).toList();
        Map<String, Integer> counts = new HashMap<>();
        labels.forEach(label -> counts.merge(label, 1, Integer::sum));
        for (int i = 0; i < labels.size(); i++) {
            if (!labels.get(i).isEmpty() && counts.getOrDefault(labels.get(i), 0) == 1) {
                out.label(select.items().get(i), SqlNames.quote(labels.get(i)));
            }
        }
    }

    /** Returns "" unless the item has no alias, and is a call, EXISTS, a cast, or a subquery of one. */
    static String label(Item item) {
        Expression value = item.value();
        if (item.alias().isPresent()) {
            return "";
        } else if (value instanceof Unary unary && unary.operator().equals("EXISTS")) {
            return "exists";
        } else if (value instanceof Subquery rows && rows.query().arms().get(0) instanceof Select select) {
            return select.items().stream().findFirst().map(Clauses::label).orElse("");
        }
        boolean isNamed = value instanceof Call || value instanceof Cast;
        return isNamed ? Names.label(value).toLowerCase(Locale.ROOT) : "";
    }

    /** SQLite takes HAVING without GROUP BY only if an aggregate is selected. Without one, no column can be selected either. */
    private void groupAllRows(Select select) throws SQLException {
        if (select.groups() == Select.Groups.ONE
                && !Aggregates.of(binding.names(), select).occurIn(select.items())) {
            Span rest = new Span(
                    select.items().get(select.items().size() - 1).span().end(),
                    select.span().end());
            out.replace(rest, " FROM (SELECT count(*) " + out.sql(rest) + ") WHERE TRUE");
        }
    }

    private void respellPage(Syntax.Page page) throws SQLException {
        String all = page.isOneRow() ? "1" : "-1";
        out.replace(
                page.span(),
                "LIMIT " + (page.count().isPresent() ? out.sql(page.count().get()) : all) + " OFFSET "
                        + (page.offset().isPresent() ? out.sql(page.offset().get()) : "0"));
    }

    /** SQLite's RETURNING knows only the table that is changed, and not its alias. */
    private void respellReturned(Expression name) throws SQLException {
        Syntax item = Optional.ofNullable(returning.floorEntry(name.span().start()))
                .map(Map.Entry::getValue)
                .filter(part -> part.span().contains(name.span()))
                .orElse(null);
        String qualifier =
                name instanceof Reference column ? binding.names().qualifierOf(column) : ((Star) name).table();
        if (item == null || qualifier.isEmpty()) {
            return;
        }
        Table target = changed.orElseThrow();
        List<Subquery> around = item.all(Subquery.class).stream()
                .filter(rows -> rows.span().contains(name.span()))
                .toList();
        List<Name> inner = around.stream()
                .flatMap(rows -> Stream.concat(
                        rows.all(Table.class).stream()
                                .map(table -> table.alias().orElse(table.name())),
                        rows.all(Derived.class).stream().flatMap(derived -> derived.alias().stream())))
                .toList();
        if (inner.stream().anyMatch(table -> table.is(qualifier))) {
            return;
        }
        if (!target.alias().orElse(target.name()).is(qualifier)
                && !target.name().is(qualifier)) {
            throw new Refusal(
                    tree.source(name) + " in RETURNING",
                    "Return the columns of the changed table, and query the others.");
        } else if (name instanceof Reference column && !target.name().is(qualifier)) {
            if (inner.stream().anyMatch(table -> table.is(target.name().text()))) {
                throw new Refusal(tree.source(name) + " in RETURNING", "Give the table in the subquery an alias.");
            }
            out.replace(
                    name,
                    (around.isEmpty() ? "" : SqlNames.quote(target.name().text()) + ".")
                            + out.sql(column.name().span()));
        } else if (name instanceof Star) {
            out.replace(name, "*");
        }
    }

    /** SQLite has no parentheses around an arm, and computes INTERSECT in its turn, where PostgreSQL does it first. */
    private void groupArms(Query query) throws SQLException {
        List<Syntax> arms = query.arms();
        for (Syntax arm : arms) {
            if (arm instanceof Subquery rows) {
                QueryColumns.fixRandomValuesOf(rows.query(), out);
                out.wrap(arm, "SELECT * FROM ", "");
            }
        }
        int first = 0;
        for (int last = 0; last < arms.size(); last++) {
            if (last == arms.size() - 1 || !query.operators().get(last).startsWith("INTERSECT")) {
                if (first > 0 && first < last) {
                    Span run = arms.get(first).span().through(arms.get(last).span());
                    out.replace(run, "SELECT * FROM (" + out.sql(run) + ") WHERE TRUE");
                }
                first = last + 1;
            }
        }
    }

    /** SQLite joins at a comma in its turn, and PostgreSQL last. That matters to a join that keeps its right side. */
    private void groupOuterJoins(List<Join> joins) throws SQLException {
        int last = joins.size() - 1;
        for (int first = last; first > 0; first--) {
            if (joins.get(first).words().contains(",")) {
                if (joins.subList(first, last + 1).stream()
                        .anyMatch(join ->
                                join.words().contains("RIGHT") || join.words().contains("FULL"))) {
                    Span run = joins.get(first).span().through(joins.get(last).span());
                    out.replace(run, "(" + out.sql(run) + ")");
                }
                last = first - 1;
            }
        }
    }

    /** In {@code (VALUES …) AS v(a, b)} the alias names the columns. SQLite has that only in WITH. */
    private void nameColumns(Derived derived) throws SQLException {
        Span names = derived.columns()
                .get(0)
                .span()
                .through(derived.columns().get(derived.columns().size() - 1).span());
        out.replace(
                derived,
                "(WITH named_columns(%s) AS %s SELECT * FROM named_columns) AS %s"
                        .formatted(
                                out.sql(names),
                                out.sql(derived.rows()),
                                out.sql(derived.alias().orElseThrow().span())));
    }

    private void respellInsert(Syntax.Insert insert) throws SQLException {
        if (insert.overriding().isPresent()) {
            out.replace(insert.overriding().get(), "");
        }
        listLeadingColumns(insert);
        for (Syntax.Upsert upsert : insert.upserts()) {
            if (upsert.constraint().isPresent()) {
                out.replace(
                        upsert.constraint().get().whole(),
                        keyNamed(upsert.constraint().get(), insert.table()));
            }
        }
    }

    /** Without a list of columns, PostgreSQL takes fewer values than the table has columns. */
    private void listLeadingColumns(Syntax.Insert insert) throws SQLException {
        if (insert.columns().isEmpty()
                && insert.rows().isPresent()
                && insert.rows().get().arms().get(0) instanceof Syntax.Values values) {
            int count = values.rows().get(0).items().size();
            List<TableColumn> all =
                    binding.catalog().columns(insert.table().name().text());
            if (count < all.size() && all.stream().noneMatch(TableColumn::isGenerated)) {
                out.wrap(
                        insert.table(),
                        "",
                        all.subList(0, count).stream()
                                .map(column -> SqlNames.quote(column.name()))
                                .collect(Collectors.joining(", ", " (", ")")));
            }
        }
    }

    /** SQLite would take an upsert's ON for that of a join. Call it for each query whose columns are not cast. */
    void endBeforeUpsert(Query rows) throws SQLException {
        if (!(tree.root() instanceof Syntax.Insert insert)
                || insert.upserts().isEmpty()
                || insert.rows().filter(own -> own.span().equals(rows.span())).isEmpty()) {
            return;
        }
        Syntax last = rows.arms().get(rows.arms().size() - 1);
        Optional<? extends Syntax> source = last instanceof Select select
                ? select.from()
                : Optional.of(last).filter(Subquery.class::isInstance);
        boolean endsWithSource =
                source.filter(from -> from.span().end() == rows.span().end()).isPresent();
        // What has been wrapped in another query ends with a WHERE already.
        if (endsWithSource && !out.isLost(source.orElseThrow())) {
            out.wrap(source.orElseThrow(), "", " WHERE TRUE");
        }
    }

    /** Returns the columns of a constraint. Hibernate and the import create one as a unique index. */
    private String keyNamed(Name constraint, Table owner) throws SQLException {
        String name = owner.name().text();
        CreateTable table = binding.bases()
                .table(name)
                .orElseThrow(() -> new SQLSyntaxErrorException("no such table: " + name, "42S02"));
        ObjectNames.assign(name, table, elsewhere -> false);
        for (CreateTable.Constraint key : table.allConstraints()) {
            if (constraint.is(key.name()) && key.kind().matches("PRIMARY|UNIQUE")) {
                return table.columnsOf(key).stream().map(SqlNames::quote).collect(Collectors.joining(", ", "(", ")"));
            }
        }
        for (String definition : binding.catalog().definitions(name)) {
            Cursor index = new Cursor(definition);
            if (index.accept("CREATE UNIQUE INDEX") && constraint.is(index.name())) {
                index.until("(");
                return index.rest();
            }
        }
        throw Schema.invalid("The table " + name + " has no key named " + constraint.text()
                + ". List the key's columns: ON CONFLICT (a, b).");
    }

    /** SQLite has no ONLY, and needs AS before the alias of the table that is changed. */
    private void respellTarget(Table table) throws SQLException {
        String name = out.sql(table.name().whole());
        out.replace(
                table,
                table.alias().isPresent()
                        ? name + " AS " + out.sql(table.alias().get().span())
                        : name);
    }

    /** A join finds the rows, because SQLite would run a correlated subquery without an index once for each row. */
    private void respellUsing(Delete delete) throws SQLException {
        if (delete.using().isEmpty()) {
            return;
        }
        Table target = delete.table();
        String name = target.name().text();
        String sources = out.sql(delete.using().get());
        Span replaced = new Span(
                target.span().end(),
                delete.where()
                        .map(Syntax::span)
                        .orElse(delete.using().get().span())
                        .end());
        String where = out.sql(new Span(delete.using().get().span().end(), replaced.end()));
        boolean hasRowid = binding.bases()
                .table(name)
                .filter(table -> table.hasRowid() && table.findColumn("_rowid_").isEmpty())
                .isPresent();
        if (hasRowid && delete.with().stream().noneMatch(query -> query.name().is(name))) {
            String rowid = SqlNames.quote(target.alias().orElse(target.name()).text()) + "._rowid_";
            out.replace(
                    replaced,
                    " WHERE _rowid_ IN (SELECT " + rowid + " FROM " + sources + ", " + out.sql(target) + where + ")");
        } else {
            out.replace(replaced, " WHERE EXISTS (SELECT 1 FROM " + sources + where + ")");
        }
    }
}
