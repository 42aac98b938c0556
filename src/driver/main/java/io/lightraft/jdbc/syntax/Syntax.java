package io.lightraft.jdbc.syntax;

import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A part of a statement. */
public sealed interface Syntax
        permits Expression,
                Syntax.Query,
                Syntax.NamedQuery,
                Syntax.Select,
                Syntax.Values,
                Syntax.Item,
                Syntax.Table,
                Syntax.Derived,
                Syntax.From,
                Syntax.Join,
                Syntax.Insert,
                Syntax.Upsert,
                Syntax.Update,
                Syntax.Assignment,
                Syntax.Delete,
                Syntax.Create,
                Syntax.Definition {

    Span span();

    /** Returns the nodes directly within this one, in the order of the text. */
    default List<Syntax> children() {
        return List.of();
    }

    /** Returns this node and those within it, each after its children. It leaves out subtrees that it must not enter. */
    default List<Syntax> insideOut(Predicate<Syntax> enters) {
        List<Syntax> nodes = new ArrayList<>();
        Deque<Syntax> waiting = new ArrayDeque<>(List.of(this));
        while (!waiting.isEmpty()) {
            Syntax node = waiting.pop();
            if (enters.test(node)) {
                nodes.add(node);
                node.children().forEach(waiting::push);
            }
        }
        Collections.reverse(nodes);
        return nodes;
    }

    /** Returns the nodes of one kind, among this one and all within it. */
    default <T extends Syntax> List<T> all(Class<T> kind) {
        return insideOut(node -> true).stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /**
     * A query with its WITH, ORDER BY and LIMIT.
     *
     * @param arms a {@link Select}, {@link Values} or {@link Subquery} for each part of a UNION, INTERSECT or EXCEPT
     * @param operators those three words, one before each arm but the first
     * @param order the terms of ORDER BY
     * @param limit the values of LIMIT and OFFSET
     * @param page present if they are written in a way that SQLite lacks
     */
    record Query(
            Span span,
            List<NamedQuery> with,
            List<Syntax> arms,
            List<String> operators,
            List<Item> order,
            List<Expression> limit,
            Optional<Page> page)
            implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(with, arms, order, limit);
        }
    }

    /** FETCH FIRST, LIMIT ALL, or an OFFSET that stands first or alone. */
    record Page(Span span, Optional<Expression> count, Optional<Expression> offset, boolean isOneRow) {}

    /** A term of an ORDER BY, also of a window's or an aggregate's. */
    record SortTerm(Item item, boolean isDescending, boolean placesNulls) {}

    /** The keys of DISTINCT ON. The span begins at DISTINCT. */
    record DistinctOn(Span span, List<Expression> keys) {}

    /** A query of a WITH clause. */
    record NamedQuery(Span span, boolean isRecursive, Name name, List<Name> columns, Query query) implements Syntax {
        @Override
        public List<Syntax> children() {
            return List.of(query);
        }
    }

    /**
     * One SELECT.
     *
     * @param windows the expressions in WINDOW
     */
    record Select(
            Span span,
            boolean isDistinct,
            Optional<DistinctOn> distinctOn,
            List<Item> items,
            Optional<From> from,
            Optional<Expression> where,
            List<Expression> groupBy,
            Optional<Expression> having,
            List<Expression> windows)
            implements Syntax {
        public enum Groups {
            NONE,
            BY_TERMS,
            /** There is a HAVING without GROUP BY. */
            ONE
        }

        @Override
        public List<Syntax> children() {
            return Children.of(distinctKeys(), items, from, where, groupBy, having, windows);
        }

        /** Returns the expressions in GROUP BY, HAVING and WINDOW. */
        public List<Expression> grouping() {
            return Stream.of(groupBy.stream(), having.stream(), windows.stream())
                    .flatMap(part -> part)
                    .toList();
        }

        public Groups groups() {
            if (!groupBy.isEmpty()) {
                return Groups.BY_TERMS;
            }
            return having.isPresent() ? Groups.ONE : Groups.NONE;
        }

        public List<Expression> distinctKeys() {
            return distinctOn.map(DistinctOn::keys).orElse(List.of());
        }
    }

    record Values(Span span, List<Row> rows) implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(rows);
        }
    }

    /** A result column with its alias, or a term of ORDER BY with its direction. */
    record Item(Span span, Expression value, Optional<Name> alias) implements Syntax {
        @Override
        public List<Syntax> children() {
            return List.of(value);
        }
    }

    /** The name of a table, a view, or a query of WITH. The span includes PostgreSQL's ONLY. */
    record Table(Span span, Name name, Optional<Name> alias) implements Syntax {}

    /**
     * Rows that are computed in FROM.
     *
     * @param rows a {@link Subquery}, or the {@link Call} of a table-valued function
     * @param columns those in {@code AS v(a, b)}
     */
    record Derived(Span span, Expression rows, Optional<Name> alias, List<Name> columns) implements Syntax {
        @Override
        public List<Syntax> children() {
            return List.of(rows);
        }
    }

    record From(Span span, List<Join> joins) implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(joins);
        }
    }

    /**
     * An item of FROM.
     *
     * @param source a {@link Table}, {@link Derived}, or a {@link From} in parentheses
     * @param words those before it, such as LEFT and JOIN, or a comma
     */
    record Join(Span span, Syntax source, List<String> words, Optional<Expression> on, List<Name> using)
            implements Syntax {
        public boolean isNatural() {
            return words.contains("NATURAL");
        }

        @Override
        public List<Syntax> children() {
            return Children.of(source, on);
        }
    }

    /**
     * An INSERT or REPLACE.
     *
     * @param overriding the place of OVERRIDING SYSTEM VALUE
     * @param rows empty for DEFAULT VALUES
     */
    record Insert(
            Span span,
            List<NamedQuery> with,
            Table table,
            List<Name> columns,
            Optional<Span> overriding,
            Optional<Query> rows,
            List<Upsert> upserts,
            List<Item> returning)
            implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(with, table, rows, upserts, returning);
        }
    }

    /**
     * An ON CONFLICT clause.
     *
     * @param target the terms and the condition of the index that ON CONFLICT names
     * @param constraint its whole place includes ON CONSTRAINT
     */
    record Upsert(
            Span span,
            List<Expression> target,
            Optional<Name> constraint,
            List<Assignment> assignments,
            Optional<Expression> where)
            implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(target, assignments, where);
        }
    }

    /**
     * An UPDATE.
     *
     * @param limit the expressions in ORDER BY and LIMIT
     */
    record Update(
            Span span,
            List<NamedQuery> with,
            Table table,
            List<Assignment> assignments,
            Optional<From> from,
            Optional<Expression> where,
            List<Item> returning,
            List<Expression> limit)
            implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(with, table, assignments, from, where, returning, limit);
        }
    }

    record Assignment(Span span, List<Name> columns, Expression value) implements Syntax {
        @Override
        public List<Syntax> children() {
            return List.of(value);
        }
    }

    /**
     * A DELETE.
     *
     * @param limit the expressions in ORDER BY and LIMIT
     */
    record Delete(
            Span span,
            List<NamedQuery> with,
            Table table,
            Optional<From> using,
            Optional<Expression> where,
            List<Item> returning,
            List<Expression> limit)
            implements Syntax {
        @Override
        public List<Syntax> children() {
            return Children.of(with, table, using, where, returning, limit);
        }
    }

    /**
     * A CREATE statement that has a query or expressions.
     *
     * @param table the view or copy that is created, or the table of the index or trigger
     * @param columns those that a view lists after its name
     * @param parts the query of a view or copy; an index's terms and condition; a trigger's condition and statements
     */
    record Create(Span span, Kind kind, Table table, List<Name> columns, List<Syntax> parts) implements Syntax {
        public enum Kind {
            VIEW,
            TABLE,
            INDEX,
            TRIGGER
        }

        @Override
        public List<Syntax> children() {
            return Children.of(table, parts);
        }
    }

    /**
     * A piece of a table's definition.
     *
     * @param parts its expression; or what a constraint has: a CHECK's condition, a referenced table, a collation
     */
    record Definition(Span span, List<Syntax> parts) implements Syntax {
        @Override
        public List<Syntax> children() {
            return parts;
        }
    }
}
