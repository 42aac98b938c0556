package io.lightraft.server.admin;

import io.lightraft.node.api.MemberRequest;
import java.time.Duration;
import java.util.function.Supplier;

/** What a change of members involves besides the change itself. The defaults are a server's; the starter has its own. */
public interface MemberPolicy {

    /**
     * Surrounds a change on the node that the operator has asked.
     *
     * @param change reads the request, and fails if that is malformed
     * @param onLeader has the leader make the change, and returns its answer
     */
    default Object guard(Supplier<MemberRequest> change, Duration timeout, Supplier<Object> onLeader) {
        return onLeader.get();
    }

    /** Returns the change that the leader makes for a request. */
    default MemberRequest withAddresses(MemberRequest change) {
        return change;
    }
}
