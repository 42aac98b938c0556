package io.lightraft.cluster.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code lightraft sql} in this process. */
final class Shell {

    private Shell() {}

    /** Returns the results and the errors, in their order. */
    static String run(int httpPort, List<String> arguments) {
        List<String> all = new ArrayList<>(List.of("sql", "http://127.0.0.1:" + httpPort));
        all.addAll(arguments);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, UTF_8);
        Commands.run(both, both, name -> null, all.toArray(String[]::new));
        return out.toString(UTF_8);
    }
}
