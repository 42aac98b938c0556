package io.lightraft.backup.archive;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The state with which a restored cluster began, stored as a reference to the branch that it was restored from. It
 * serves as the new branch's first copy, so the cluster's writes can be restored before a real copy is uploaded.
 *
 * @param origin the restored cluster
 * @param parent the folder of the branch that was restored, up to {@code index - 1}
 * @param clockMillis the time of the restore
 */
public record CopyLink(
        BackupOrigin origin, String parent, long index, long term, long clockMillis, String contentHash) {

    private static final String KIND = "link 1";

    public CopyName name(String folder) {
        return new CopyName(folder, index, clockMillis, contentHash, true);
    }

    /** Returns the header that a real copy would have, without its size. */
    public Copy asCopy() {
        return new Copy(origin, index, term, 0);
    }

    public void writeTo(OutputStream out) throws IOException {
        PackedFile.begin(out, KIND, this).close();
    }

    public static CopyLink readFrom(InputStream stream) throws IOException {
        try (DataInputStream in = PackedFile.open(stream, KIND)) {
            CopyLink link = PackedFile.head(in, CopyLink.class);
            in.transferTo(OutputStream.nullOutputStream()); // so that gzip verifies its checksum
            return link;
        }
    }
}
