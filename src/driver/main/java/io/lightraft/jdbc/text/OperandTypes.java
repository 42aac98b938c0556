package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Finds the declared types behind the names in a statement, for the rewriting that other packages do. */
public final class OperandTypes {

    private final Tokens tokens;
    private final Operands operands;
    private final Scopes scopes;
    private final ValueSources sources;

    public OperandTypes(Tokens tokens, TableColumn.Catalog catalog) {
        this.tokens = tokens;
        operands = new Operands(tokens);
        scopes = new Scopes(tokens);
        sources = new ValueSources(tokens, scopes, catalog, List.of());
    }

    /** Returns the type of the column whose values a name or subquery passes on. */
    public Optional<DeclaredType> of(Range operand) throws SQLException {
        return sources.of(operand).stream()
                .filter(ValueSources.FromColumn.class::isInstance)
                .map(source -> ((ValueSources.FromColumn) source).column().type())
                .findFirst();
    }

    /** Returns the expression behind a name, if exactly one SELECT in the statement gives that name as an alias. */
    public Optional<Range> computing(Range name) {
        List<Range> found = new ArrayList<>();
        for (int at = 0; operands.isQualifiedName(name) && at < tokens.size(); at++) {
            for (Range item : tokens.is(at, "SELECT") ? scopes.at(at).selected : List.<Range>of()) {
                boolean isOwn = item.first() <= name.first() && name.last() <= item.last();
                if (!isOwn
                        && operands.hasAlias(item)
                        && SqlNames.same(tokens.name(item.last()), tokens.name(name.last()))) {
                    found.add(operands.withoutAlias(item));
                }
            }
        }
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Returns the token that names the table of an INSERT or UPDATE. */
    public OptionalInt written() {
        return scopes.written().stream().mapToInt(Integer::intValue).findFirst();
    }

    /** Returns the items of the list after SET or VALUES. */
    public List<Range> listAfter(int keyword) {
        return operands.listAfter(keyword);
    }

    /** Returns the items of a SELECT. */
    public static List<Range> selected(Tokens tokens, int select) {
        return new Operands(tokens).selected(select);
    }

    /** Returns the first item of a SELECT, without its alias. */
    public static Range selectedValue(Tokens tokens, int select) {
        Operands operands = new Operands(tokens);
        return operands.withoutAlias(operands.selected(select).get(0));
    }

    /** Returns the first expression of any SELECT that has this alias, or this text. */
    public Optional<Range> selectedAs(String label) {
        for (int at = 0; at < tokens.size(); at++) {
            for (Range item : tokens.is(at, "SELECT") ? operands.selected(at) : List.<Range>of()) {
                int last = item.last();
                if (operands.hasAlias(item) && SqlNames.same(tokens.name(last), label)) {
                    return Optional.of(operands.withoutAlias(item));
                } else if (tokens.source(item).equals(label) && (last > item.first() || !operands.isName(last))) {
                    return Optional.of(item);
                }
            }
        }
        return Optional.empty();
    }
}
