package io.lightraft.node.transport;

import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.snapshot.SnapshotHead;
import io.lightraft.node.transport.snapshot.SnapshotReceiver;
import io.lightraft.raft.api.Message;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Receives snapshots at {@code POST /raft/snapshot}, a request for each part, and answers how much of the file is here. It
 * receives one snapshot at a time; a part of another one starts over, unless it comes from an older leader. A damaged part
 * changes nothing, and a damaged file is deleted.
 */
public final class RaftSnapshotServlet extends HttpServlet {

    public static final String PATH = SnapshotHead.PATH;

    private static final Logger log = LoggerFactory.getLogger(RaftSnapshotServlet.class);
    private static final int MAX_PART_BYTES = 8 << 20;

    /** Disk space that is left free for the log and the database, which matter more than a snapshot. */
    private static final long MIN_FREE_DISK_BYTES = 4 << 20;

    private final transient HttpTransport transport;
    private final transient SnapshotReceiver receiver;
    private final transient Object lock = new Object();

    /** Identifies the snapshot that is being received. */
    private String current = "";

    private long have;

    /** The newest term of any sender. */
    private long term;

    /** The reason of the last refusal. The sender keeps retrying, so a repeated reason is logged only once. */
    private volatile String lastRefusal = "";

    public RaftSnapshotServlet(HttpTransport transport, SnapshotReceiver receiver) {
        this.transport = transport;
        this.receiver = receiver;
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        MDC.put("node", transport.config().nodeId().toString());
        try {
            SnapshotHead head = SnapshotHead.of(transport.codec(), request::getHeader);
            transport.check(
                    head.clusterName(),
                    head.message().from(),
                    head.message().to(),
                    Lineage.of(request.getHeader(Lineage.HEADER)));
            byte[] part = read(request, head);
            synchronized (lock) {
                response.setHeader(SnapshotHead.HAVE, Long.toString(receivePart(head, part)));
            }
            lastRefusal = "";
        } catch (PeerRefusedException e) {
            if (!e.reason().equals(lastRefusal)) {
                log.warn("Refusing a snapshot from {}: {}", request.getRemoteAddr(), e.reason());
            }
            lastRefusal = e.reason();
            HttpTransport.refuse(response, e);
        } finally {
            MDC.remove("node");
        }
    }

    private static byte[] read(HttpServletRequest request, SnapshotHead head) throws IOException, PeerRefusedException {
        if (request.getContentLengthLong() > MAX_PART_BYTES) {
            throw new PeerRefusedException(413, "snapshot part is larger than " + MAX_PART_BYTES + " bytes");
        }
        try (InputStream body = request.getInputStream()) {
            byte[] part = body.readNBytes(MAX_PART_BYTES);
            if (part.length > 0 && SnapshotHead.crcOf(new ByteArrayInputStream(part)) != head.partCrc()) {
                throw new PeerRefusedException(400, "a part of the snapshot was damaged in transit");
            }
            return part;
        }
    }

    private long receivePart(SnapshotHead head, byte[] part) throws IOException, PeerRefusedException {
        Message.InstallSnapshot message = head.message();
        if (message.term() < term) {
            throw new PeerRefusedException(409, "a leader of a newer term (" + term + ") has sent a snapshot");
        }
        term = message.term();
        Path staged = receiver.staging(message);
        // The name has no leader or term: the checksum distinguishes another leader's copy of the same index.
        String name = message.snapshot().metadata().index() + "/" + head.fileBytes() + "/" + head.fileCrc();
        if (!name.equals(current) || !Files.exists(staged) || Files.size(staged) != have) {
            Files.deleteIfExists(staged);
            current = "";
            have = 0;
            checkDiskSpace(staged, head.fileBytes());
            current = name;
        }
        // A part that is a duplicate or out of order is not written. The answer says how much of the file is here.
        if (part.length > 0 && head.offset() == have && have + part.length <= head.fileBytes()) {
            try {
                Files.write(PrivateFiles.ensure(staged), part, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                LargeFiles.syncIfDue(staged, have, have + part.length);
                have += part.length;
            } catch (IOException e) {
                // The partial file may be filling the disk, and the log and the database need the space.
                Files.deleteIfExists(staged);
                current = "";
                throw new PeerRefusedException(507, "can't write to " + staged + ": " + e.getMessage());
            }
        }
        if (have == head.fileBytes()) {
            current = "";
            if (crcOf(staged) != head.fileCrc()) {
                Files.deleteIfExists(staged);
                throw new PeerRefusedException(
                        PeerRefusedException.UNUSABLE,
                        "the snapshot is damaged: its checksum is wrong. Restart the transfer");
            }
            verified(message, staged);
        }
        return have;
    }

    private static void checkDiskSpace(Path staged, long bytes) throws IOException, PeerRefusedException {
        Path directory = Objects.requireNonNull(staged.toAbsolutePath().getParent());
        if (!Disks.hasSpace(directory, bytes, MIN_FREE_DISK_BYTES)) {
            throw new PeerRefusedException(
                    507,
                    "not enough disk space in " + directory + " for a snapshot of " + (bytes >> 20)
                            + " MiB. Free some space there");
        }
    }

    /** Reads the staged file back, and returns its checksum. */
    private static int crcOf(Path staged) throws IOException {
        try (InputStream file = Files.newInputStream(staged)) {
            return SnapshotHead.crcOf(file);
        }
    }

    private void verified(Message.InstallSnapshot message, Path staged) throws PeerRefusedException {
        try {
            receiver.received(message, staged);
        } catch (IOException e) {
            throw new PeerRefusedException(
                    PeerRefusedException.UNUSABLE, "the snapshot can't be used: " + e.getMessage());
        }
    }
}
