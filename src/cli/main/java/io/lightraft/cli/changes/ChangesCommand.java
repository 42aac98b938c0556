package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.cli.command.ExitCode;
import io.lightraft.cli.remote.RemoteCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code changes [URL]}: follows the change feed until it is stopped. */
@Command(
        name = "changes",
        description = {
            "Follow the changes of watched tables, and print them or post them to a webhook.",
            "Prints one JSON object per line. Fails over to another node automatically."
        })
public final class ChangesCommand extends RemoteCommand {

    private static final int DEFAULT_BATCH = 100;

    @Parameters(
            paramLabel = "URL",
            arity = "0..1",
            description = "A node, such as https://ann@10.77.0.1:4001. Default: a node from lightraft.toml.")
    private @Nullable String url;

    @Option(
            names = "--tables",
            paramLabel = "TABLE",
            split = ",",
            description = "The tables to follow. Default: all watched tables.")
    private List<String> tables = new ArrayList<>();

    @Option(
            names = "--after",
            paramLabel = "POSITION",
            description = {
                "Begin after a position, or at: now (the default), oldest, snapshot (all rows first).",
                "With --consumer only snapshot: it is taken if the name is new or has lost its position."
            })
    private @Nullable String after;

    @Option(
            names = "--consumer",
            paramLabel = "NAME",
            description = "Save progress in the cluster under this name. A new name starts at the present.")
    private @Nullable String consumer;

    @Option(
            names = "--post",
            paramLabel = "URL",
            description = "POST the changes as JSON arrays, and retry until the status is 2xx. Needs --consumer.")
    private @Nullable String post;

    @Option(names = "--header", paramLabel = "'NAME: VALUE'", description = "Add a header to each POST.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Sign each POST with the secret in FILE, as Standard Webhooks specifies.")
    private @Nullable String secretFile;

    @Option(names = "--retry-all", description = "Repeat a POST after HTTP 410 and 413 too, like after other errors.")
    private boolean retriesAll;

    @Option(names = "--batch", paramLabel = "N", description = "At most N changes in a POST. Default: 100.")
    private int batch = DEFAULT_BATCH;

    @Override
    protected int run() throws IOException, InterruptedException {
        checkOptions();
        WebhookSigner signer = secretFile == null ? null : new WebhookSigner(path(secretFile));
        Sink sink = post == null ? this::print : new Webhook(post, headers, signer, retriesAll);
        FeedNodes nodes = new FeedNodes(connect(url), tables);
        Follower follower = new Follower(
                nodes, after, consumer == null ? null : new Consumer(nodes, consumer), batch, sink, errors);
        Thread hook = new Thread(follower::stop, "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try (nodes) {
            follower.run();
        } finally {
            follower.stop();
            removeShutdownHook(hook);
        }
        return ExitCode.DONE;
    }

    private void checkOptions() {
        if (post != null && consumer == null) {
            throw usageError("--post needs --consumer NAME, under which the cluster remembers what was delivered.");
        } else if (after != null && !after.equals(Follower.SNAPSHOT) && consumer != null) {
            throw usageError("--after " + after
                    + " cannot be combined with --consumer, which continues at its stored position.");
        } else if (post == null && !headers.isEmpty()) {
            throw usageError("--header needs --post URL.");
        } else if (post == null && secretFile != null) {
            throw usageError("--secret-file needs --post URL.");
        } else if (post == null && retriesAll) {
            throw usageError("--retry-all needs --post URL.");
        } else if (batch < 1) {
            throw usageError("--batch must be at least 1.");
        }
    }

    /** Writes bytes, since JSON is UTF-8 whatever the locale. */
    private Sink.Outcome print(String series, List<String> lines) {
        for (String line : lines) {
            out.writeBytes((line + "\n").getBytes(UTF_8));
        }
        return out.checkError() ? new Sink.Closed() : new Sink.Accepted();
    }
}
