package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.store.api.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Picks the branches of one cluster when several clusters save to the same place, so that nobody restores the wrong
 * database by accident.
 */
public final class ClusterChoice {

    private ClusterChoice() {}

    /**
     * Returns the branches of one cluster. Branches that can't be read, for example with the wrong key, are returned
     * only if there are no others.
     *
     * @param cluster the cluster's name; empty if it isn't known
     * @throws IOException if the named cluster has no backup here, or if there are several clusters and none is named
     */
    public static List<Branch> among(Place place, List<Branch> branches, String cluster) throws IOException {
        if (cluster.isEmpty() && branches.size() < 2) {
            return branches;
        }
        Map<String, List<Branch>> clusters = new TreeMap<>();
        for (Branch branch : branches) {
            BackupOrigin origin = Archive.originOf(place, branch);
            if (origin != null) {
                clusters.computeIfAbsent(origin.cluster(), name -> new ArrayList<>())
                        .add(branch);
            }
        }
        if (clusters.isEmpty()) {
            return branches;
        }
        boolean isOnly = cluster.isEmpty() && clusters.size() == 1;
        List<Branch> own = isOnly ? clusters.values().iterator().next() : clusters.get(cluster);
        if (own == null) {
            throw new IOException(place + " has "
                    + (cluster.isEmpty() ? "backups of several clusters" : "no backup of cluster " + cluster)
                    + ". Choose one: "
                    + clusters.entrySet().stream()
                            .map(each -> newest(each.getValue()) + " belongs to cluster " + each.getKey())
                            .collect(Collectors.joining(", ")));
        }
        return own;
    }

    private static String newest(List<Branch> branches) {
        return "--branch "
                + branches.stream()
                        .max(Comparator.comparing(Branch::latestMillis))
                        .orElseThrow()
                        .id();
    }
}
