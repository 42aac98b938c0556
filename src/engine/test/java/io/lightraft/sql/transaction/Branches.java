package io.lightraft.sql.transaction;

import java.util.ArrayList;
import java.util.List;

/**
 * Explores the paths through a program, one after another. The program calls {@link #choose} at each fork. The first
 * branch of a fork is the usual one, and a path takes another branch at only a limited number of forks.
 */
final class Branches {

    private final int maxForks;
    private final int maxUnusual;
    private final List<Integer> taken = new ArrayList<>();
    private final List<Integer> widths = new ArrayList<>();
    private int next;

    /**
     * Creates an explorer with limits on each path.
     *
     * @param maxForks after this many forks, a path always takes the usual branch
     */
    Branches(int maxForks, int maxUnusual) {
        this.maxForks = maxForks;
        this.maxUnusual = maxUnusual;
    }

    /** Returns the branch to take at this fork, from 0 to {@code ways - 1}. */
    int choose(int ways) {
        if (next == maxForks) {
            return 0;
        }
        if (next == taken.size()) {
            taken.add(0);
            widths.add(ways);
        }
        return taken.get(next++);
    }

    /** Goes back to the start for a path not taken yet. Returns false if there is none. */
    boolean nextWay() {
        next = 0;
        while (!taken.isEmpty()) {
            int last = taken.size() - 1;
            int way = taken.remove(last) + 1;
            int width = widths.remove(last);
            boolean mayBeUnusual = taken.stream().filter(other -> other > 0).count() < maxUnusual;
            if (way < width && mayBeUnusual) {
                taken.add(way);
                widths.add(width);
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "way " + taken;
    }
}
