package io.lightraft.app.config;

import com.electronwill.nightconfig.core.io.ParsingException;
import com.electronwill.nightconfig.toml.TomlParser;
import io.lightraft.common.HostPort;
import io.lightraft.common.tls.TlsFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code lightraft.toml}. Every mistake in it is a {@link StartupException} that names the line. */
public final class ConfigFile {

    private record ClusterBlock(
            String name,
            @Nullable String secretFile,
            boolean insecurePeers,
            @Nullable String adminPasswordFile,
            boolean insecureClients) {}

    private static final List<String> BLOCKS =
            List.of("cluster", "nodes", "driver", "raft", "limits", "http", "peerTls", "clientTls", "backup");
    private static final Pattern BLOCK_OR_KEY =
            Pattern.compile("\\s*(?:\\[\\[\\s*(?<array>\\w+)|\\[\\s*(?<section>\\w+)|(?<key>\\w+)\\s*=).*");

    /** Printable ASCII without spaces at either end, because the name is sent in HTTP headers. */
    private static final Pattern CLUSTER_NAME = Pattern.compile("[\\x21-\\x7e]([\\x20-\\x7e]{0,62}[\\x21-\\x7e])?");

    private final TomlBlock root;

    private ConfigFile(TomlBlock root) {
        this.root = root;
    }

    public static ClusterConfig load(Path path) {
        try {
            return parse(path.toString(), Files.readString(path));
        } catch (NoSuchFileException e) {
            String absolute = path.toAbsolutePath().toString();
            throw new StartupException(absolute + " does not exist" + FileErrors.remedy(absolute)
                    + "; to use another file, pass --lightraft.config=FILE or -Dlightraft.config=FILE");
        } catch (CharacterCodingException e) {
            throw new StartupException(path + " is not valid UTF-8");
        } catch (IOException e) {
            throw new StartupException(path + " can't be read: " + FileErrors.reason(e));
        }
    }

    /**
     * Parses and validates the content of a file.
     *
     * @param file the file's name, for messages
     */
    static ClusterConfig parse(String file, String content) {
        String text = content.startsWith("\uFEFF") ? content.substring(1) : content;
        // The parser fails on a block's name that no line break follows.
        CountingReader reader = new CountingReader(text + "\n");
        try {
            Map<String, Object> values = TomlBlock.keysOf(new TomlParser().parse(reader));
            return new ConfigFile(new TomlBlock(file, lines(text), "", values)).cluster();
        } catch (ParsingException e) {
            long line = Math.min(reader.line, text.lines().count());
            throw new StartupException(file + ":" + line + ": not valid TOML: "
                    + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    /**
     * Finds the line number of each block and key, which the parser doesn't provide. The map's keys look like {@code
     * limits} or {@code nodes[1].rpcBindPort}.
     */
    private static Map<String, Integer> lines(String text) {
        Map<String, Integer> lines = new HashMap<>();
        String block = "";
        int number = 0;
        int nodes = 0;
        for (String line : text.lines().toList()) {
            number++;
            Matcher found = BLOCK_OR_KEY.matcher(line);
            if (!found.matches()) {
                continue;
            }
            String key = found.group("key");
            if (key != null) {
                lines.putIfAbsent(block.isEmpty() ? key : block + "." + key, number);
                continue;
            }
            block = found.group("section");
            if (block == null) {
                block = found.group("array") + "[" + nodes + "]";
                nodes++;
            }
            lines.putIfAbsent(block, number);
        }
        return lines;
    }

    private ClusterConfig cluster() {
        root.refuseUnknown(BLOCKS);
        TomlBlock cluster = root.section("cluster");
        ClusterBlock keys = cluster.read(new ClusterBlock("", null, false, null, false), "name");
        LiteralPaths.check(cluster, "secretFile", "adminPasswordFile");
        String name = keys.name();
        if (!CLUSTER_NAME.matcher(name).matches()) {
            throw cluster.wrong("name", "must be 1 to 64 printable ASCII characters");
        }
        NodeBlocks.Nodes nodes = new NodeBlocks(root).read();
        return new ClusterConfig(
                root.file(),
                name,
                nodes.nodes(),
                nodes.pattern(),
                driver(),
                timings(),
                root.section("limits").read(Limits.DEFAULT),
                http(),
                security(keys),
                backup());
    }

    private @Nullable BackupConfig backup() {
        TomlBlock block = root.section("backup");
        LiteralPaths.check(block, "to", "keyFile");
        return root.has("backup") ? block.read(BackupConfig.DEFAULT, "to") : null;
    }

    private DriverConfig driver() {
        TomlBlock block = root.section("driver");
        DriverConfig driver = block.read(DriverConfig.DEFAULT, "name", "pathPrefix");
        if (!driver.name().equals("sqlite")) {
            throw block.wrong("name", "must be \"sqlite\", the only driver, but is \"" + driver.name() + "\"");
        }
        LiteralPaths.check(block, "pathPrefix");
        try {
            Path unused = Path.of(driver.pathPrefix());
        } catch (InvalidPathException e) {
            throw block.wrong("pathPrefix", "is not a valid path" + FileErrors.remedy(driver.pathPrefix()));
        }
        return driver;
    }

    private RaftTimings timings() {
        TomlBlock block = root.section("raft");
        RaftTimings raft = block.read(RaftTimings.DEFAULT);
        if (raft.electionTimeoutMs() < 2L * raft.heartbeatIntervalMs()) {
            throw block.wrong(
                    "electionTimeoutMs",
                    "= " + raft.electionTimeoutMs() + " must be at least twice heartbeatIntervalMs = "
                            + raft.heartbeatIntervalMs() + ", or followers hold elections between two heartbeats");
        }
        return raft;
    }

    private HttpConfig http() {
        TomlBlock block = root.section("http");
        HttpConfig http = block.read(HttpConfig.DEFAULT);
        for (String origin : http.allowedOrigins()) {
            if (!HttpConfig.isOrigin(origin)) {
                throw block.wrong(
                        "allowedOrigins",
                        "has \"" + origin + "\"; an origin must be in lower case and have no path, such as"
                                + " \"https://app.example\"");
            }
        }
        for (String host : http.allowedHosts()) {
            if (!HostPort.isHost(host)) {
                throw block.wrong("allowedHosts", "has \"" + host + "\"; expected a host name without scheme or port");
            }
        }
        return http;
    }

    private SecurityConfig security(ClusterBlock cluster) {
        TlsFiles peers = tls("peerTls", "certificate", "privateKey", "ca");
        TlsFiles clients = tls("clientTls", "certificate", "privateKey");
        if (peers != null && cluster.secretFile() != null) {
            throw root.wrong("cluster.secretFile", "cannot be combined with [peerTls]; remove one of them");
        }
        return new SecurityConfig(
                peers,
                cluster.secretFile(),
                cluster.insecurePeers(),
                clients,
                cluster.adminPasswordFile(),
                cluster.insecureClients());
    }

    private @Nullable TlsFiles tls(String section, String... required) {
        TomlBlock block = root.section(section);
        LiteralPaths.check(block, "certificate", "privateKey", "ca");
        return root.has(section) ? block.read(new TlsFiles("", "", null), required) : null;
    }

    /** Counts the lines read. The parser's errors have no line number, but they are on the last line read. */
    private static final class CountingReader extends StringReader {

        private int line = 1;
        private int last;

        CountingReader(String text) {
            super(text);
        }

        @Override
        public int read() throws IOException {
            line += last == '\n' ? 1 : 0;
            last = super.read();
            return last;
        }
    }
}
