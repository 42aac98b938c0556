package io.lightraft.server.hrana;

import io.lightraft.sql.Session;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.text.Isolation;
import java.util.ArrayList;
import java.util.List;

/**
 * A baton that holds a session's whole state, so that any node can continue the session on a new stream:
 * {@code session:ROWID,CHANGES,FOREIGN_KEYS_BY_DEFAULT,SETTING,…}. It needs no secret, since a client can reach the same
 * state with SQL. A node that can't read it treats it as expired, and so never runs a statement with other settings.
 */
public final class PortableBaton {

    private static final String PREFIX = "session:";
    private static final int FIRST_SETTING = 3;

    private PortableBaton() {}

    static boolean isPortable(String baton) {
        return baton.startsWith(PREFIX);
    }

    public static String of(Session.State state) {
        List<String> parts = new ArrayList<>();
        parts.add(Long.toString(state.lastInsertRowid()));
        parts.add(Long.toString(state.changes()));
        parts.add(Boolean.toString(state.foreignKeysByDefault()));
        for (Setting setting : Setting.values()) {
            if (state.settings().has(setting)) {
                parts.add(setting.name());
            }
        }
        if (state.isolation() == Isolation.READ_COMMITTED) {
            parts.add(Isolation.READ_COMMITTED.name());
        }
        return PREFIX + String.join(",", parts);
    }

    /**
     * Returns the state in a portable baton.
     *
     * @throws HranaException if the baton is malformed, or has a setting that this release doesn't know
     */
    static Session.State state(String baton) {
        String[] parts = baton.substring(PREFIX.length()).split(",", FIRST_SETTING + Setting.values().length + 1);
        if (parts.length < FIRST_SETTING) {
            throw ClientStreams.expired();
        }
        try {
            Settings settings = Settings.NONE;
            Isolation isolation = Isolation.SERIALIZABLE;
            for (int i = FIRST_SETTING; i < parts.length; i++) {
                if (parts[i].equals(Isolation.READ_COMMITTED.name())) {
                    isolation = Isolation.READ_COMMITTED;
                } else {
                    settings = settings.with(Setting.valueOf(parts[i]), true);
                }
            }
            return new Session.State(
                    Long.parseLong(parts[0]),
                    Long.parseLong(parts[1]),
                    settings,
                    Boolean.parseBoolean(parts[2]),
                    isolation);
        } catch (IllegalArgumentException e) {
            throw ClientStreams.expired();
        }
    }
}
