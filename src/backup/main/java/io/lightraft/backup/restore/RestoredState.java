package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import java.util.List;

/**
 * The result of a restore.
 *
 * @param copy the copy that the restore started from
 * @param index the index of the last applied entry
 * @param term the term of that entry
 * @param clockMillis the time of the newest write, by its leader's clock
 * @param remarks what the user should know, in full sentences
 */
public record RestoredState(Branch branch, Copy copy, long index, long term, long clockMillis, List<String> remarks) {

    public RestoredState {
        remarks = List.copyOf(remarks);
    }

    RestoredState withRemarks(List<String> all) {
        return new RestoredState(branch, copy, index, term, clockMillis, all);
    }
}
