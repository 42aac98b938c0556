package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/** Holds a snapshot's rows in a temporary file, so that the node's read ends soon however slow the sink is. */
final class SnapshotFile implements AutoCloseable {

    private final FileChannel file;
    private final Writer writer;

    SnapshotFile() throws Refusal {
        try {
            file = FileChannel.open(Files.createTempFile("lightraft-snapshot", ".json"), READ, WRITE, DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw cannotStore(e);
        }
        writer = new BufferedWriter(Channels.newWriter(file, UTF_8));
    }

    void add(String line) throws Refusal {
        try {
            writer.append(line).append('\n');
        } catch (IOException e) {
            throw cannotStore(e);
        }
    }

    /** Returns the lines that were added. Closing this file ends the reader. */
    BufferedReader lines() throws Refusal {
        try {
            writer.flush();
            return new BufferedReader(Channels.newReader(file.position(0), UTF_8));
        } catch (IOException e) {
            throw cannotStore(e);
        }
    }

    private static Refusal cannotStore(IOException e) {
        return new Refusal("can't keep the snapshot in " + System.getProperty("java.io.tmpdir") + ": " + e.getMessage()
                + ". Free some space, or name another directory with -Djava.io.tmpdir");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
