package io.lightraft.jdbc.syntax;

import java.sql.SQLException;

/** Counts how deeply a recursion over a tree has gone, so that it ends with an SQLException before the stack does. */
public final class Nesting {

    private int depth;

    /** Goes deeper, or back with a negative number. */
    public void descend(int levels) throws SQLException {
        depth += levels;
        if (depth > SyntaxTree.MAX_DEPTH) {
            throw new SQLException(
                    "The statement is nested too deeply: the limit is " + SyntaxTree.MAX_DEPTH
                            + " levels, of which a subquery takes " + SyntaxTree.LEVELS_OF_QUERY
                            + ". Remove parentheses, or use IN or a TEMP table.",
                    SyntaxTree.TOO_COMPLEX);
        }
    }
}
