package io.lightraft.node.health;

import io.lightraft.common.HowTo;
import io.lightraft.node.api.state.StateDamage;
import io.lightraft.node.transport.frame.Frame;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node whose file is damaged in quarantine, as long as another voter may have a sound one. If there is none, the
 * node serves what it still can and raises an alarm: a quarantine would never end. Owned by the raft loop.
 */
final class DamageResponse {

    private static final Logger log = LoggerFactory.getLogger(DamageResponse.class);

    private final long self;
    private final StateDamage damage;
    private final Quarantine quarantine;
    private final HowTo howTo;
    private final Set<Long> damagedPeers = new HashSet<>();

    DamageResponse(long self, StateDamage damage, Quarantine quarantine, HowTo howTo) {
        this.howTo = howTo;
        this.self = self;
        this.damage = damage;
        this.quarantine = quarantine;
        if (quarantine.record().damage.get().isPresent()) {
            damage.check(); // the file may have been restored while the node was stopped
        }
    }

    void reported(long peer, Frame.Witness witness) {
        if (witness == Frame.Witness.DAMAGED) {
            damagedPeers.add(peer);
        } else {
            damagedPeers.remove(peer);
        }
    }

    void update(List<Long> voters) {
        quarantine.setDifferingRows(damage.differingRows()
                .map(rows -> rows + " The write may have been computed from a damaged row. Check the data, then end"
                        + " this alarm with " + howTo.trust() + ".")
                .orElse(null));
        boolean repairable = voters.stream().anyMatch(id -> id != self && !damagedPeers.contains(id));
        damage.setRemedy(repairable ? StateDamage.Remedy.OTHER_NODE : StateDamage.Remedy.NONE);
        String advice = repairable
                ? "It is rebuilt from another node; check this node's disk."
                : "No other voter has a sound copy; check the disk, and restore a backup.";
        Optional<String> text =
                damage.finding().map(found -> "the database file is damaged (" + found + "). " + advice);
        Note note = quarantine.record().damage;
        if (!repairable && !text.equals(note.get())) {
            text.ifPresent(news -> log.error("{}", news));
        }
        note.set(text);
        quarantine.setDamage(repairable ? text.orElse(null) : null);
    }
}
