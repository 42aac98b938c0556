package io.lightraft.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * An application's {@code lightraft.*} properties.
 *
 * @param directory where the node keeps its data
 * @param nodes the {@code host:port} of each instance, in the same order everywhere; empty for a single instance
 * @param node which of the nodes this is: its index in the list, from 0, or its host name; null to use the machine's
 *     name
 * @param secretFile a file with the secret by which the nodes authenticate each other; may be null if all run on one
 *     machine
 * @param httpPort the port for SQL over HTTP; null for none
 * @param ncPort the port for SQL typed into nc; null for none
 * @param adminPasswordFile a file with the password of the first user of those two ports; without it they listen only
 *     on the loopback address
 * @param startTimeout how long the application waits for a leader when it starts; catching up may take longer
 * @param memory how much of the heap the node may use; null for a quarter
 * @param upgradeAfter how long all nodes must have known a release's new rules before they come into force; from then
 *     on the previous release can't read the data
 * @param jdbc properties of the driver, such as {@code level}
 * @param backup the continuous backup; null for none
 * @param limits how long and how large statements and transactions may be; null for the defaults
 * @param console whether the http port also serves the web console and {@code /admin}
 * @param http the names under which browsers reach the http port; null if there is no proxy
 */
@ConfigurationProperties("lightraft")
public record LightraftProperties(
        @DefaultValue("data") Path directory,
        @DefaultValue List<String> nodes,
        @Nullable String node,
        @Nullable Path secretFile,
        @Nullable Integer httpPort,
        @Nullable Integer ncPort,
        @Nullable Path adminPasswordFile,
        @DefaultValue("60s") Duration startTimeout,
        @Nullable DataSize memory,
        @DefaultValue("7d") Duration upgradeAfter,
        @DefaultValue Map<String, String> jdbc,
        @Nullable Backup backup,
        @Nullable Limits limits,
        boolean console,
        @Nullable Http http) {

    /**
     * The {@code lightraft.http.*} properties. They match the keys of {@code [http]} in {@code lightraft.toml}.
     *
     * @param allowedHosts host names besides localhost and those of the nodes, such as that of an ingress
     * @param allowedOrigins the origins of pages that may use the port, such as {@code https://db.example}
     */
    public record Http(
            @DefaultValue List<String> allowedHosts,
            @DefaultValue List<String> allowedOrigins) {
        public Http {
            allowedHosts = List.copyOf(allowedHosts);
            allowedOrigins = List.copyOf(allowedOrigins);
        }
    }

    /**
     * The {@code lightraft.limits.*} properties. They match keys of {@code [limits]} in {@code
     * lightraft.toml}, which error messages name. Null stands for the default.
     *
     * @param transactionIdleMs the longest pause between two statements of a transaction
     * @param transactionIdleContendedMs the same while it holds the write lock and others wait for that
     * @param transactionMs how long a transaction may be open
     * @param workMs how long a statement may run
     * @param timeoutMs how long a statement over nc waits for other writers or nodes
     * @param slowStatementMs when a statement counts as slow; 0 for never
     * @param transactionBytes the size of a transaction's statements with their values
     * @param requestBytes the longest request body on the http port
     * @param lineBytes the longest statement over nc
     * @param sessions the most nc sessions at once
     * @param statementBytes the longest statement, for a new database
     * @param valueBytes the longest text, blob or row, for a new database
     * @param returnedBytes the largest result of a write, for a new database
     * @param steps the most instructions of a light write, for a new database
     * @param keyLifetimeMs how long an idempotency key lasts, for a new database
     */
    public record Limits(
            @Nullable Integer transactionIdleMs,
            @Nullable Integer transactionIdleContendedMs,
            @Nullable Integer transactionMs,
            @Nullable Integer workMs,
            @Nullable Integer timeoutMs,
            @Nullable Integer slowStatementMs,
            @Nullable DataSize transactionBytes,
            @Nullable DataSize requestBytes,
            @Nullable DataSize lineBytes,
            @Nullable Integer sessions,
            @Nullable DataSize statementBytes,
            @Nullable DataSize valueBytes,
            @Nullable DataSize returnedBytes,
            @Nullable Integer steps,
            @Nullable Integer keyLifetimeMs) {

        @ConstructorBinding
        public Limits {}

        /** Creates limits on the times of transactions, with the defaults for all others. */
        public Limits(
                @Nullable Integer transactionIdleMs,
                @Nullable Integer transactionIdleContendedMs,
                @Nullable Integer transactionMs) {
            this(
                    transactionIdleMs,
                    transactionIdleContendedMs,
                    transactionMs,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);
        }
    }

    /**
     * The {@code lightraft.backup.*} properties. They match the keys of {@code [backup]} in {@code lightraft.toml}.
     *
     * @param to a folder, or {@code s3://BUCKET/PREFIX}; empty turns the backup off
     * @param intervalSeconds the time between saves, and so how much may be missing if all machines are lost
     * @param keepDays how far back a point-in-time restore is possible; 0 means forever
     * @param keyFile the file with the encryption key; null for no encryption
     * @param endpoint the address of an S3-compatible store that is not Amazon's
     * @param region the bucket's region
     * @param instanceRole whether the instance metadata service may be asked for credentials
     * @param virtualHosted whether the store accepts the bucket only in the host name
     */
    public record Backup(
            @Nullable String to,
            @DefaultValue("10") int intervalSeconds,
            @DefaultValue("30") int keepDays,
            @Nullable Path keyFile,
            @Nullable String endpoint,
            @Nullable String region,
            boolean instanceRole,
            boolean virtualHosted) {

        @ConstructorBinding
        public Backup {}

        /** Creates the properties for a store that accepts the bucket in the path. */
        public Backup(
                @Nullable String to,
                int intervalSeconds,
                int keepDays,
                @Nullable Path keyFile,
                @Nullable String endpoint,
                @Nullable String region,
                boolean instanceRole) {
            this(to, intervalSeconds, keepDays, keyFile, endpoint, region, instanceRole, false);
        }
    }

    private static final int HEAP_SHARE = 4;

    @ConstructorBinding
    public LightraftProperties {
        nodes = List.copyOf(nodes);
        jdbc = Map.copyOf(jdbc);
    }

    /** Creates properties for an http port without a proxy. */
    public LightraftProperties(
            Path directory,
            List<String> nodes,
            @Nullable String node,
            @Nullable Path secretFile,
            @Nullable Integer httpPort,
            @Nullable Integer ncPort,
            @Nullable Path adminPasswordFile,
            Duration startTimeout,
            @Nullable DataSize memory,
            Duration upgradeAfter,
            Map<String, String> jdbc,
            @Nullable Backup backup,
            @Nullable Limits limits,
            boolean console) {
        this(
                directory,
                nodes,
                node,
                secretFile,
                httpPort,
                ncPort,
                adminPasswordFile,
                startTimeout,
                memory,
                upgradeAfter,
                jdbc,
                backup,
                limits,
                console,
                /* http= */ null);
    }

    /** Creates properties without the console. */
    public LightraftProperties(
            Path directory,
            List<String> nodes,
            @Nullable String node,
            @Nullable Path secretFile,
            @Nullable Integer httpPort,
            @Nullable Integer ncPort,
            @Nullable Path adminPasswordFile,
            Duration startTimeout,
            @Nullable DataSize memory,
            Duration upgradeAfter,
            Map<String, String> jdbc,
            @Nullable Backup backup,
            @Nullable Limits limits) {
        this(
                directory,
                nodes,
                node,
                secretFile,
                httpPort,
                ncPort,
                adminPasswordFile,
                startTimeout,
                memory,
                upgradeAfter,
                jdbc,
                backup,
                limits,
                /* console= */ false);
    }

    /** Creates properties with the default limits. */
    public LightraftProperties(
            Path directory,
            List<String> nodes,
            @Nullable String node,
            @Nullable Path secretFile,
            @Nullable Integer httpPort,
            @Nullable Integer ncPort,
            @Nullable Path adminPasswordFile,
            Duration startTimeout,
            @Nullable DataSize memory,
            Duration upgradeAfter,
            Map<String, String> jdbc,
            @Nullable Backup backup) {
        this(
                directory,
                nodes,
                node,
                secretFile,
                httpPort,
                ncPort,
                adminPasswordFile,
                startTimeout,
                memory,
                upgradeAfter,
                jdbc,
                backup,
                null);
    }

    /** Creates properties without a backup. */
    public LightraftProperties(
            Path directory,
            List<String> nodes,
            @Nullable String node,
            @Nullable Path secretFile,
            @Nullable Integer httpPort,
            @Nullable Integer ncPort,
            @Nullable Path adminPasswordFile,
            Duration startTimeout,
            @Nullable DataSize memory,
            Duration upgradeAfter,
            Map<String, String> jdbc) {
        this(
                directory,
                nodes,
                node,
                secretFile,
                httpPort,
                ncPort,
                adminPasswordFile,
                startTimeout,
                memory,
                upgradeAfter,
                jdbc,
                null);
    }

    /** Returns the properties of a single node that keeps its data in this directory and opens no port. */
    public static LightraftProperties in(Path directory) {
        return new LightraftProperties(
                directory,
                List.of(),
                null,
                null,
                null,
                null,
                null,
                Duration.ofSeconds(60),
                null,
                Duration.ofDays(7),
                Map.of());
    }

    /** Returns these properties with a continuous backup. */
    public LightraftProperties withBackup(Backup newBackup) {
        return new LightraftProperties(
                directory,
                nodes,
                node,
                secretFile,
                httpPort,
                ncPort,
                adminPasswordFile,
                startTimeout,
                memory,
                upgradeAfter,
                jdbc,
                newBackup,
                limits,
                console,
                http);
    }

    long memoryBytes() {
        return memory == null ? Runtime.getRuntime().maxMemory() / HEAP_SHARE : memory.toBytes();
    }
}
