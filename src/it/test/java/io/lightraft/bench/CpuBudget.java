package io.lightraft.bench;

import io.lightraft.bench.ThreadTimes.Usage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints a Markdown table of the CPU time of a write by thread group, for the leader and for a follower. */
final class CpuBudget {

    /** Thread name patterns. Linux cuts names at 15 characters. On a follower, http handles the leader's messages. */
    private static final Map<String, String> GROUPS = new LinkedHashMap<>();

    static {
        GROUPS.put("http", "http-.*");
        GROUPS.put("raft", "n\\d+-raft");
        GROUPS.put("storage", "n\\d+-storage|log-\\d+");
        GROUPS.put("apply", "n\\d+-apply");
        GROUPS.put("senders", "n\\d+-send-.*");
        GROUPS.put("compiler", "C[12] Compiler.*");
        GROUPS.put("gc", "G1 .*|GC .*|VM Thread");
        GROUPS.put("all", ".*");
    }

    private static final String NOTHING = " 0 (0.0) |";

    private final MeasuredCluster cluster;
    private final int seconds;
    private final StringBuilder head = new StringBuilder();
    private final Map<String, StringBuilder> rows = new LinkedHashMap<>();

    CpuBudget(MeasuredCluster cluster, int seconds) {
        this.cluster = cluster;
        this.seconds = seconds;
    }

    void print(int... clients) throws Exception {
        for (int count : clients) {
            measure(count);
        }
        System.out.printf(
                "| %s: µs of CPU for a write (context switches) |%s%n|---|%s%n",
                cluster.name(), head, "---|".repeat(2 * clients.length));
        rows.forEach((group, cells) -> {
            if (!cells.toString().replace(NOTHING, "").isEmpty()) {
                System.out.printf("| %s |%s%n", group, cells);
            }
        });
        System.out.println();
    }

    private void measure(int clients) throws Exception {
        int leader = cluster.awaitLeader();
        int follower = MeasuredCluster.follower(leader);
        cluster.load(Work.WRITES, leader, clients, 1, 0);
        ThreadTimes leaderBefore = ThreadTimes.of(cluster.pid(leader));
        ThreadTimes followerBefore = ThreadTimes.of(cluster.pid(follower));
        double writes =
                seconds * cluster.load(Work.WRITES, leader, clients, 0, seconds).perSecond();
        add("leader, " + clients, ThreadTimes.of(cluster.pid(leader)).since(leaderBefore), writes);
        add("follower, " + clients, ThreadTimes.of(cluster.pid(follower)).since(followerBefore), writes);
    }

    private void add(String node, List<Usage> threads, double writes) {
        head.append(" ").append(node).append(node.endsWith(" 1") ? " client |" : " clients |");
        GROUPS.forEach((group, names) -> {
            List<Usage> its = threads.stream()
                    .filter(used -> used.thread().matches(names))
                    .toList();
            rows.computeIfAbsent(group, key -> new StringBuilder())
                    .append(String.format(
                            Locale.ROOT,
                            " %.0f (%.1f) |",
                            its.stream().mapToDouble(Usage::cpuMicros).sum() / writes,
                            its.stream().mapToLong(Usage::switches).sum() / writes));
        });
    }
}
