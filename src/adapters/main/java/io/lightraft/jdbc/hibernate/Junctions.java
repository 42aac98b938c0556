package io.lightraft.jdbc.hibernate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.hibernate.sql.ast.tree.predicate.GroupedPredicate;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.Predicate;

/** Regroups long chains of AND or OR. SQLite nests them a level deeper for each term, and allows 1,000 levels. */
final class Junctions {

    private static final int MAX_TERMS = 100;

    private Junctions() {}

    /** Returns a junction whose terms are in parenthesized groups, or the same one if it is short. */
    static Junction shallow(Junction junction) {
        List<Predicate> terms = terms(junction);
        if (terms.size() <= MAX_TERMS) {
            return junction;
        }
        while (terms.size() > MAX_TERMS) {
            List<Predicate> groups = new ArrayList<>();
            for (int from = 0; from < terms.size(); from += MAX_TERMS) {
                List<Predicate> group = terms.subList(from, Math.min(from + MAX_TERMS, terms.size()));
                groups.add(new GroupedPredicate(like(junction, group)));
            }
            terms = groups;
        }
        return like(junction, terms);
    }

    private static Junction like(Junction model, List<Predicate> terms) {
        Junction junction = new Junction(model.getNature(), model.getExpressionType());
        terms.forEach(junction::add);
        return junction;
    }

    /** Includes the terms of nested junctions of the same kind, as a loop over {@code Specification.or} builds them. */
    private static List<Predicate> terms(Junction junction) {
        List<Predicate> terms = new ArrayList<>();
        Deque<Predicate> left = new ArrayDeque<>(List.of(junction));
        while (!left.isEmpty()) {
            Predicate term = left.pop();
            Predicate inner = term instanceof GroupedPredicate group ? group.getSubPredicate() : term;
            if (inner instanceof Junction nested && nested.getNature() == junction.getNature()) {
                for (int i = nested.getPredicates().size() - 1; i >= 0; i--) {
                    left.push(nested.getPredicates().get(i));
                }
            } else {
                terms.add(term);
            }
        }
        return terms;
    }
}
