package io.lightraft.sql.command;

/**
 * One statement of a {@link Command.Import}. It may read the imported rows from {@link #ROWS}, whose rowids count from
 * 1, and whose column {@code line} says where each row was in the user's file.
 *
 * @param first the rowid of the first row to insert; 0 if the step inserts none
 * @param last the rowid of the last row to insert
 */
public record ImportStep(Kind kind, String sql, long first, long last) {

    public static final String SCHEMA = "_lightraft_import";
    public static final String TABLE = "_lightraft_rows";
    public static final String ROWS = SCHEMA + "." + TABLE;

    /** The page size of the SQLite file that holds the rows. */
    public static final int PAGE_BYTES = 32 << 10;

    /** The names are part of the command format. */
    public enum Kind {
        /** Runs once. */
        STATEMENT,
        /** Inserts the rows whose rowids are between its two parameters. Runs many times, each for a short range. */
        INSERT,
        /**
         * A query that returns a row if the next step can't write a very large rowid, or one that a transaction has
         * reserved. That step then runs without the update hook, which would double its time.
         */
        UNWATCHED_IF,
        /** A query for the rowid of a row that violates a foreign key. */
        FOREIGN_KEY_CHECK
    }

    public ImportStep(Kind kind, String sql) {
        this(kind, sql, 0, 0);
    }
}
