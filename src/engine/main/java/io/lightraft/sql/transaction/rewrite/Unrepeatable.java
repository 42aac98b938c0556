package io.lightraft.sql.transaction.rewrite;

/** Why a write has no form that does the same on every later state. It then guards its tables instead. */
public enum Unrepeatable implements WritePlan.Method {
    VIEW("it writes to a view"),
    TOO_LONG("it is too long to analyze"),
    TOO_MANY_ROWS("it finds too many rows to list them"),
    SUBQUERY_IN_SET("it has a subquery in SET for several rows or columns"),
    SUBQUERY_IN_RETURNING("it has a subquery in RETURNING"),
    JOIN("it takes values from another table with UPDATE ... FROM"),
    CONFLICT_CLAUSE("its conflict clause has a subquery, or not exactly one target"),
    SKIPS_ROWS("it skips some of its rows, or fails partway"),
    GENERATED_ROWIDS("it generates rowids that can't be reserved"),
    UNKNOWN_ROWS("the rows of its table can't be told apart"),
    NO_EQUAL_FORM("it could mean something else if it were rewritten");

    private final String explanation;

    Unrepeatable(String explanation) {
        this.explanation = explanation;
    }

    /** Follows "because". */
    public String explanation() {
        return explanation;
    }
}
