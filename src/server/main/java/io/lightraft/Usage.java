package io.lightraft;

import io.lightraft.cli.TrainingRun;
import io.lightraft.cli.backup.BackupsCommand;
import io.lightraft.cli.backup.RestoreCommand;
import io.lightraft.cli.command.StartOptions;
import io.lightraft.cli.offline.RecoverCommand;
import io.lightraft.cli.offline.SkipCommand;
import io.lightraft.cli.remote.BackupCommand;
import io.lightraft.cli.remote.LoadCommand;

/** What {@code --help} prints. */
final class Usage {

    private static final String COMMANDS = """

            Commands; each tells more with --help:
            backup     writes the database of a running cluster to a file
            load       loads a database or SQL text into a running cluster
            backups    lists what the continuous backup has, and checks it
            restore    makes a database, or a node's data, from the continuous backup
            recover    makes one node a cluster of its own, when a majority never comes back
            skip       has a node leave out an entry that no release can read
            train      makes starts faster""";

    private Usage() {}

    /**
     * Returns the help text for a command, or the general help.
     *
     * @param word the first argument: the name of a command, or a start option
     */
    static String of(String word) {
        return switch (word) {
            case BackupCommand.NAME -> BackupCommand.USAGE;
            case LoadCommand.NAME -> LoadCommand.USAGE;
            case BackupsCommand.NAME -> BackupsCommand.USAGE;
            case RestoreCommand.NAME -> RestoreCommand.USAGE;
            case RecoverCommand.NAME -> RecoverCommand.USAGE;
            case SkipCommand.NAME -> SkipCommand.USAGE;
            case TrainingRun.NAME -> TrainingRun.USAGE;
            default -> StartOptions.USAGE + "\n" + COMMANDS;
        };
    }
}
