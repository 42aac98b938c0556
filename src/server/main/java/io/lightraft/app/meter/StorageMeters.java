package io.lightraft.app.meter;

import io.lightraft.common.Disks;
import io.lightraft.node.Replica;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;

/** Metrics of a node's disk: how long writes take, and how large its files are. */
public record StorageMeters(Replica<?> replica, Snapshots snapshots, DurableLog log, Path database)
        implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Timers timers = new Timers(registry);
        timers.show(
                "lightraft.raft.log.sync",
                Tags.empty(),
                "Duration of fsync on the Raft log, which every write waits for",
                replica.logSyncs());
        timers.show("lightraft.apply", Tags.empty(), "Time to apply a batch of committed entries", replica.applies());
        timers.show("lightraft.snapshots.made", Tags.empty(), "Time to create a snapshot", snapshots.durations());
        Gauge.builder("lightraft.raft.log.size", log, DurableLog::fileBytes)
                .baseUnit(BaseUnits.BYTES)
                .description("Size of the Raft log on disk")
                .register(registry);
        Gauge.builder("lightraft.database.size", database, StorageMeters::bytes)
                .baseUnit(BaseUnits.BYTES)
                .description("Size of the SQLite file and its write-ahead log")
                .register(registry);
        Gauge.builder("lightraft.disk.free", database, Disks::freeBytesBeside)
                .baseUnit(BaseUnits.BYTES)
                .description("Free space on the disk of the SQLite file")
                .register(registry);
    }

    private static double bytes(Path database) {
        return database.toFile().length() + Path.of(database + "-wal").toFile().length();
    }
}
