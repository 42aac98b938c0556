package io.lightraft.bench;

import io.lightraft.bench.Load.Client;
import io.lightraft.bench.Load.Workload;
import java.io.IOException;

/** A workload in which each client sends one POST after another over its own connection. */
record HttpRequests(String address, String path, Body body) implements Workload {

    /** Makes the body of a client's nth request. */
    interface Body {
        String of(int client, long n);
    }

    @Override
    public Client connect(int client) throws IOException {
        HttpConnection connection = new HttpConnection(address);
        return new Client() {
            @Override
            public void once(long n) throws IOException {
                connection.post(path, body.of(client, n));
            }

            @Override
            public void close() throws IOException {
                connection.close();
            }
        };
    }
}
