package io.lightraft.jdbc.syntax;

import java.util.IdentityHashMap;
import java.util.function.Predicate;

/** Tells whether a node or one within it is of a kind. It visits each node once, so a rule may ask at every level. */
public final class Finder {
    private final Predicate<Syntax> matches;
    private final Predicate<Syntax> enters;
    private final IdentityHashMap<Syntax, Boolean> found = new IdentityHashMap<>();

    /** @param enters false for a subtree to leave out */
    public Finder(Predicate<Syntax> matches, Predicate<Syntax> enters) {
        this.matches = matches;
        this.enters = enters;
    }

    public boolean findsIn(Syntax root) {
        for (Syntax node : root.insideOut(inner -> !found.containsKey(inner) && enters.test(inner))) {
            found.put(node, matches.test(node) || node.children().stream().anyMatch(this::wasFound));
        }
        return wasFound(root);
    }

    private boolean wasFound(Syntax node) {
        return found.getOrDefault(node, false);
    }
}
