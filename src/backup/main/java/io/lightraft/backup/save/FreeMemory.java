package io.lightraft.backup.save;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds how much memory this machine, or its container, has left for another process. This works on Linux only;
 * elsewhere memory counts as unlimited.
 */
final class FreeMemory {

    private static final Path MACHINE = Path.of("/proc/meminfo");
    private static final Path CONTAINER = Path.of("/sys/fs/cgroup");

    private FreeMemory() {}

    static long bytes() {
        return Math.min(ofMachine(MACHINE), ofContainer(CONTAINER));
    }

    static long ofMachine(Path meminfo) {
        long kib = number(meminfo, "MemAvailable:");
        return kib == Long.MAX_VALUE ? kib : kib << 10;
    }

    /** Returns the container's free memory. Inactive file cache counts as free, as the kernel drops it on demand. */
    static long ofContainer(Path cgroup) {
        long most = number(cgroup.resolve("memory.max"), "");
        long used = number(cgroup.resolve("memory.current"), "");
        long cached = number(cgroup.resolve("memory.stat"), "inactive_file ");
        return most == Long.MAX_VALUE || used == Long.MAX_VALUE || cached == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : most - used + cached;
    }

    private static long number(Path file, String before) {
        try {
            List<String> lines = Files.readAllLines(file);
            return lines.stream()
                    .filter(line -> line.startsWith(before))
                    .map(line -> line.substring(before.length()).replaceAll("\\D", ""))
                    .filter(digits -> !digits.isEmpty())
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }
}
