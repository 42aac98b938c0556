package io.lightraft.sql;

import io.lightraft.sql.api.ReadOptions;

/** For work that uses this node's file itself, such as a backup. An ordinary query waits only for its own tables. */
public final class CatchUp {

    private CatchUp() {}

    /** Waits until the whole file is as fresh as the options' level requires. Throws the same exceptions as a read. */
    public static void await(SqlEngine engine, ReadOptions options) {
        try (SqlSession session = new SqlSession(engine, options)) {
            session.rows("PRAGMA page_count"); // any write may change it, and no other node can answer it
        }
    }
}
