package io.lightraft.common;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The parts of messages that tell an operator what to do. A server has {@code lightraft.toml} and {@code /admin}, while
 * an application with an embedded node has properties and an actuator, and passes its own words to the node.
 *
 * @param nodesSetting the setting that lists the nodes
 * @param automaticJoin a suffix for the advice to add a member
 * @param lowerCount a suffix for the advice to remove nodes from {@code nodesSetting}
 * @param listFormat how the JSON body of a call has a list of node ids
 */
public record HowTo(
        String nodesSetting,
        String secretSetting,
        String passwordSetting,
        String hostsSetting,
        String originsSetting,
        String listMembers,
        String addMember,
        String transferLeadership,
        String verify,
        String trust,
        String skip,
        String recover,
        String automaticJoin,
        String lowerCount,
        String listFormat) {

    public static final HowTo SERVER = new HowTo(
            "lightraft.toml",
            "[cluster] secretFile",
            "[cluster] adminPasswordFile",
            "allowedHosts in the [http] block of lightraft.toml",
            "allowedOrigins in the [http] block of lightraft.toml",
            "GET /admin/members",
            "POST /admin/members",
            "POST /admin/leader",
            "POST /admin/verify",
            "POST /admin/trust",
            "POST /admin/skip",
            "recover in docs/recovery.md",
            " (automatic if [[nodes]] in lightraft.toml has a count)",
            " (or lower its count)",
            "[%s]");

    /** Formats node ids for the JSON body of an advised call. */
    public String json(List<NodeId> nodes) {
        return listFormat.formatted(nodes.stream().map(NodeId::toString).collect(Collectors.joining(",")));
    }
}
