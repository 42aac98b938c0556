package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One kind of change in a {@link RedoLog}.
 *
 * @param values what a trigger reports of each change, as SQL
 * @param redo the statements that make the change again, each with its semicolon
 */
record RedoStep(List<String> values, String redo) {

    /** The values of one step, each of which its statements can read back. */
    private static final class Values {
        final List<String> reported = new ArrayList<>();

        /** Returns the expression that stands for one when the change is redone. */
        String of(String expression) {
            if (!reported.contains(expression)) {
                reported.add(expression);
            }
            int index = reported.indexOf(expression);
            int array = 1 + index / RowArrays.MAX_ARGUMENTS; // after the kind
            return RowArrays.decoded("new.change", "[" + array + "][" + index % RowArrays.MAX_ARGUMENTS + "]");
        }

        /** Returns the row value for some columns of NEW or OLD. */
        String of(String row, List<String> columns, String suffix) {
            return columns.stream()
                    .map(column -> of(row + "." + column) + suffix)
                    .collect(Collectors.joining(", ", "(", ")"));
        }

        RedoStep with(String redo) {
            return new RedoStep(List.copyOf(reported), redo);
        }
    }

    /**
     * The steps for the rows of a stored table.
     *
     * @param floatingAfter present if the rows above this rowid are new, and get their rowids from SQLite in each replay
     */
    record Rows(TableShape table, WriteEffects effects, OptionalLong floatingAfter) {

        RedoStep insert() {
            Values values = new Values();
            List<String> columns = floatingAfter.isPresent() ? others() : all();
            String row = columns.isEmpty()
                    ? "(" + table.rowid() + ") VALUES(NULL)"
                    : list(columns, "") + " VALUES" + values.of("new", columns, "");
            String check = effects.numberedByTriggers().contains(table.name()) && floatingAfter.isEmpty()
                    ? checksNewRowid(values)
                    : "";
            return values.with(check + "INSERT OR " + resolution() + " INTO " + name() + row + ";");
        }

        /** Another transaction may have taken a rowid that SQLite has chosen, and REPLACE must not delete its row. */
        private String checksNewRowid(Values values) {
            return "SELECT RAISE(ABORT, 'a rowid is taken') FROM " + name() + " WHERE " + table.rowid() + " = "
                    + values.of("new." + table.rowid()) + "; ";
        }

        /** Sets no further columns, as SQLite would look for the children of a parent key. */
        RedoStep update() {
            Set<String> assigned = effects.assignedIn(table.name());
            List<String> columns = new ArrayList<>(table.isKeyAmong(assigned) ? table.keyTerms() : List.of());
            otherNames().filter(assigned::contains).map(Token::quoted).forEach(columns::add);
            Values values = new Values();
            String row = findsOldRow(values);
            return values.with(checksOldRow(row, values) + " UPDATE OR " + resolution() + " " + name() + " SET "
                    + list(columns, "") + " = " + values.of("new", columns, "") + " WHERE " + row + ";");
        }

        RedoStep delete() {
            Values values = new Values();
            String row = findsOldRow(values);
            return values.with(checksOldRow(row, values) + " DELETE FROM " + name() + " WHERE " + row + ";");
        }

        /** A row that may get another rowid is found by its distance from the last. */
        private String findsOldRow(Values values) {
            if (floatingAfter.isEmpty()) {
                return list(table.keyTerms(), "") + " = " + values.of("old", table.keyTerms(), "");
            }
            String last = "(SELECT max(" + table.rowid() + ") FROM " + name() + ")";
            String old = "old." + table.rowid();
            String fixed = values.of("iif(" + old + " > " + floatingAfter.getAsLong() + ", NULL, " + old + ")");
            return table.rowid() + " = coalesce(" + fixed + ", " + last + " - " + values.of(last + " - " + old) + ")";
        }

        /** Locks should have kept the row as it was. If one was missed or has given way, no update may be lost. */
        private String checksOldRow(String row, Values values) {
            List<String> others = others();
            String isSame = others.isEmpty()
                    ? ""
                    : " AND " + list(others, "+") + " IS " + values.of("old", others, " COLLATE BINARY");
            return "SELECT RAISE(ABORT, 'a row has changed') WHERE NOT EXISTS (SELECT 1 FROM " + name() + " WHERE "
                    + row + isSame + ");";
        }

        /** No trigger reports the rows that REPLACE deletes, so it has to delete them again. Otherwise this log fails. */
        private String resolution() {
            return effects.alwaysReplacesIn(table.name()) ? "REPLACE" : "ABORT";
        }

        private String name() {
            return Token.quoted(table.name());
        }

        private List<String> all() {
            List<String> all = new ArrayList<>(table.keyTerms());
            all.addAll(others());
            return all;
        }

        private List<String> others() {
            return otherNames().map(Token::quoted).toList();
        }

        private Stream<String> otherNames() {
            return table.storedColumns().stream().filter(column -> !table.isKeyAmong(Set.of(column)));
        }

        private static String list(List<String> columns, String prefix) {
            return columns.stream().map(column -> prefix + column).collect(Collectors.joining(", ", "(", ")"));
        }
    }

    /**
     * Returns the step for a trigger's write to a virtual table, which can't have triggers that capture its rows. Empty
     * unless the write does the same whenever it is given the values of NEW and OLD.
     *
     * @param owner the table that the trigger is on
     */
    static Optional<RedoStep> repeating(WriteText write, TableShape owner, StatementPlanner schema) {
        if (dependsOnMoreThanItsRow(write, schema)) {
            return Optional.empty();
        }
        Tokens tokens = write.tokens;
        Values values = new Values();
        StringBuilder redo = new StringBuilder();
        int copied = 0;
        for (int at = 0; at < tokens.size(); at++) {
            if (write.source.isTriggerRow(at) && tokens.get(at + 1).isOther('.')) {
                String column = tokens.name(at + 2);
                if (owner.hasCollation(column) && !write.isWholeValue(at, at + 3)) {
                    return Optional.empty(); // no expression has an implicit collation
                }
                String value = values.of(write.source.cut(at, at + 3).sql());
                boolean hasAffinity = owner.rowidNames().contains(column);
                redo.append(write.source.sql, copied, tokens.get(at).start())
                        .append(hasAffinity ? " CAST(" + value + " AS INTEGER)" : " " + value);
                copied = tokens.get(at + 2).end();
            }
        }
        return Optional.of(values.with(redo + write.source.sql.substring(copied) + ";"));
    }

    private static boolean dependsOnMoreThanItsRow(WriteText write, StatementPlanner schema) {
        return !schema.tablesNamedIn(write.queries()).isEmpty()
                || write.hidesTriggerRow()
                || !Collections.disjoint(write.tokens.names(0, write.tokens.size()), WritePlanner.COUNT_FUNCTIONS)
                || StatementPlanner.mayDrawRandomNumbers(write.source.sql)
                || StatementPlanner.mayConsumeJson(write.source.sql);
    }

    /** Returns the statement by which a trigger reports a change of this kind. */
    String report(int kind) {
        List<String> parts = new ArrayList<>(List.of(Integer.toString(kind)));
        parts.addAll(RowArrays.encoded(values));
        return "SELECT %s(%s, CAST(json_array(%s) AS BLOB));"
                .formatted(RedoCapture.NAME, parts.get(0), String.join(", ", parts));
    }
}
