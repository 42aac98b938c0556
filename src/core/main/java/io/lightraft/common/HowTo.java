package io.lightraft.common;

import java.util.List;

/**
 * The parts of messages that tell an operator what to do. A server has {@code lightraft.toml} and {@code /admin}, an
 * application with an embedded node has properties and an actuator, so the words differ.
 */
public enum HowTo {
    /** The setting that lists the nodes. */
    NAME_NODES("lightraft.toml", "lightraft.nodes"),
    NAME_SECRET("[cluster] secretFile", "lightraft.secret-file"),
    NAME_PASSWORD("[cluster] adminPasswordFile", "lightraft.admin-password-file"),
    SEE_MEMBERS("GET /admin/members", "GET /actuator/raft"),
    ADD_MEMBER("POST /admin/members", "POST /actuator/lightraft/add"),
    LET_LEAD("POST /admin/leader", "POST /actuator/lightraft/leader"),
    COMPARE("POST /admin/verify", "POST /actuator/lightraft/verify"),
    SKIP("POST /admin/skip", "POST /actuator/lightraft/skip"),
    /** A suffix for the advice to add a member. */
    UNLESS_COUNTED(" (automatic if [[nodes]] in lightraft.toml has a count)", ""),
    /** A suffix for the advice to remove nodes from the setting that lists them. */
    OR_COUNT(" (or lower its count)", ""),
    RECOVER("recover in docs/recovery.md", "docs/embedded.md#without-a-majority");

    /** Whether this is an embedded node. The starter's jar lacks the server's main class. */
    private static final boolean IN_APPLICATION = HowTo.class.getResource("/io/lightraft/Lightraft.class") == null
            && HowTo.class.getResource("/io/lightraft/embedded/EmbeddedNode.class") != null;

    private final String server;
    private final String application;

    HowTo(String server, String application) {
        this.server = server;
        this.application = application;
    }

    /**
     * Formats node ids for the JSON body of an advised call: a list, or a string for an actuator, which accepts no
     * lists.
     */
    public static String json(List<NodeId> nodes) {
        return IN_APPLICATION ? "\"" + nodes.toString().replaceAll("[\\[\\] ]", "") + "\"" : nodes.toString();
    }

    String in(boolean anApplication) {
        return anApplication ? application : server;
    }

    @Override
    public String toString() {
        return in(IN_APPLICATION);
    }
}
