package io.lightraft.sql.transaction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the {@link Schedule} files. */
class ScheduleTests {

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void waitsForTheWriteLock(Schedule schedule) {
        schedule.play(directory.resolve("leader.sqlite"));
    }

    static List<Schedule> waitsForTheWriteLock() throws IOException {
        return Schedule.read("write-lock.txt");
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}")
    @MethodSource
    void reasonsForTheWriteLock(Schedule schedule) {
        schedule.play(directory.resolve("leader.sqlite"));
    }

    static List<Schedule> reasonsForTheWriteLock() throws IOException {
        return Schedule.read("lock-reasons.txt");
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}")
    @MethodSource
    void endsOfTransactions(Schedule schedule) {
        schedule.play(directory.resolve("leader.sqlite"));
    }

    static List<Schedule> endsOfTransactions() throws IOException {
        return Schedule.read("endings.txt");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void deposedLeader(Schedule schedule) {
        schedule.play(directory.resolve("leader.sqlite"));
    }

    static List<Schedule> deposedLeader() throws IOException {
        return Schedule.read("deposed-leader.txt");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void readsBeforeSchemaChanges(Schedule schedule) {
        schedule.play(directory.resolve("leader.sqlite"));
    }

    static List<Schedule> readsBeforeSchemaChanges() throws IOException {
        return Schedule.read("reads-before-schema-change.txt");
    }
}
