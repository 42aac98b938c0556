package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;

/** The name of a backup file, through which the file can be read. */
interface StoredFile {

    /** The name of the file at the place. */
    String path();

    /** Reads from the file's header who wrote it. */
    BackupOrigin readOrigin(Place place) throws IOException;

    interface Reader<T> {
        T read(InputStream in) throws IOException;
    }

    /**
     * Opens the file and passes it to the reader.
     *
     * @throws PlaceException if the place fails
     * @throws IOException if the file is damaged or missing; the message names it
     */
    default <T> T read(Place place, Reader<T> reader) throws IOException {
        try (InputStream in = place.read(path())) {
            return reader.read(in);
        } catch (PlaceException e) {
            throw e;
        } catch (NoSuchFileException e) {
            throw new IOException(path() + " no longer exists", e);
        } catch (IOException e) {
            String reason = e instanceof EOFException ? "it is truncated" : String.valueOf(e.getMessage());
            throw new IOException(path() + " can't be read: " + reason, e);
        }
    }
}
