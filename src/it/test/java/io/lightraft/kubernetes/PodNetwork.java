package io.lightraft.kubernetes;

import io.lightraft.nemesis.Network;
import io.lightraft.nemesis.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;

/**
 * A network of pods that are reached by name, and whose addresses change. Packets to an address that no pod has are
 * silently lost. Each namespace resolves names from its own file, which {@code ip netns exec} mounts over {@code
 * /etc/hosts}.
 */
final class PodNetwork implements AutoCloseable {

    private static final Path FILES = Path.of("/etc/netns");
    private static final Pattern OWN = Pattern.compile("lightraft-(\\d+)-\\d+");
    /** Each pod has one address, and one spare to move to. */
    private static final int ADDRESSES_PER_POD = 2;

    private final Network network;
    private final String subnet;
    /** The last number of each pod's address. */
    private final List<Integer> places = new ArrayList<>();

    private final Set<Integer> named = new TreeSet<>();

    /**
     * @throws IOException with the reason, if namespaces can't be created here
     */
    PodNetwork(int pods) throws IOException {
        removeLeftovers();
        network = new Network(pods);
        subnet = network.address(0).replaceFirst("\\d+$", "");
        for (int pod = 0; pod < pods; pod++) {
            Path files = Files.createDirectories(FILES.resolve(namespace(pod)));
            Files.writeString(files.resolve("nsswitch.conf"), "hosts: files\n");
            places.add(pod + 1);
        }
        place(List.copyOf(places));
    }

    String namespace(int pod) {
        return network.namespace(pod);
    }

    String address(int pod) {
        return subnet + places.get(pod);
    }

    /** Makes the pod's name resolvable for all pods. */
    void name(int pod) throws IOException {
        named.add(pod);
        writeNames();
    }

    /** Makes the pod's name unresolvable. */
    void unname(int pod) throws IOException {
        named.remove(pod);
        writeNames();
    }

    /** Returns the last number of an unused address. */
    int free() {
        int place = 1;
        while (places.contains(place)) {
            place++;
        }
        return place;
    }

    void move(int pod, int place) throws IOException {
        List<Integer> after = new ArrayList<>(places);
        after.set(pod, place);
        place(after);
    }

    /** Gives each pod the address of the next one. */
    void rotate() throws IOException {
        List<Integer> after = new ArrayList<>(places.subList(1, places.size()));
        after.add(places.get(0));
        place(after);
    }

    private void place(List<Integer> after) throws IOException {
        for (int pod = 0; pod < after.size(); pod++) {
            Shell.run("ip", "-n", namespace(pod), "address", "flush", "dev", "e0");
        }
        for (int pod = 0; pod < after.size(); pod++) {
            Shell.run("ip", "-n", namespace(pod), "address", "add", subnet + after.get(pod) + "/24", "dev", "e0");
        }
        for (int place = 1; place <= after.size() * ADDRESSES_PER_POD; place++) {
            int owner = after.indexOf(place);
            String hardware = owner < 0 ? Network.NOBODY : Network.hardware(owner);
            Shell.run(neighbour("ip neighbour replace", place, hardware, network.bridge()));
            for (int from = 0; from < after.size(); from++) {
                if (from != owner) {
                    Shell.run(neighbour("ip -n " + namespace(from) + " neighbour replace", place, hardware, "e0"));
                }
            }
        }
        places.clear();
        places.addAll(after);
        writeNames();
    }

    private String[] neighbour(String command, int place, String hardware, String device) {
        return (command + " " + subnet + place + " lladdr " + hardware + " dev " + device + " nud permanent")
                .split(" ");
    }

    private void writeNames() throws IOException {
        StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
        named.forEach(pod -> names.append(address(pod) + " lightraft-" + pod + ".lightraft\n"));
        for (int pod = 0; pod < places.size(); pod++) {
            // Write in place, because running processes have this file mounted.
            Files.writeString(FILES.resolve(namespace(pod)).resolve("hosts"), names);
        }
    }

    @Override
    public void close() {
        network.close();
        for (int pod = 0; pod < places.size(); pod++) {
            FileSystemUtils.deleteRecursively(FILES.resolve(namespace(pod)).toFile());
        }
    }

    private static void removeLeftovers() throws IOException {
        Files.createDirectories(FILES);
        try (var all = Files.newDirectoryStream(FILES)) {
            for (Path files : all) {
                Matcher name = OWN.matcher(files.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                    FileSystemUtils.deleteRecursively(files);
                }
            }
        }
    }
}
