package io.lightraft.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.Place.FileInfo;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.node.storage.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FolderTests {

    @TempDir
    Path directory;

    @Test
    void isNamedInAnyOfTheUsualWays() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("my backups"));
        Path relative = Path.of("").toAbsolutePath().relativize(folder);

        for (String to : List.of(
                folder.toString(),
                folder + "/",
                " " + folder + "\n",
                relative.toString(),
                "file://" + folder,
                "file:" + folder,
                "file://localhost" + folder,
                folder.toUri().toString())) {
            Place place = open(to);
            write(place, "log/1");
            assertThat(place.list("")).as(to).containsExactly(new FileInfo("log/1", 5));
            assertThat(place).hasToString(to.strip());
            place.delete("log/1");
        }
    }

    @Test
    void isNeverMade() throws IOException {
        Path missing = directory.resolve("mnt/backup");
        Place place = open(missing.toString());

        for (Use use : uses(place)) {
            assertThatThrownBy(use::run)
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining("there is no folder " + missing)
                    .hasMessageContaining("mount");
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void isNoFile() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        for (Path path : List.of(file, file.resolve("below"))) {
            for (Use use : uses(open(path.toString()))) {
                assertThatThrownBy(use::run).isInstanceOf(PlaceException.class).hasMessageContaining(path.toString());
            }
        }
    }

    @Test
    void canBeALinkAndHaveLinksInIt() throws IOException {
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Path older = Files.createDirectory(directory.resolve("older"));
        Files.createSymbolicLink(disk.resolve("2025"), older);
        Files.createSymbolicLink(older.resolve("loop"), disk);
        Place place =
                open(Files.createSymbolicLink(directory.resolve("link"), disk).toString());

        write(place, "2025/1");

        assertThat(place.list("")).containsExactly(new FileInfo("2025/1", 6));
    }

    @Test
    void listsNothingThatDisksAndFileServersLeaveThere() throws IOException {
        for (String foreign : List.of("lost+found/#12", ".Trash-1000/log", "log/.nfs0001", ".snapshot/log/1")) {
            Path file = directory.resolve(foreign);
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }
        Place place = open(directory.toString());
        write(place, "log/1");

        assertThat(place.list("")).containsExactly(new FileInfo("log/1", 5));
    }

    @Test
    void forgetsWhatAKilledWriterHasLeftAfterADay() throws IOException {
        Place place = open(directory.toString());
        Path aside = Files.createDirectory(directory.resolve(Folder.UNFINISHED));
        Path forgotten = Files.createFile(aside.resolve("forgotten"));
        Files.setLastModifiedTime(forgotten, FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        Path recent = Files.createFile(aside.resolve("recent"));
        Files.setLastModifiedTime(recent, FileTime.from(Instant.now().minus(Duration.ofHours(23))));

        write(place, "log/1");

        assertThat(aside).isDirectoryContaining(recent::equals).isDirectoryNotContaining(forgotten::equals);
        assertThat(place.list("")).containsExactly(new FileInfo("log/1", 5));
    }

    /** Synology's file server puts files into folders named @eaDir. */
    @Test
    void isWrittenToWhereAFileServerKeepsFoldersOfItsOwn() throws IOException {
        Path theirs = Files.createDirectories(directory.resolve(Folder.UNFINISHED + "/@eaDir"));
        Files.createFile(theirs.resolve("x"));
        Files.setLastModifiedTime(theirs, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        Place place = open(directory.toString());

        write(place, "log/1");

        assertThat(place.list("")).containsExactly(new FileInfo("log/1", 5));
        assertThat(theirs).isNotEmptyDirectory();
    }

    @Test
    void keepsWhatItHasWhenItsDiskIsFull() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 2)) {
            Place place = open(disk.directory().toString());
            write(place, "log/1");
            long free = disk.freeBytes();

            assertThatThrownBy(() -> place.write("log/1", out -> out.write(new byte[3 << 20])))
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining(disk.directory() + " can't be written: ");

            assertThat(place.list("")).containsExactly(new FileInfo("log/1", 5));
            assertThat(disk.freeBytes()).isEqualTo(free);
        }
    }

    @Test
    void isNotWhatIsThereWithoutItsDisk() throws IOException {
        SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 2);
        Place place = open(disk.directory().toString());
        write(place, "log/1");

        disk.close();

        for (Use use : uses(place)) {
            assertThatThrownBy(use::run)
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining("is not mounted any more");
        }
        assertThat(disk.directory()).isEmptyDirectory();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void takesFoldersWithoutAnFsync() {
        assertThatNoException().isThrownBy(() -> new FolderGuard(Path.of("/proc")).sync(Path.of("/proc")));
    }

    @Test
    void tellsWhatIsNoPlace() {
        for (String to : List.of("", " ", "gs://bucket/x", "https://s3.example.com/bucket", "a\0b")) {
            assertThatThrownBy(() -> open(to)).as(to).isInstanceOf(PlaceException.class);
        }
    }

    interface Use {
        void run() throws IOException;
    }

    private static List<Use> uses(Place place) {
        return List.of(
                () -> place.list(""), () -> place.read("log/1"), () -> write(place, "log/1"), () -> place.delete("a"));
    }

    /** Writes a file whose content is its own name. */
    private static void write(Place place, String name) throws IOException {
        place.write(name, out -> out.write(name.getBytes(UTF_8)));
    }

    private static Place open(String to) throws IOException {
        return Places.open(new PlaceSettings(to, null, null, null));
    }
}
