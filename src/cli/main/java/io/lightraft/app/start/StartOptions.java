package io.lightraft.app.start;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options for starting nodes. A program argument ({@code --node.index=0}) overrides a system property
 * ({@code -Dnode.index=0}), which overrides the variable {@code LIGHTRAFT_NODE_INDEX}. An empty value counts as not
 * set.
 *
 * @param index the text after {@code node.index=}; null to run this machine's node, or every node of the file
 * @param springArguments the arguments passed on to Spring, such as {@code --logging.level.io.lightraft=debug}
 */
public record StartOptions(Path config, @Nullable String index, List<String> springArguments) {

    private static final String INDEX = "node.index";
    private static final String VARIABLE = "LIGHTRAFT_NODE_INDEX";
    private static final String CONFIG = "lightraft.config";

    /**
     * Parses the program arguments.
     *
     * @param properties looks up a system property; returns null if it is not set
     */
    public static StartOptions of(String[] arguments, UnaryOperator<@Nullable String> properties) {
        String index = properties.apply(INDEX);
        String config = properties.apply(CONFIG);
        List<String> others = new ArrayList<>();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (name.equals("--" + INDEX) && equals > 0) {
                index = argument.substring(equals + 1);
            } else if (name.equals("--" + CONFIG) && equals > 0) {
                config = argument.substring(equals + 1);
            } else if (isForSpring(name)) {
                others.add(argument);
            } else {
                throw new StartupException("unknown argument " + argument + ". Expected --" + INDEX + "=N or --"
                        + CONFIG + "=FILE; see --help");
            }
        }
        return new StartOptions(
                path(config == null || config.isBlank() ? "lightraft.toml" : config.trim()),
                index == null || index.isBlank() ? null : index.trim(),
                List.copyOf(others));
    }

    /**
     * Returns a lookup of system properties that falls back to the environment for {@code node.index}.
     *
     * @param properties looks up a system property; returns null if it is not set
     * @param environment looks up an environment variable; returns null if it is not set
     */
    public static UnaryOperator<@Nullable String> settings(
            UnaryOperator<@Nullable String> properties, UnaryOperator<@Nullable String> environment) {
        return name -> {
            String value = properties.apply(name);
            boolean missing = value == null || value.isBlank();
            return missing && INDEX.equals(name) ? environment.apply(VARIABLE) : value;
        };
    }

    /**
     * Returns the nodes that this process should run.
     *
     * @param machine called only if no index is given, because it may need DNS lookups
     */
    public List<NodeConfig> select(ClusterConfig cluster, Supplier<ThisMachine> machine) {
        if (index == null) {
            return ofMachine(cluster, machine.get());
        }
        int last = cluster.nodes().size() - 1;
        String known = cluster.file() + " describes " + (last == 0 ? "node 0 only" : "nodes 0 to " + last);
        if (!index.matches("-?\\d+")) {
            throw new StartupException(INDEX + "=" + index + " (or " + VARIABLE + ") is not a number; " + known);
        }
        if (!index.matches("\\d{1,9}") || Integer.parseInt(index) > last) {
            boolean hasData = cluster.driver().nodesWithData().stream()
                    .map(String::valueOf)
                    .anyMatch(index::equals);
            String order = hasData
                    ? ", but node " + index + " has data here. Nodes are numbered by their order, so put back any"
                            + " [[nodes]] block that was deleted, even a removed node's"
                    : "";
            throw new StartupException(INDEX + "=" + index + ": " + known
                    + (cluster.pattern() == null ? order : ", because count is " + (last + 1)));
        }
        return List.of(cluster.nodes().get(Integer.parseInt(index)));
    }

    /**
     * Returns all nodes if they can all listen on this machine, or else the node that has this machine's name. So the
     * same command starts the right node on every machine. If the file has a pattern for host names, only the name
     * counts, and it may be that of a node beyond {@code count}.
     */
    private static List<NodeConfig> ofMachine(ClusterConfig cluster, ThisMachine machine) {
        List<NodeConfig> nodes = cluster.nodes();
        if (cluster.pattern() != null) {
            NodeConfig node = cluster.pattern().ofMachine(machine.name());
            return node == null ? unnamed(cluster, machine, "no node") : List.of(node);
        }
        long sockets =
                nodes.stream().map(node -> node.rpc().toString()).distinct().count();
        if (sockets == nodes.size()
                && nodes.stream().allMatch(node -> machine.hasAddress(node.rpc().host()))) {
            return nodes;
        }
        List<NodeConfig> named = nodes.stream()
                .filter(node -> machine.isCalled(node.advertisedRpc().host()))
                .toList();
        return named.size() == 1
                ? named
                : unnamed(cluster, machine, named.isEmpty() ? "no node" : "more than one node");
    }

    private static List<NodeConfig> unnamed(ClusterConfig cluster, ThisMachine machine, String found) {
        throw new StartupException("cannot tell which node of " + cluster.file() + " to start: " + found
                + " has this machine's host name (" + machine.name() + "). Pass --" + INDEX
                + "=N, or set the environment variable " + VARIABLE);
    }

    /**
     * Whether an argument can be a Spring property: its name has a dot. Other arguments are refused, because Spring
     * ignores those it doesn't know, and the typo {@code --index=0} would start every node.
     */
    private static boolean isForSpring(String name) {
        if (name.equals("--debug") || name.equals("--trace")) {
            return true;
        }
        return name.matches("--\\w[^.]*\\..+") && !name.startsWith("--node") && !name.startsWith("--lightraft");
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new StartupException(CONFIG + "=" + text + " is not a valid file name" + FileErrors.remedy(text));
        }
    }
}
