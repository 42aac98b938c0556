package io.lightraft.sql.connection;

import java.sql.SQLException;

/** A last step for try-with-resources. Unlike in a {@code finally} block, its failure can't hide an earlier one. */
@FunctionalInterface
public interface Cleanup extends AutoCloseable {

    @Override
    void close() throws SQLException;
}
