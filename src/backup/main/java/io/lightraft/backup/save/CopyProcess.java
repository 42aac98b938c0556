package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@link CopyUpload} in a child process with low priority, because Java's thread priorities have no effect on
 * Linux. The child runs {@link #main} on this program's class path, be it the server or an application.
 */
public final class CopyProcess {

    /**
     * What the child is to do. It gets this as a line of JSON on stdin.
     *
     * @param clockMillis the timestamp of the last write in the file; 0 if there is no file and only the trial is
     *     wanted
     */
    record Job(PlaceSettings settings, BackupOrigin origin, String folder, Path file, long clockMillis) {}

    /** Output lines that start with one of these four are reports. All others are noise. */
    static final String STARTED = "lightraft-copy started";

    static final String STORED = "stored ";
    static final String PROVEN = "proven ";
    static final String FAILED = "failed ";

    private static final String MAIN = CopyProcess.class.getName();

    /** The child must not load an application's logging configuration, or it would write to the same files. */
    private static final String NO_LOGGING = "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";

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

    private static List<String> command(long heapMib) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMib + "m",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(inherited(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of(
                NO_LOGGING,
                "-Dloader.main=" + MAIN,
                "-cp",
                System.getProperty("java.class.path"),
                isPackaged() ? LAUNCHER : MAIN));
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

    private static boolean isPackaged() {
        try {
            Class.forName(LAUNCHER, false, ClassLoader.getSystemClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Returns the child's scratch file for the trial restore. The child deletes it on exit, unless it is killed. */
    static Path scratchOf(Path file) {
        return Path.of(file + "-restored");
    }

    /** Starts the child process. Runs it without {@code nice} if that isn't installed. */
    static Process start(long heapMib, Job job) throws IOException {
        List<String> command = command(heapMib);
        Process process;
        try {
            process = builder(Stream.concat(Stream.of("nice", "-n", "19"), command.stream())
                            .toList())
                    .start();
        } catch (IOException e) {
            process = builder(command).start();
        }
        process.getOutputStream()
                .write((JsonMapper.shared().writeValueAsString(job) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        return process;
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

    /** Stores the copy, runs a trial restore, and reports the outcome as lines. */
    static void run(Job job, Place place, Consumer<String> report) throws IOException {
        CopyUpload upload = new CopyUpload(place, job.origin(), job.folder());
        CopyName name = null;
        if (job.clockMillis() > 0) {
            name = upload.store(job.file(), job.clockMillis());
            report.accept(STORED + name.index() + " " + name.clockMillis());
            DatabaseCopies.delete(job.file());
            upload.awaitLog(name);
        }
        upload.prove(name, scratchOf(job.file()));
        report.accept(PROVEN + System.currentTimeMillis());
    }

    /** The child process. The node never writes more to its stdin, which closes when the node exits or is killed. */
    public static void main(String[] args) throws IOException {
        BufferedReader node = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Job job = JsonMapper.shared().readValue(node.readLine(), Job.class);
        DaemonThreads.create("copy", () -> Runtime.getRuntime().halt(runAsChild(job))) // SQLite needs a large stack
                .start();
        try {
            node.read();
            DatabaseCopies.delete(job.file());
            DatabaseCopies.delete(scratchOf(job.file()));
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static int runAsChild(Job job) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (Place place = Places.open(job.settings())) {
            NativeLibrary.load(Disks.directoryOf(job.file()));
            out.println(STARTED);
            run(job, place, out::println);
            return 0;
        } catch (IOException | RuntimeException | Error e) {
            out.println(FAILED + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            return 1;
        }
    }
}
