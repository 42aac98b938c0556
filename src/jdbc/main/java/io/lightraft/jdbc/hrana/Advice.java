package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;

/** Explains why a node can't be reached, and what to change in the URL. */
final class Advice {

    static final String PORT = "The URL needs the port that lightraft.toml calls httpBindPort";

    private Advice() {}

    static String on(IOException e) {
        if (!(e instanceof SSLException)) {
            return String.valueOf(e.getMessage());
        } else if (has(e, CertPathBuilderException.class)) {
            return "the issuer of the node's certificate is not trusted. Add ca=FILE to the URL, a PEM file with the"
                    + " issuer's certificate";
        } else if (has(e, CertificateException.class)) {
            return "the node's certificate is not valid: " + e.getMessage()
                    + ". It has to name the host that the URL names";
        }
        return e.getMessage() + ". Does the port speak TLS? If not, leave tls and ca out of the URL";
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
