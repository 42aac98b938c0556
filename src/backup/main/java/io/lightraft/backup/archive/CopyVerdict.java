package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record that a copy has other content than the previous copy and the log give. It is an empty file, whose name says
 * which of the two to believe.
 */
public record CopyVerdict(CopyName copy, Kind kind) {

    /** What is known about the copy. */
    public enum Kind {
        /** A trial restore contradicts it, so its node was probably damaged. */
        REFUTED,
        /** The other nodes agree with its node, so the fault is in the earlier files. This overrides a refutation. */
        UPHELD;

        private String suffix() {
            return "-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Parses a file name. Returns null if it is not the name of a verdict. */
    static @Nullable CopyVerdict parse(String folder, String name) {
        for (Kind kind : Kind.values()) {
            if (name.endsWith(kind.suffix())) {
                CopyName copy = CopyName.parse(
                        folder, name.substring(0, name.length() - kind.suffix().length()));
                return copy == null ? null : new CopyVerdict(copy, kind);
            }
        }
        return null;
    }

    public String path() {
        return copy.folder() + "/verdicts/" + copy + kind.suffix();
    }

    public void writeTo(Place place) throws IOException {
        place.write(path(), out -> {});
    }
}
