package io.lightraft.app.start;

import io.lightraft.app.config.NodePattern;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The machine that this process runs on: its name and addresses.
 *
 * @param name the host name, such as {@code db-0} or {@code db-0.example.org}; empty if it is not known
 * @param addresses tests whether a host resolves to an address of this machine
 */
public record ThisMachine(String name, Predicate<String> addresses) {

    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

    public static ThisMachine find() {
        // Containers and some shells set this variable.
        return new ThisMachine(name(System.getenv("HOSTNAME"), KERNEL), ThisMachine::isHere);
    }

    /**
     * Returns the host name from the variable, or else from the kernel, or else from Java. Java comes last because it
     * also resolves the name, and fails if that isn't possible.
     *
     * @param kernel the file in which Linux publishes the host name
     */
    static String name(@Nullable String variable, Path kernel) {
        if (variable != null && !variable.isBlank()) {
            return variable.strip();
        }
        try {
            return Files.isReadable(kernel)
                    ? Files.readString(kernel).strip()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return "";
        }
    }

    /** Whether a host name and this machine's name are the same up to the first dot. */
    public boolean isCalled(String host) {
        return !name.isEmpty() && NodePattern.firstLabel(host).equalsIgnoreCase(NodePattern.firstLabel(name));
    }

    boolean hasAddress(String host) {
        return addresses.test(host);
    }

    private static boolean isHere(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false; // the name doesn't resolve here
        }
    }
}
