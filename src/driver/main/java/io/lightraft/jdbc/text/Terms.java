package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The tree that a dialect's rules make of the program's: a {@link Term} for each expression, within its implicit casts.
 * Rules fill it from the inside out, before anything is printed. An expression that none has touched stays as written.
 */
public final class Terms {

    private final IdentityHashMap<Syntax, Term> own = new IdentityHashMap<>();
    private final IdentityHashMap<Syntax, List<Term>> casts = new IdentityHashMap<>();
    private final IdentityHashMap<Syntax, Conversion> storedForms = new IdentityHashMap<>();
    private final IdentityHashMap<Syntax, List<Conversion>> castColumns = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Term> outermost = new IdentityHashMap<>();
    private final Set<Binary> fractions = Collections.newSetFromMap(new IdentityHashMap<>());

    public void put(Expression value, Term term) {
        own.put(value, term);
        outermost.put(value, resolved(term));
    }

    /** Adds an implicit cast, which is printed around the value's own term. */
    public void cast(Expression value, Term cast) {
        casts.computeIfAbsent(value, unused -> new ArrayList<>()).add(cast);
        outermost.put(value, resolved(cast));
    }

    /** Adds an implicit cast to each column of a query. */
    public void castColumns(Query query, List<Conversion> columns) {
        castColumns.put(query, columns);
    }

    /** Gives a stored value the form of its column, in the place of the usual one. */
    public void store(Expression value, Conversion form) {
        storedForms.put(value, form);
    }

    /** Makes a division keep its fraction, even if SQLite holds both operands as integers. */
    public void keepFraction(Binary division) {
        fractions.add(division);
    }

    /** Returns what a value is with all its casts. That is never an {@link Term.Operand}, but the operand's term. */
    Term of(Expression value) {
        Term term = outermost.get(value);
        return term == null ? new Term.Written(value) : term;
    }

    private Term resolved(Term term) {
        return term instanceof Term.Operand operand ? of(operand.value()) : term;
    }

    /** Like {@link #of}, without any parentheses. */
    Term bare(Expression value) {
        Term term = of(value);
        while (true) {
            if (term instanceof Term.Grouped grouped) {
                term = resolved(grouped.inner());
            } else if (term instanceof Term.Written written
                    && written.value() instanceof Row row
                    && row.items().size() == 1) {
                term = of(row.items().get(0));
            } else {
                return term;
            }
        }
    }

    /** Returns the expression that SQLite reads for a term, unless a rule has put other SQL there. */
    static Optional<Expression> expression(Term term) {
        if (term instanceof Term.Constant constant) {
            return Optional.of(constant.value());
        }
        return term instanceof Term.Written written ? Optional.of(written.value()) : Optional.empty();
    }

    Optional<Expression> expression(Expression value) {
        return expression(of(value));
    }

    /** Returns the literal or parameter that a value has become. */
    public Optional<Expression> constant(Expression value) {
        return expression(value).filter(sent -> sent instanceof Literal || sent instanceof Parameter);
    }

    /** Whether a query is printed within another, which casts its columns. */
    public boolean castsColumns(Query query) {
        return castColumns.getOrDefault(query, List.of()).stream().anyMatch(cast -> cast != Conversion.NONE);
    }

    boolean castsColumn(Query query, int column) {
        List<Conversion> columns = castColumns.getOrDefault(query, List.of());
        return column < columns.size() && columns.get(column) != Conversion.NONE;
    }

    boolean hasStoredForm(Expression value) {
        return storedForms.containsKey(value);
    }

    boolean keepsFraction(Binary operation) {
        return fractions.contains(operation);
    }

    /** Prints a node's own term, and returns whether a rule has given it one. */
    public boolean print(Syntax node, Rewriter out) throws SQLException {
        if (node instanceof Binary division && keepsFraction(division)) {
            out.replace(division.operatorSpan(), "* 1.0 /");
        }
        Term term = own.get(node);
        if (term != null) {
            term.print((Expression) node, out);
        }
        return term != null;
    }

    void printCasts(Syntax node, Rewriter out) throws SQLException {
        if (node instanceof Expression value) {
            for (Term cast : casts.getOrDefault(value, List.of())) {
                cast.print(value, out);
            }
            out.convert(value, storedForms.getOrDefault(value, Conversion.NONE));
        } else if (node instanceof Query query) {
            QueryColumns.convert(query, castColumns.getOrDefault(query, List.of()), out);
        }
    }
}
