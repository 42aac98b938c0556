package io.lightraft.node.health;

import io.lightraft.common.DaemonThreads;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node's state was found wrong. A node in quarantine answers no reads and no writes, does not lead, and sends no
 * snapshots. It still votes and stores the log, as these don't depend on the state. Thread-safe.
 */
public final class Quarantine {

    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);

    private final Consumer<@Nullable String> saver;
    private final StateRecord record;
    private final Object saving = new Object();

    /** Why a comparison or an operator has found the state wrong. Only a copy ends that. */
    private volatile @Nullable String reason;

    /** Describes damage to the file, as long as another node can repair it. */
    private volatile @Nullable String damage;

    private volatile @Nullable String alarm;
    private volatile @Nullable String differingRows;
    private volatile @Nullable String mathWarning;
    private volatile @Nullable String engineWarning;

    /**
     * Restores the quarantine from before a restart, if there was one.
     *
     * @param saved the reason, if the node was in quarantine when it stopped; else null
     * @param saver saves the reason so that it survives a restart, or clears it when given null; may write a file
     */
    public Quarantine(@Nullable String saved, Consumer<@Nullable String> saver, StateRecord record) {
        this.record = record;
        this.reason = saved;
        this.saver = saver;
        if (saved != null) {
            log.error("this node is still in quarantine: {}", saved);
        }
    }

    /** Creates a quarantine whose {@link StateRecord} is not saved. */
    public Quarantine(@Nullable String saved, Consumer<@Nullable String> saver) {
        this(saved, saver, StateRecord.inMemory());
    }

    public StateRecord record() {
        return record;
    }

    /** Whether this node knows that its own data or another node's is wrong. */
    public boolean knowsOfWrongData() {
        return reason != null
                || alarm != null
                || differingRows != null
                || record.damage.get().isPresent();
    }

    /** Why this node is in quarantine; null when it is not. */
    public @Nullable String reason() {
        String outvoted = reason;
        return outvoted != null ? outvoted : damage;
    }

    /** A difference between the nodes that does not prove this one wrong; null when there is none. */
    public @Nullable String alarm() {
        String unrepaired = damage == null ? record.damage.get().orElse(null) : null;
        String all = Stream.of(unrepaired, alarm, differingRows, engineWarning, mathWarning)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
        return all.isEmpty() ? null : all;
    }

    /** Sets the alarm about rows that were not as the leader had found them. Null clears it. */
    void setDifferingRows(@Nullable String description) {
        differingRows = description;
    }

    /** Sets the warning that nodes compute math functions differently, which may make them diverge. Null clears it. */
    void setMathWarning(@Nullable String difference) {
        if (difference != null && !difference.equals(mathWarning)) {
            log.warn("{}", difference);
        }
        mathWarning = difference;
    }

    /** Sets the warning that nodes run different releases of SQLite. Null clears it. */
    void setEngineWarning(@Nullable String difference) {
        if (difference != null && !difference.equals(engineWarning)) {
            log.warn("{}", difference);
        }
        engineWarning = difference;
    }

    /** Ends the quarantine, after the state was replaced by another node's. */
    void lift() {
        setDamage(null);
        if (reason != null) {
            reason = null;
            save();
            log.warn("this node was rebuilt and leaves quarantine");
        }
    }

    /** Begins a quarantine for damage, or ends it if given null. */
    void setDamage(@Nullable String what) {
        if (damage == null && what != null) {
            log.error("this node is quarantined: {}", what);
        } else if (damage != null && what == null) {
            log.warn("this node leaves the quarantine for its damaged database");
        }
        damage = what;
    }

    void enter(String why) {
        if (reason == null) {
            reason = why;
            log.error("this node is quarantined: {}", why);
            save();
        }
    }

    void alarm(@Nullable String what) {
        if (!Objects.equals(what, alarm)) {
            alarm = what;
            if (what != null) {
                log.warn("{}", what);
            } else {
                log.info("The nodes' data no longer differs");
            }
        }
    }

    /** Saves the reason on a separate thread, because the raft loop must not wait for a disk. */
    private void save() {
        DaemonThreads.create("quarantine", () -> {
                    synchronized (saving) {
                        saver.accept(reason); // the latest, in whatever order the threads run
                    }
                })
                .start();
    }
}
