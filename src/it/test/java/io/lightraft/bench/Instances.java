package io.lightraft.bench;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Three processes of {@link Instance}, one in each zone. They end with the benchmark, as their input does. */
final class Instances implements AutoCloseable {

    static final int ZONES = MeasuredCluster.NODES;

    private static final int FIRST_PORT = 16_480;
    private static final long ANSWER_MINUTES = 5;

    private final Path directory = Files.createTempDirectory("instances-benchmark-");
    private final List<Process> processes = new ArrayList<>();

    private final List<String> jvmOptions;

    Instances() throws IOException {
        this(List.of());
    }

    Instances(List<String> jvmOptions) throws IOException {
        this.jvmOptions = jvmOptions;
    }

    /**
     * Starts instances that each embed a node. The starter listens on the address by which the others know it, so a relay
     * can't have another port. Instead, {@code localhost} is another address in each zone, where the ports of the other
     * zones are relayed.
     */
    void startWithNodes(Network network) throws IOException {
        String nodes = IntStream.range(0, ZONES)
                .mapToObj(zone -> "localhost:" + (FIRST_PORT + zone))
                .collect(Collectors.joining(","));
        for (int zone = 0; zone < ZONES; zone++) {
            for (int other = 0; other < ZONES; other++) {
                if (other != zone) {
                    network.relay(
                            new InetSocketAddress(hostOf(zone), FIRST_PORT + other),
                            new InetSocketAddress(hostOf(other), FIRST_PORT + other));
                }
            }
            launch(zone, nodes, Integer.toString(zone));
        }
        createTables();
    }

    /** Starts instances that all use the primary, which is in the first zone. */
    void startWithPostgres(Network network) throws IOException {
        String distant = PostgresCluster.urlAt(network.distant(PostgresCluster.PORT));
        for (int zone = 0; zone < ZONES; zone++) {
            launch(zone, zone == 0 ? PostgresCluster.URL : distant);
        }
        createTables();
    }

    private static String hostOf(int zone) {
        return "127.0.1." + (1 + zone);
    }

    private void launch(int zone, String... arguments) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts" + zone), hostOf(zone) + " localhost\n");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-Djdk.net.hosts.file=" + hosts));
        command.addAll(jvmOptions);
        command.add(Instance.class.getName());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(log(zone).toFile());
        builder.environment().put("CLASSPATH", absoluteClassPath());
        processes.add(builder.start());
    }

    private static String absoluteClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Path log(int zone) {
        return directory.resolve("instance-" + zone + ".log");
    }

    private void createTables() throws IOException {
        answers();
        tell(0, Instance.CREATE_TABLES);
        answer(0);
    }

    /**
     * Loads all instances at once. Returns the mean microseconds of a request in each zone.
     *
     * @param perSecond how many requests arrive at each; 0 for as many as it can answer
     */
    double[] measure(WebRequest request, Duration time, int perSecond) throws IOException {
        for (int zone = 0; zone < ZONES; zone++) {
            tell(zone, request.name() + " " + time.toMillis() + " " + perSecond);
        }
        return answers();
    }

    private void tell(int zone, String command) throws IOException {
        processes.get(zone).outputWriter().append(command).append('\n').flush();
    }

    private double[] answers() throws IOException {
        double[] answers = new double[ZONES];
        for (int zone = 0; zone < ZONES; zone++) {
            answers[zone] = answer(zone);
        }
        return answers;
    }

    private double answer(int zone) throws IOException {
        FutureTask<Double> answer = new FutureTask<>(
                () -> Double.parseDouble(processes.get(zone).inputReader().readLine()));
        new Thread(answer).start();
        try {
            return answer.get(ANSWER_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new IOException("instance " + zone + " did not answer: " + Files.readString(log(zone)), e);
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        FileSystemUtils.deleteRecursively(directory);
    }
}
