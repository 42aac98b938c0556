package io.lightraft.server;

import io.lightraft.common.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;

/**
 * Makes the URL of a node fit for Java's HTTP client. {@link URI} finds no host in some names that are in use, such as
 * {@code db_1} of Docker Compose, and the client refuses such a URL. So these names are replaced with their address.
 */
public final class NodeUri {

    /** A URL in three parts: what comes before the host's name, the name, and the rest. */
    private static final Pattern PARTS = Pattern.compile("(\\w+://(?:[^@/?#]*@)?)([\\w.-]+)((?::\\d*)?(?:[/?#].*)?)");

    interface Resolver {
        InetAddress resolve(String name) throws UnknownHostException;
    }

    private NodeUri() {}

    /**
     * Returns a URL that the client takes. Don't keep it for long, as a name may get another address.
     *
     * @throws ConnectException if the name has no address, as when its container is stopped
     * @throws SSLHandshakeException if the URL is https and has such a name
     * @throws URISyntaxException if the URL is wrong in another way
     */
    public static URI of(URI url) throws IOException, URISyntaxException {
        return of(url, InetAddress::getByName);
    }

    static URI of(URI url, Resolver resolver) throws IOException, URISyntaxException {
        Matcher parts = PARTS.matcher(url.toString());
        if (url.getHost() != null || !parts.matches() || !HostPort.isHost(parts.group(2))) {
            return url.parseServerAuthority();
        }
        String name = parts.group(2);
        if ("https".equalsIgnoreCase(url.getScheme())) {
            // To check the certificate for the address instead would be to trust whoever answers the lookup.
            throw new SSLHandshakeException("Java can't check a certificate for the name " + name
                    + ". Use a name without underscores, or an IP address");
        }
        try {
            String address = resolver.resolve(name).getHostAddress();
            String host = address.indexOf(':') < 0 ? address : "[" + address + "]";
            return new URI(parts.group(1) + host + parts.group(3)).parseServerAuthority();
        } catch (UnknownHostException e) {
            ConnectException unreachable = new ConnectException(name + " has no address");
            unreachable.initCause(e);
            throw unreachable;
        }
    }
}
