package io.lightraft.sql.apply;

import io.lightraft.Golden;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.StatementResult;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The log of a new cluster, and what the release that wrote it made of it. A {@link Golden} file holds several, in lines of
 * two kinds:
 *
 * <pre>
 * LOG/entry/INDEX GROUP DATA RESULTS RUNNING_HASH CONTENT_HASH
 * LOG/change/NUMBER TEXT
 * </pre>
 *
 * @param feed a text for each change of the watched tables
 */
record RecordedLog(String name, List<Step> steps, List<String> feed) {

    /**
     * An entry, its results, and the hashes after it.
     *
     * @param group the index of the first of the entries that the leader checked and appended together
     */
    record Step(
            long group, CommittedEntry entry, List<StatementResult> results, String runningHash, String contentHash) {

        private static Step parse(long index, String line) {
            String[] fields = line.split(" ");
            HexFormat hex = HexFormat.of();
            return new Step(
                    Long.parseLong(fields[0]),
                    CommittedEntry.of(Entry.normal(1, index, hex.parseHex(fields[1])), /* empty= */ false),
                    ResultCodec.decode(hex.parseHex(fields[2])),
                    fields[3],
                    fields[4]);
        }

        Command command() {
            return CommandCodec.decode(entry.command());
        }
    }

    static Stream<RecordedLog> allIn(Golden file) {
        Map<String, RecordedLog> logs = new LinkedHashMap<>();
        for (String line : file.names()) {
            String[] path = line.split("/");
            RecordedLog log =
                    logs.computeIfAbsent(path[0], name -> new RecordedLog(name, new ArrayList<>(), new ArrayList<>()));
            switch (path[1]) {
                case "entry" -> log.steps.add(Step.parse(Long.parseLong(path[2]), file.text(line)));
                case "change" -> log.feed.add(file.text(line));
                default -> throw new IllegalArgumentException(line + " is neither an entry nor a change");
            }
        }
        return logs.values().stream();
    }

    /** Returns the steps as the leader appended them: a group of commits together, and any other entry alone. */
    List<List<Step>> groups() {
        return List.copyOf(steps.stream()
                .collect(Collectors.groupingBy(Step::group, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    @Override
    public String toString() {
        return name;
    }
}
