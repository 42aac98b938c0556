package io.lightraft.cli.offline;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.StartOptions;
import io.lightraft.app.start.ThisMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.sql.connection.NativeLibrary;
import java.nio.file.Files;
import java.nio.file.Path;

/** A stopped node whose data a command changes. */
public record OfflineNode(ClusterConfig cluster, NodeConfig node) {

    /**
     * Finds the node that the options name.
     *
     * @param command the command's name, for messages
     * @throws StartupException if no node is named, or the node has no data
     */
    static OfflineNode of(String command, StartOptions options) {
        ClusterConfig cluster = ConfigFile.load(options.config());
        if (options.index() == null) {
            throw new StartupException(command + " needs --node.index=N to select the node");
        }
        OfflineNode chosen = new OfflineNode(
                cluster, options.select(cluster, ThisMachine::find).get(0));
        if (!Files.exists(chosen.database()) || !Files.exists(chosen.log())) {
            throw new StartupException("node " + chosen.index() + " has no data at " + chosen.database());
        }
        return chosen;
    }

    int index() {
        return node.index();
    }

    Path database() {
        return cluster.driver().database(index());
    }

    private Path log() {
        return cluster.driver().log(index());
    }

    /** Gives files that root has written to the owner of the other files, as the node couldn't use them otherwise. */
    void keepOwner() {
        cluster.driver().giveToOwnerOf(log(), index()); // this directory is never replaced, only its files
    }

    /**
     * Opens the node's log. Call this first: the log's lock reveals whether the node is running.
     *
     * @throws StartupException if the node is running
     */
    public DurableLog openLog() {
        NativeLibrary.load(cluster.driver().directory());
        LogIdentity identity = new LogIdentity(cluster.name(), node.id().toString());
        try {
            return DurableLog.openOffline(log(), identity);
        } catch (StorageException.InUse e) {
            throw new StartupException(e.getMessage() + "; stop node " + index() + " first");
        }
    }
}
