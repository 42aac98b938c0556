package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** The way to one node: directly or through a proxy, with or without TLS. Opens the sockets. */
final class Route {

    /**
     * An open connection.
     *
     * @param socket what is read and written
     * @param raw the plain socket under TLS, or the same one without TLS. Closing it doesn't wait for a writing thread.
     */
    record Sockets(Socket socket, Socket raw) {}

    final InetSocketAddress node;
    final ClusterAddress cluster;
    private final Proxy proxy;

    Route(InetSocketAddress node, Proxy proxy, ClusterAddress cluster) {
        this.node = node;
        this.proxy = proxy;
        this.cluster = cluster;
    }

    /** An HTTP proxy gets plain requests with their whole URL. Many allow a tunnel only for TLS. */
    boolean proxyForwardsRequests() {
        return proxy.type() == Proxy.Type.HTTP && cluster.tls() == null;
    }

    Sockets open(Deadline deadline) throws IOException {
        boolean forwarded = proxyForwardsRequests();
        boolean tunneled = !forwarded && proxy.type() != Proxy.Type.DIRECT;
        Socket raw = tunneled ? new Socket(proxy) : new Socket();
        try {
            int millis = (int) Math.max(1, Math.min(cluster.connectMillis(), deadline.remainingMillis()));
            raw.setSoTimeout(millis); // for the handshakes
            raw.connect(forwarded ? resolveProxy() : node, millis);
            raw.setTcpNoDelay(true);
            raw.setKeepAlive(true);
            SSLSocketFactory tls = cluster.tls();
            return new Sockets(tls == null ? raw : encrypt(raw, tls), raw);
        } catch (IOException | RuntimeException e) {
            raw.close();
            throw e;
        }
    }

    private InetSocketAddress resolveProxy() {
        InetSocketAddress address = (InetSocketAddress) proxy.address();
        return new InetSocketAddress(address.getHostString(), address.getPort());
    }

    private SSLSocket encrypt(Socket raw, SSLSocketFactory tls) throws IOException {
        SSLSocket encrypted = (SSLSocket) tls.createSocket(raw, node.getHostString(), node.getPort(), true);
        SSLParameters parameters = encrypted.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // check the host name too, not just the signature
        encrypted.setSSLParameters(parameters);
        try {
            encrypted.startHandshake();
        } catch (SocketTimeoutException e) {
            throw new SSLException("the TLS handshake timed out", e); // a non-TLS port may wait for a whole line
        }
        return encrypted;
    }
}
