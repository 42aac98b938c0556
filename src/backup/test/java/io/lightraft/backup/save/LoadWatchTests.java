package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.raft.api.Entry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LoadWatchTests {

    private static final UUID LOAD = new UUID(1, 2);
    private static final UUID OTHER = new UUID(3, 4);

    private final LoadWatch watch = new LoadWatch();

    private boolean sees(Command command) {
        EntryHeader header = new EntryHeader(1, 1, 1, new UUID(0, 0), 1);
        return watch.isIn(List.of(Entry.normal(1, 1, header.prepend(CommandCodec.encode(command)))));
    }

    @Test
    void aLoadIsDoneWithTheEntryThatPutsItsPartsTogether() {
        byte[] load = CommandCodec.encode(new Command.Load(true, 5, new byte[32], InputStream::nullInputStream));
        byte[] write = CommandCodec.encode(new Command.Write(List.of(Statement.of("SELECT 1")), Mode.EACH));

        assertThat(sees(new Command.Load(true, 5, new byte[32], InputStream::nullInputStream)))
                .as("a small one, in one entry")
                .isTrue();
        assertThat(sees(new Command.Part(LOAD, 0, load))).isFalse();
        assertThat(sees(new Command.Part(OTHER, 0, write))).isFalse();
        assertThat(sees(new Command.Write(List.of(), Mode.EACH))).isFalse();
        assertThat(sees(new Command.Part(LOAD, 1, new byte[7]))).isFalse();
        assertThat(sees(new Command.Assembled(OTHER, 1))).isFalse();
        assertThat(sees(new Command.Assembled(LOAD, 2))).isTrue();
        assertThat(sees(new Command.Assembled(LOAD, 2)))
                .as("when it is sent again")
                .isTrue();
    }

    @Test
    void oneWhoseBeginningAnotherLeaderHasSavedCounts() {
        assertThat(sees(new Command.Assembled(LOAD, 2))).isTrue();
        assertThat(sees(new Command.Assembled(LOAD, Integer.MAX_VALUE)))
                .as("its sender gave up")
                .isFalse();
    }
}
