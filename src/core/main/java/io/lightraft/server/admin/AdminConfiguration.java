package io.lightraft.server.admin;

import static org.springframework.web.servlet.function.RequestPredicates.method;
import static org.springframework.web.servlet.function.RequestPredicates.path;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.NodeClient;
import io.lightraft.server.access.Users;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.Database;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** The Spring MVC routes below {@code /admin}. */
@Configuration(proxyBeanMethods = false)
public class AdminConfiguration {

    @Bean
    RouterFunction<ServerResponse> adminApi(
            ClusterAdmin admin,
            Database database,
            Supplier<ReplicaStatus> status,
            NodeClient nodes,
            Users users,
            ClusterView view,
            @Nullable ContinuousBackup backup) {
        List<AdminRoute> routes = Stream.of(
                        new ClusterRoutes(view, users.sessionTokens()).all(),
                        new OperationRoutes(admin).all(),
                        new SettingsRoutes(database.commands()::settings, database.commands()::changeSettings).all(),
                        new UserRoutes(users).all(),
                        new BackupRoutes(backup).all())
                .flatMap(List::stream)
                .toList();
        LeaderForwarding forwarding = new LeaderForwarding(status, nodes);
        RouterFunctions.Builder router = RouterFunctions.route();
        for (AdminRoute route : routes) {
            HandlerFunction<ServerResponse> here = request -> ServerResponse.ok()
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(route.action().answer(new AdminRequest(request)));
            router.route(
                    method(route.method()).and(path("/admin/" + route.path())),
                    route.onLeader() ? request -> forwarding.filter(request, here) : here);
        }
        return router.route(path("/admin").or(path("/admin/**")), request -> {
                    throw new ResponseStatusException(
                            HttpStatus.NOT_FOUND,
                            "there is no " + request.method() + " " + request.path() + ". Available calls: "
                                    + routes.stream().map(AdminRoute::toString).collect(Collectors.joining(", "))
                                    + ".");
                })
                .onError(Throwable.class, Problem::reply)
                .build();
    }
}
