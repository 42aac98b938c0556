package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.SqlScanner;
import java.util.Optional;

/** An expression in SQLite's SQL, with the type that it has in PostgreSQL. */
record Value(String sql, DataType type) {

    /** Returns the text, if the expression is nothing but a text literal. */
    Optional<String> text() {
        SqlScanner scanner = new SqlScanner(sql);
        boolean isText = scanner.next() && scanner.first() == '\'' && scanner.end() == sql.length();
        return isText ? Optional.of(scanner.name()) : Optional.empty();
    }

    boolean isParameter() {
        return sql.matches("\\?\\d*");
    }

    boolean isNull() {
        return sql.equalsIgnoreCase("NULL");
    }

    /** Puts the expression wherever a template has {@code $}. */
    String in(String template) {
        return template.replace("$", "(" + sql + ")");
    }
}
