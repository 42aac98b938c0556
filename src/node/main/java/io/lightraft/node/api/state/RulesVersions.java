package io.lightraft.node.api.state;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Which versions of the rules a state machine knows for applying commands, and which is in force. A release that
 * applies a command differently adds a version, and all nodes switch to it at the same entry: the leader proposes that
 * entry once all members know the version. So nodes of different releases compute the same results during a rolling
 * upgrade.
 *
 * <p>Versions are counted from 1.
 *
 * @param newest the newest version that this release knows; it also knows all older ones
 * @param floor the oldest version under which this release serves clients. A peer must know it, too
 * @param inForce the version after the last entry that was applied here. Thread-safe
 * @param raise builds the command that switches to a version. The command does nothing if that version or a newer one
 *     is in force, except as the first command of a new cluster, which then starts with that version
 * @param isNew whether no command was applied yet. The first leader proposes one at once, because until then two
 *     clusters started by the same nodes can't be told apart. Thread-safe
 * @param isPreparedFor whether the state was last prepared for these engines. If not, the command of the version in
 *     force prepares it. Thread-safe
 */
public record RulesVersions(
        int newest,
        int floor,
        IntSupplier inForce,
        Raise raise,
        BooleanSupplier isNew,
        Predicate<String> isPreparedFor) {

    public interface Raise {
        /** Builds the command, given the members' distinct {@linkplain StateHashes#engine engines}, or "" if unknown. */
        byte[] command(int version, String engines);
    }

    /** The versions of a state machine whose rules have never changed. */
    public static final RulesVersions FIRST =
            new RulesVersions(1, 1, () -> 1, (version, engines) -> new byte[0], () -> false, engines -> true);

    public boolean areBelowFloor() {
        return inForce.getAsInt() < floor;
    }
}
