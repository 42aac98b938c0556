package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.Place.FileInfo;
import io.lightraft.sql.command.Sha256;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All backups at a place, as read from the names of their files. Other files are ignored. */
public final class Archive {

    private static final class Folder {
        private final FolderName name;
        private final List<PieceName> pieces = new ArrayList<>();
        private final List<CopyName> copies = new ArrayList<>();
        private final List<Proof> proofs = new ArrayList<>();
        private final List<CopyVerdict> verdicts = new ArrayList<>();
        private long bytes;

        private Folder(FolderName name) {
            this.name = name;
        }

        private boolean add(String kind, String file) {
            String folder = name.toString();
            return switch (kind) {
                case "log" -> addIfAny(pieces, PieceName.parse(folder, file));
                case "copies" -> addIfAny(copies, CopyName.parse(folder, file));
                case "proofs" -> addIfAny(proofs, Proof.parse(folder, file));
                case "verdicts" -> addIfAny(verdicts, CopyVerdict.parse(folder, file));
                default -> false;
            };
        }

        private static <T> boolean addIfAny(List<T> names, @Nullable T name) {
            return name != null && names.add(name);
        }

        private long lastOfLog() {
            return pieces.stream().mapToLong(PieceName::last).max().orElse(0);
        }

        private long lastCopy() {
            return copies.stream().mapToLong(CopyName::index).max().orElse(0);
        }
    }

    private static final String LABELS = "cluster";
    private static final int LABEL_CHARS = 16;

    private final NavigableMap<String, Folder> folders = new TreeMap<>();

    /** By folder id: the last index from which another folder continues that folder. */
    private final Map<String, Long> continuedUpTo = new HashMap<>();

    /** The names of the labels, by folder name. */
    private final Map<FolderName, String> labels = new HashMap<>();

    private long files;

    private Archive() {}

    public static Archive read(Place place) throws IOException {
        return read(place, "");
    }

    /** Reads the file names in those folders whose names start with the prefix. */
    public static Archive read(Place place, String prefix) throws IOException {
        Archive archive = new Archive();
        place.list(prefix, archive::add);
        archive.folders.values().stream()
                .map(folder -> folder.name)
                .filter(name -> name.parentId() != null)
                .forEach(name ->
                        archive.continuedUpTo.merge(String.valueOf(name.parentId()), name.parentIndex(), Math::max));
        return archive;
    }

    private void add(FileInfo stored) {
        files++;
        String[] parts = stored.name().split("/");
        FolderName name = parts.length == 3 ? FolderName.parse(parts[0]) : null;
        if (name == null) {
            return;
        }
        if (parts[1].equals(LABELS)) {
            labels.put(name, parts[2]);
            return;
        }
        Folder folder = folders.getOrDefault(name.id(), new Folder(name));
        if (folder.add(parts[1], parts[2])) {
            folder.bytes += stored.bytes();
            folders.put(name.id(), folder);
        }
    }

    /** Returns one branch for each folder in which a history ends, oldest folder first. */
    public List<Branch> branches() {
        return folders.values().stream()
                .filter(folder -> !isContinued(folder.name) || folder.lastCopy() > continuedUpTo(folder.name))
                .map(folder -> branch(folder.name))
                .toList();
    }

    /**
     * Whether another folder's history includes all of this folder's log. This folder may still have a newer copy,
     * because a copy can be stored before its log.
     */
    public boolean isContinued(FolderName name) {
        Folder folder = folders.get(name.id());
        return continuedUpTo(name) >= (folder == null ? 0 : folder.lastOfLog());
    }

    /** Returns the last index from which another folder continues this one, or -1 if none does. */
    private long continuedUpTo(FolderName name) {
        return continuedUpTo.getOrDefault(name.id(), -1L);
    }

    /** Returns the folders that have log entries, newest first. Folders that another one continues come last. */
    public List<FolderName> newestFirst() {
        return folders.descendingMap().values().stream()
                .filter(folder -> !folder.pieces.isEmpty())
                .map(folder -> folder.name)
                .sorted(Comparator.comparing(this::isContinued))
                .toList();
    }

    /**
     * Finds the branch that ends in a folder.
     *
     * @param text the folder's id or full name
     */
    public Optional<Branch> find(String text) {
        return Optional.ofNullable(FolderName.parse(text))
                .filter(name -> name.parentId() != null || folders.containsKey(name.id()))
                .map(this::branch);
    }

    /** Returns the branch that ends in this folder. The folder may still be empty. */
    public Branch branch(FolderName name) {
        Folder last = folders.getOrDefault(name.id(), new Folder(name));
        Set<String> seen = new HashSet<>();
        Deque<Branch> parts = new ArrayDeque<>();
        long upTo = Long.MAX_VALUE;
        for (Folder folder = last; folder != null && seen.add(folder.name.id()); ) {
            parts.addFirst(part(folder, upTo));
            upTo = Math.min(upTo, folder.name.parentIndex());
            folder = folders.get(String.valueOf(folder.name.parentId()));
        }
        return new Branch(
                last.name,
                all(parts, Branch::pieces),
                all(parts, Branch::copies),
                all(parts, Branch::proofs),
                all(parts, Branch::verdicts),
                parts.stream().mapToLong(Branch::bytes).sum());
    }

    private static <T> List<T> all(Deque<Branch> parts, Function<Branch, List<T>> of) {
        return parts.stream().flatMap(part -> of.apply(part).stream()).toList();
    }

    private static Branch part(Folder folder, long upTo) {
        return new Branch(
                folder.name,
                folder.pieces.stream().filter(piece -> piece.last() <= upTo).toList(),
                folder.copies.stream().filter(copy -> copy.index() <= upTo).toList(),
                folder.proofs.stream().filter(proof -> proof.index() <= upTo).toList(),
                folder.verdicts,
                folder.bytes);
    }

    /** Whether a folder continues another one, directly or through others. */
    public boolean continues(FolderName later, FolderName earlier) {
        Set<String> ancestors = new HashSet<>();
        for (String id = later.parentId(); id != null && ancestors.add(id); ) {
            Folder folder = folders.get(id);
            id = folder == null ? null : folder.name.parentId();
        }
        return ancestors.contains(earlier.id());
    }

    /** The number of all files that were listed. */
    public long files() {
        return files;
    }

    /**
     * Returns the label for a cluster's name. Each folder has an empty file of that name, which tells whose folder it is
     * even to those who don't have its key.
     */
    static String labelOf(String cluster) {
        return Sha256.hex(cluster).substring(0, LABEL_CHARS);
    }

    public static String labelPath(FolderName folder, String cluster) {
        return folder + "/" + LABELS + "/" + labelOf(cluster);
    }

    @Nullable
    String label(FolderName folder) {
        return labels.get(folder);
    }

    /** Returns the folders that have a cluster's label. */
    public List<FolderName> foldersOf(String cluster) {
        String label = labelOf(cluster);
        return labels.keySet().stream()
                .filter(folder -> label.equals(labels.get(folder)))
                .toList();
    }

    /** Returns the paths of a cluster's labels in folders that have no other files left. */
    public List<String> unusedLabels(String cluster) {
        return foldersOf(cluster).stream()
                .filter(folder -> !folders.containsKey(folder.id()))
                .map(folder -> labelPath(folder, cluster))
                .toList();
    }
}
