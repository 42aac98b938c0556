package io.lightraft.server.admin;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.server.access.Users;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.Database;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a running node that the admin calls use.
 *
 * @param users asked only for calls over HTTP, as a node without that port has no users
 * @param backup null if there is no continuous backup
 */
public record AdminNode(
        ClusterAdmin admin,
        Database database,
        Supplier<Users> users,
        ClusterView view,
        @Nullable ContinuousBackup backup,
        MemberPolicy members,
        LeaderForwarding forwarding) {}
