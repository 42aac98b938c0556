package io.lightraft.server.admin;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.NodeClient;
import io.lightraft.server.access.Users;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.Database;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A server's {@link AdminApi}. */
@Configuration(proxyBeanMethods = false)
public class AdminConfiguration {

    /** Spring MVC maps a bean whose name is a path. */
    @Bean("/admin/**")
    AdminApi adminApi(
            ClusterAdmin admin,
            Database database,
            Supplier<ReplicaStatus> status,
            NodeClient nodes,
            Users users,
            ClusterView view,
            @Nullable ContinuousBackup backup) {
        LeaderForwarding forwarding = new LeaderForwarding(status, new HttpWire(nodes));
        return new AdminApi(
                new AdminNode(admin, database, () -> users, view, backup, new MemberPolicy() {}, forwarding));
    }
}
