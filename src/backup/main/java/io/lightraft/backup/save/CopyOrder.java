package io.lightraft.backup.save;

/**
 * The leader's order to a node to make a copy of the database. The leader repeats it until it is done.
 *
 * @param number identifies the order in the node's report
 * @param folder the backup folder that gets the copy
 * @param leastIndex the lowest acceptable index of the copy: the start of the branch, or the last load or rise of
 *     the rules
 * @param provenIndex the index of the newest copy if only a trial restore is wanted, or {@link #NEW_COPY}
 */
record CopyOrder(long number, String folder, long leastIndex, long provenIndex) {

    static final long NEW_COPY = 0;
}
