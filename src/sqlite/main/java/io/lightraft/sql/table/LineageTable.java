package io.lightraft.sql.table;

import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.connection.WriteConnection;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;

/** The table {@code _lightraft_recoveries}: the lineage that the cluster got at each of its beginnings. */
public final class LineageTable {

    /** The end of a UUID whose lower half is zero. */
    private static final String INCOMPLETE = "-0000-000000000000";

    /** Matches a UUID of version 3, which is a hash of a name. */
    private static final String NAME_BASED = "\\p{XDigit}{8}-\\p{XDigit}{4}-3.*";

    /** The lineage of a cluster that an older release started, without recording one. */
    private static final String ORIGINAL = "original";

    private LineageTable() {}

    /** Records the lineage of the cluster that begins with this state. */
    public static void begin(WriteConnection writer, AppliedPosition beginning, UUID lineage) throws SQLException {
        writer.execute(
                "INSERT INTO _lightraft_recoveries VALUES(?, ?, ?)",
                beginning.index(),
                beginning.term(),
                lineage.toString());
    }

    /**
     * Returns a new cluster's lineage, equal on all its nodes: a hash of its first voters, followed by zeros that
     * {@link #complete} replaces with a random number.
     */
    public static UUID first(ConfState beginning) {
        byte[] voters = ConfStateText.ids(beginning.voters()).getBytes(StandardCharsets.UTF_8);
        return new UUID(UUID.nameUUIDFromBytes(voters).getMostSignificantBits(), 0);
    }

    /** Whether a lineage comes from {@link #first}. Those of restored and recovered clusters are random UUIDs. */
    public static boolean isFirst(String lineage) {
        return lineage.matches(NAME_BASED);
    }

    public static boolean isIncomplete(String lineage) {
        return lineage.endsWith(INCOMPLETE);
    }

    /**
     * Completes the lineage with the seed of the cluster's first command. That distinguishes the cluster from one that
     * the same nodes begin after losing their disks.
     */
    public static void complete(WriteConnection writer, String lineage, long seed) throws SQLException {
        UUID complete = new UUID(UUID.fromString(lineage).getMostSignificantBits(), seed);
        writer.execute("UPDATE _lightraft_recoveries SET lineage = ? WHERE lineage = ?", complete.toString(), lineage);
    }

    /** Returns the lineage that the cluster got at its latest beginning; see {@code Lineage}. */
    public static String latest(JdbcTemplate jdbc) {
        List<String> latest = jdbc.queryForList(
                "SELECT lineage FROM _lightraft_recoveries ORDER BY entry_index DESC LIMIT 1", String.class);
        return latest.isEmpty() ? ORIGINAL : latest.get(0);
    }
}
