package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link CopyUpload} in a child process with low priority, because Java's thread priorities have no effect on
 * Linux. The child is this same program, run with the command {@link #COMMAND}.
 */
public final class CopyProcess {

    public static final String COMMAND = "upload-copy";

    public static final String CLUSTER = "--cluster";
    public static final String LINEAGE = "--lineage";

    /**
     * The option that gives the timestamp of the last write in the copy, in milliseconds. Without it there is no copy
     * to store, and only a trial restore is run.
     */
    public static final String CLOCK = "--clock";

    /** Output lines that start with this, {@link #PROVEN} or {@link #FAILED} are reports. All others are noise. */
    public static final String STORED = "stored ";

    public static final String PROVEN = "proven ";
    public static final String FAILED = "failed ";

    private static final String MAIN = "io.lightraft.Lightraft";

    /** The main class of packaged Spring Boot jars. It can start {@link #MAIN} from an application's jar, too. */
    private static final String LAUNCHER = "org.springframework.boot.loader.launch.PropertiesLauncher";

    private static final List<String> OPTIONS_OF_NODE =
            List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

    private static final long MIB = 1 << 20;
    private static final long MIN_MIB = 192;
    private static final long MAX_MIB = 512;

    private CopyProcess() {}

    /**
     * Returns the heap size for the child process, or 0 if there isn't enough memory for one.
     *
     * @param freeBytes the free memory of the machine or container
     */
    static long heapMib(long freeBytes) {
        long heap = Math.min(MAX_MIB, freeBytes / MIB / 2); // SQLite and the JVM also need memory off the heap
        return heap < MIN_MIB ? 0 : heap;
    }

    /**
     * Builds the command line of the child process.
     *
     * @param clockMillis the timestamp of the last write in the file; 0 if there is no file and only the trial is
     *     wanted
     */
    static List<String> command(
            long heapMib, PlaceSettings settings, BackupOrigin origin, String folder, Path file, long clockMillis) {
        List<String> command = new ArrayList<>(List.of(
                "nice",
                "-n",
                "19",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMib + "m",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Dloader.main=" + MAIN,
                "-cp",
                System.getProperty("java.class.path"),
                isPackaged() ? LAUNCHER : MAIN,
                COMMAND,
                file.toString(),
                folder,
                settings.to(),
                CLUSTER + "=" + origin.cluster(),
                LINEAGE + "=" + origin.lineage()));
        command.addAll(
                command.indexOf("-Dloader.main=" + MAIN),
                inherited(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        add(command, CLOCK, clockMillis > 0 ? Long.toString(clockMillis) : null);
        add(command, "--endpoint", settings.endpoint());
        add(command, "--region", settings.region());
        add(
                command,
                "--key-file",
                settings.keyFile() == null ? null : settings.keyFile().toString());
        if (settings.instanceRole()) {
            command.add("--instance-role");
        }
        return command;
    }

    /**
     * Returns the JVM arguments that the child inherits: system properties, such as those for certificates, proxies and
     * folders. The JMX properties are left out, because this JVM has the port.
     */
    static List<String> inherited(List<String> jvmArguments) {
        return jvmArguments.stream()
                .filter(argument -> argument.startsWith("-D") && !argument.startsWith("-Dcom.sun.management."))
                .toList();
    }

    private static void add(List<String> command, String option, @Nullable String value) {
        if (value != null) {
            command.add(option);
            command.add(value);
        }
    }

    private static boolean isPackaged() {
        try {
            Class.forName(LAUNCHER, false, ClassLoader.getSystemClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Returns the child's scratch file for the trial restore. The child deletes it on exit, unless it is killed. */
    public static Path scratchOf(Path file) {
        return Path.of(file + "-restored");
    }

    /** Starts the child process. Runs it without {@code nice} if that isn't installed. */
    static Process start(List<String> command) throws IOException {
        try {
            return builder(command).start();
        } catch (IOException e) {
            return builder(command.subList(command.indexOf("19") + 1, command.size()))
                    .start();
        }
    }

    private static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // These options are meant for the node. Its heap size or garbage collector would conflict with the child's own
        // options, and the child would exit at once.
        builder.environment().keySet().removeAll(OPTIONS_OF_NODE);
        return builder;
    }

    /** Reads the child's output until it ends. The child's stdin stays open: that shows it that its node is alive. */
    static void follow(Process process, Consumer<String> line) throws IOException {
        try (BufferedReader said =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String next = said.readLine(); next != null; next = said.readLine()) {
                line.accept(next);
            }
        }
    }
}
