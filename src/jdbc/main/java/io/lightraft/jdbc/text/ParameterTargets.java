package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the columns of a statement's parameters: in {@code c = ?} and the like, {@code c IN (?, ?)}, and INSERT. */
final class ParameterTargets {

    private static final String[] COMPARISONS = {"=", "==", "<>", "!=", "<", "<=", ">", ">=", "IS"};
    private static final String[] AFTER_FROM = {"WHERE", "GROUP", "ORDER", "LIMIT", "RETURNING", "SELECT", "SET"};

    /** @param level the parenthesis around the query that names the table, or -1 */
    private record Table(String name, String alias, int level) {

        /** @param qualifier what precedes a column's name, or "" */
        boolean fits(String qualifier) {
            return qualifier.isEmpty() || SqlNames.same(qualifier, alias) || SqlNames.same(qualifier, name);
        }
    }

    private final Tokens tokens;
    private final List<Table> tables = new ArrayList<>();

    /** The name of the table into which the statement inserts, or -1. */
    private final int inserted;

    private ParameterTargets(Tokens tokens) {
        this.tokens = tokens;
        int into = tokens.find(0, tokens.size(), "INTO");
        inserted = into < 0 ? -1 : lastName(into + 1);
        findTables();
    }

    /** Returns the targets by the number of the parameter, for those that have one. */
    static Map<Integer, ParameterTarget> of(String sql) {
        Tokens tokens = new Tokens(sql);
        ParameterTargets finder = new ParameterTargets(tokens);
        Map<Integer, ParameterTarget> targets = new HashMap<>();
        for (int i = 0; i < tokens.size(); i++) {
            ParameterTarget target = tokens.parameter(i) == 0 ? null : finder.target(i);
            if (target != null) {
                targets.putIfAbsent(tokens.parameter(i), target);
            }
        }
        return Map.copyOf(targets);
    }

    /** Collects the tables after FROM, UPDATE, JOIN, a comma in FROM, and INTO. Subqueries and WITH names are none. */
    private void findTables() {
        Set<Integer> levelsInFrom = new HashSet<>();
        Set<String> withNames = new HashSet<>();
        for (int i = 0; i < tokens.size(); i++) {
            int level = tokens.parent(i);
            boolean from = tokens.is(i, "FROM") && !tokens.is(i - 1, "DISTINCT");
            if (from) {
                levelsInFrom.add(level);
            } else if (tokens.is(i, AFTER_FROM)) {
                levelsInFrom.remove(level);
            } else if (introducesWithQuery(i)) {
                withNames.add(nameOfWithQuery(i));
            }
            boolean updates = tokens.is(i, "UPDATE") && !tokens.is(i - 1, "DO", "FOR");
            boolean joins = tokens.is(i, "JOIN") || (tokens.is(i, ",") && levelsInFrom.contains(level));
            int name = tableAfter(i);
            boolean isQuery = tokens.is(name, "(") || tokens.is(name + 1, "(") || withNames.contains(tokens.word(name));
            if ((from || updates || joins) && !isQuery) {
                addTable(name, level);
            }
        }
        if (inserted >= 0) {
            addTable(inserted, -1);
        }
    }

    /** Whether the token is the AS in {@code WITH name [(columns)] AS [[NOT] MATERIALIZED] (query)}. */
    private boolean introducesWithQuery(int as) {
        return tokens.is(as, "AS") && tokens.is(as + 1, "(", "MATERIALIZED", "NOT");
    }

    private String nameOfWithQuery(int as) {
        boolean listsColumns = tokens.is(as - 1, ")");
        return tokens.word(listsColumns ? tokens.partner(as - 1) - 1 : as - 1);
    }

    /** Returns the name that follows a keyword, and any conflict clause as in {@code UPDATE OR IGNORE t}. */
    private int tableAfter(int keyword) {
        int next = keyword + 1;
        return lastName(tokens.is(next, "OR") ? next + 2 : next);
    }

    private void addTable(int name, int level) {
        int alias = tokens.is(name + 1, "AS") ? name + 2 : name + 1;
        tables.add(new Table(tokens.name(name), tokens.name(alias), level));
    }

    /** Returns the last part of a qualified name. */
    private int lastName(int first) {
        return tokens.is(first + 1, ".") ? lastName(first + 2) : first;
    }

    /** Returns null if the text doesn't show the column of the parameter at this token. */
    private @Nullable ParameterTarget target(int parameter) {
        int before = tokens.is(parameter - 1, "NOT") ? parameter - 2 : parameter - 1;
        int open = tokens.parent(parameter);
        boolean isItem = tokens.is(parameter - 1, "(", ",", "SELECT") && !tokens.is(parameter + 1, "||");
        if (tokens.is(before, COMPARISONS)) {
            return column(before - 1); // c = ?, c IS NOT ?
        } else if (tokens.is(parameter + 1, COMPARISONS)) {
            return column(lastName(parameter + 2)); // ? = t.c
        } else if (isItem && tokens.is(open - 1, "IN")) {
            int beforeIn = open - 2;
            return column(tokens.is(beforeIn, "NOT") ? beforeIn - 1 : beforeIn); // c [NOT] IN (?, ?)
        }
        return isItem && inserted >= 0 ? insertedColumn(parameter) : null;
    }

    /** A name may belong to the tables of its own query, or else to those of the queries around it. */
    private @Nullable ParameterTarget column(int name) {
        if (name < 0 || name >= tokens.size()) {
            return null;
        }
        String qualifier = tokens.is(name - 1, ".") ? tokens.name(name - 2) : "";
        List<String> candidates = new ArrayList<>();
        int level = name;
        do {
            level = tokens.parent(level);
            for (Table table : tables) {
                if (table.level == level && table.fits(qualifier)) {
                    candidates.add(table.name);
                }
            }
        } while (level >= 0);
        return new ParameterTarget.Named(candidates, tokens.name(name));
    }

    private @Nullable ParameterTarget insertedColumn(int parameter) {
        int open = tokens.parent(parameter);
        boolean inRow = open >= 0 && tokens.parent(open) < 0 && tokens.is(open - 1, "VALUES", ",");
        if (inRow) {
            return insertedColumnAt(commasBetween(open, parameter));
        }
        int select = tokens.find(inserted, parameter, "SELECT");
        boolean inSelectList = open < 0 && select >= 0;
        return inSelectList ? insertedColumnAt(commasBetween(select, parameter)) : null;
    }

    private @Nullable ParameterTarget insertedColumnAt(int position) {
        List<String> table = List.of(tokens.name(inserted));
        int tableOrAlias = tokens.is(inserted + 1, "AS") ? inserted + 2 : inserted;
        int list = tableOrAlias + 1;
        if (!tokens.is(list, "(")) {
            return new ParameterTarget.Positional(table, position);
        }
        List<Range> columns = tokens.split(list, ",");
        return position < columns.size()
                ? new ParameterTarget.Named(
                        table, tokens.name(columns.get(position).first()))
                : null;
    }

    /** Counts the commas outside brackets. */
    private int commasBetween(int start, int end) {
        int commas = 0;
        for (int i = start + 1; i < end; i = tokens.skip(i)) {
            if (tokens.is(i, ",")) {
                commas++;
            }
        }
        return commas;
    }
}
