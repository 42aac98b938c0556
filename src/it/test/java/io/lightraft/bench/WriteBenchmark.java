package io.lightraft.bench;

import io.lightraft.bench.Load.Result;
import java.util.Arrays;
import java.util.List;

/**
 * Writes to a running cluster, with one INSERT and one parameter per request. It works with any server that speaks
 * rqlite's HTTP interface, so the same program can measure competitors.
 *
 * <p>Usage: {@code WriteBenchmark CLIENTS SECONDS HOST:PORT...}; clients are spread over the addresses. The table is
 * created through the first address.
 */
final class WriteBenchmark {

    private WriteBenchmark() {}

    public static void main(String[] args) throws Exception {
        int clients = Integer.parseInt(args[0]);
        List<String> addresses = Arrays.asList(args).subList(2, args.length);
        try (HttpConnection setUp = new HttpConnection(addresses.get(0))) {
            setUp.post("/db/execute", "[\"CREATE TABLE IF NOT EXISTS bench(id INTEGER PRIMARY KEY, name TEXT)\"]");
        }
        Result result = Load.run(
                clients,
                Integer.getInteger("warmUpSeconds", 5),
                Integer.parseInt(args[1]),
                new HttpRequests(
                        addresses,
                        "/db/execute",
                        (client, n) ->
                                "[[\"INSERT INTO bench(name) VALUES(?)\",\"client " + client + " row " + n + "\"]]"));
        System.out.printf(
                "clients=%d writes/s=%.0f p50=%d us p99=%d us max=%d us%n",
                clients, result.perSecond(), result.p50Micros(), result.p99Micros(), result.maxMicros());
    }
}
