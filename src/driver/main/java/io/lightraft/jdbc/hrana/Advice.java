package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;

/** Explains why a node can't be reached, and what to change in the URL. */
final class Advice {

    static final String PORT = "Check that the URL uses the node's httpBindPort from lightraft.toml";

    private Advice() {}

    static String on(IOException e, ClusterAddress cluster, Deadline ofCall) {
        if (e instanceof SocketTimeoutException) {
            return ofCall.hasPassed()
                    ? "no response in time" + ofCall.blame()
                    : "no response within connectTimeout of " + cluster.connectMillis() + " ms";
        } else if (!(e instanceof SSLException)) {
            return e.getMessage() + ofCall.blame();
        } else if (has(e, CertPathBuilderException.class)) {
            return "the issuer of the node's certificate is not trusted. Add ca=FILE to the URL, where FILE is a PEM file"
                    + " with the issuer's certificate";
        } else if (has(e, CertificateException.class)) {
            return "the node's certificate is not valid: " + e.getMessage()
                    + ". The certificate must match the host name in the URL";
        }
        return e.getMessage() + ". If the node doesn't use TLS, remove tls and ca from the URL";
    }

    private static boolean has(Throwable e, Class<? extends Throwable> type) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
