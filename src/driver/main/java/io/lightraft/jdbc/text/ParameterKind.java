package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.DeclaredType;

/** What the rewriting of a statement needs to know about the value of a parameter. */
public enum ParameterKind {
    /** NULL, bytes, or a number that is not a decimal. */
    OTHER(""),
    DECIMAL("DECIMAL"),
    DATE("DATE"),
    /** A timestamp with a fraction of a second, which has only one spelling. */
    TIMESTAMP("TIMESTAMP"),
    /** A timestamp without a fraction. */
    WHOLE_SECOND("TIMESTAMP"),
    TIME("TIME"),
    /** A UUID, or its text in lower case. */
    UUID(""),
    /** Any other text. It takes the type of what it meets. */
    TEXT("");

    final DeclaredType type;

    ParameterKind(String type) {
        this.type = DeclaredType.of(type);
    }

    boolean isText() {
        return this != OTHER && this != DECIMAL;
    }
}
