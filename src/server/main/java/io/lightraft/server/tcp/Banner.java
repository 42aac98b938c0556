package io.lightraft.server.tcp;

import io.lightraft.node.api.ReplicaStatus;

/** The greeting that an nc session begins with. */
final class Banner {

    private static final String LOGO = """
             _     _       _     _              __ _
            | |   (_) __ _| |__ | |_ _ __ __ _ / _| |_
            | |   | |/ _` | '_ \\| __| '__/ _` | |_| __|
            | |___| | (_| | | | | |_| | | (_| |  _| |_
            |_____|_|\\__, |_| |_|\\__|_|  \\__,_|_|  \\__|
                     |___/
            """;

    private Banner() {}

    /** @param dialect a line, or nothing */
    static String of(ReplicaStatus status, String dialect, boolean needsLogin) {
        String waiting = status.waitsFor() == null ? "" : "Not ready: " + status.waitsFor() + ".\n";
        return LOGO + "\nConnected to node " + status.nodeId() + "\n" + dialect
                + "End each statement with a semicolon. Type .help for help.\n"
                + (needsLogin ? "First " + SessionLogin.HOW + ".\n" : waiting);
    }
}
