package io.lightraft.sql.command;

import java.util.List;
import java.util.Optional;

/**
 * A statement of an interactive transaction, recorded with all that could differ between two runs on the same rows.
 *
 * @param pins only in entries of earlier releases, as is the reach
 * @param reach for some tables, the only rows that it and its triggers may update or delete
 * @param rows if present, the statement is not run, and only tells operators what has caused these changes
 */
public record RecordedStatement(
        Statement statement,
        Moment moment,
        List<PinnedRowids> pins,
        List<ReachedRows> reach,
        Optional<SchemaOverlay> overlay,
        Optional<RowChanges> rows) {

    /** The clock (milliseconds since 1970 UTC) and the seed of one statement. */
    public record Moment(long clockMillis, Seed seed) {

        public Moment(long clockMillis, long weakSeed) {
            this(clockMillis, new Seed.Weak(weakSeed));
        }
    }

    /**
     * The rowids for the rows that a statement's triggers append to a table. If there are more rows, or the rowids are
     * taken, the rows keep those that SQLite has chosen.
     *
     * @param table spelled as in the schema
     */
    public record PinnedRowids(String table, long first, long last) {
        /** Far from the largest rowid, after which SQLite picks them at random. */
        public static final long MAX = Long.MAX_VALUE / 2;
    }

    public RecordedStatement(Statement statement, Moment moment) {
        this(statement, moment, List.of());
    }

    public RecordedStatement(Statement statement, Moment moment, List<PinnedRowids> pins) {
        this(statement, moment, pins, List.of(), Optional.empty());
    }

    public RecordedStatement(
            Statement statement,
            Moment moment,
            List<PinnedRowids> pins,
            List<ReachedRows> reach,
            Optional<SchemaOverlay> overlay) {
        this(statement, moment, pins, reach, overlay, Optional.empty());
    }

    /** Leaves out a strong seed, as the rows already have what was drawn from it. */
    public RecordedStatement(Statement statement, Moment moment, RowChanges rows) {
        this(
                statement,
                moment.seed() instanceof Seed.Strong ? new Moment(moment.clockMillis(), Seed.UNUSED) : moment,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.of(rows));
    }

    public RecordedStatement with(Statement otherStatement, Moment otherMoment) {
        return new RecordedStatement(otherStatement, otherMoment, pins, reach, overlay);
    }

    public RecordedStatement limitedTo(List<ReachedRows> rows) {
        return new RecordedStatement(statement, moment, pins, rows, overlay);
    }

    public RecordedStatement with(SchemaOverlay otherTriggers) {
        return new RecordedStatement(statement, moment, pins, reach, Optional.of(otherTriggers));
    }
}
