package io.lightraft.jdbc.syntax;

import java.sql.SQLException;

/** Makes one expression of another. */
public interface Conversion {

    Conversion NONE = value -> value;

    Fragment of(Fragment value) throws SQLException;

    default Conversion then(Conversion next) {
        return this == NONE ? next : value -> next.of(of(value));
    }
}
