package io.lightraft.server.tcp;

import io.lightraft.common.NodeId;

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

    static String of(NodeId nodeId, boolean needsLogin) {
        return LOGO + "\nConnected to node " + nodeId + "\nEnd each statement with a semicolon. Type .help for help.\n"
                + (needsLogin ? "First " + SessionLogin.HOW + ".\n" : "");
    }
}
