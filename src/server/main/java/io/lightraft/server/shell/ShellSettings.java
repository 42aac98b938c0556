package io.lightraft.server.shell;

import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of a shell session. Dot commands change all of them but the timeout. Confined to the session. */
public final class ShellSettings {

    ReadLevel readLevel = ReadLevel.LINEARIZABLE;

    /** For reads of level none: the longest time since this node last heard from the leader; null for no limit. */
    @Nullable
    Duration freshness;

    boolean timer;
    boolean multiline = true;
    boolean quit;

    /** How long a statement may wait for a leader, or for others who write. */
    private final Duration timeout;

    public ShellSettings(Duration timeout) {
        this.timeout = timeout;
    }

    public ReadOptions readOptions() {
        return new ReadOptions(readLevel, freshness, timeout, false);
    }
}
