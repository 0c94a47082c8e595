package io.millrace.feature.backup.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.Verification;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a snapshot of a standalone broker to a local directory, or verifies such a backup. */
@Command(
        name = "backup",
        description = {
            "Back up a running standalone broker to a directory, or verify a backup.",
            "The result is a data directory for 'start', as of one instant. A repeated backup copies only what is new."
        })
public final class BackupCommand implements Callable<Integer> {
    private static final int MAX_ATTEMPTS = 10;
    private static final long RETRY_BACKOFF_MS = 500;

    private final Console console;
    private final Clock clock;

    @Parameters(
            paramLabel = "directory",
            description = "Local directory that is new, empty, or has a backup of this broker.")
    private Path directory = Path.of("");

    @Option(names = "--verify", description = "Compare the files of a backup with its manifest. Needs no broker.")
    private boolean verify;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions node = new NodeOptions();

    record Summary(String directory, long timeMs, int files, long sizeBytes) {
        String describe() {
            return "The backup in " + directory + " has " + Amounts.bytes(sizeBytes) + " in "
                    + Amounts.count(files, "file") + ", as of " + Instant.ofEpochMilli(timeMs) + ".";
        }
    }

    record Completed(@JsonUnwrapped Summary backup, long copiedBytes, List<String> omissions) {}

    record Verified(@JsonUnwrapped Summary backup, List<String> defects) {}

    public BackupCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        Path root = directory.toAbsolutePath().normalize();
        if (directory.toString().isEmpty() || root.getParent() == null) {
            throw CommandFailure.usage(
                    "Specify a directory that is used only for the backup, such as /mnt/backup/millrace.");
        }
        if (!directory.isAbsolute() && directory.getName(0).toString().endsWith(":")) {
            throw CommandFailure.usage(
                    "The target must be a local or mounted directory, not a URL or another host's path. For a backup to object storage, configure tiered storage.");
        }
        try (BackupDirectory backup = verify ? BackupDirectory.openToRead(root) : BackupDirectory.openToWrite(root)) {
            if (verify) {
                verify(backup);
            } else {
                write(backup);
            }
            return ExitCode.OK;
        } catch (BackupException rejected) {
            throw CommandFailure.failed(String.valueOf(rejected.getMessage()), rejected);
        } catch (IOException failed) {
            throw CommandFailure.failed(
                    "Cannot " + (verify ? "read" : "write") + " the backup in " + root + ": "
                            + FileErrorMessages.describe(failed)
                            + (failed instanceof AccessDeniedException
                                    ? ". Only the user who took a backup can use it. Run the command as that user, or change the directory's owner with 'chown -R'."
                                    : ". Check the disk and its free space."),
                    failed);
        }
    }

    private void verify(BackupDirectory backup) throws IOException {
        Verification found = Verification.of(backup, name -> true, clock, console::printErr);
        json.print(console, new Verified(summaryOf(backup, found.manifest()), found.defects()), result -> {
            console.println(result.backup().describe());
            result.defects().forEach(defect -> console.println("  " + defect));
            if (result.defects().isEmpty()) {
                console.println("All files match their checksums.");
            }
        });
        if (!found.defects().isEmpty()) {
            throw CommandFailure.failed(
                    "The backup is corrupt in " + Amounts.count(found.defects().size(), "file")
                            + ". To repair it, delete the listed files and run 'millrace backup' again.");
        }
    }

    private void write(BackupDirectory backup) throws IOException, InterruptedException {
        try (BackupUpdate update = new BackupUpdate(backup)) {
            for (int attempt = 1; ; attempt++) {
                try {
                    attempt(backup, update);
                    return;
                } catch (RemoteSnapshot.RetriableException lost) {
                    if (attempt == MAX_ATTEMPTS) {
                        throw CommandFailure.failed(
                                "The backup failed " + attempt + " times. " + lost.getMessage(), lost);
                    }
                    console.printErr(lost.getMessage() + " Continuing as of a later instant.");
                    Thread.sleep(RETRY_BACKOFF_MS);
                }
            }
        }
    }

    private void attempt(BackupDirectory backup, BackupUpdate update) throws IOException, InterruptedException {
        RemoteSnapshot snapshot = new RemoteSnapshot(node.httpClient());
        Manifest manifest;
        try {
            manifest = update.copy(snapshot, clock, console::printErr);
            backup.commit(manifest);
        } catch (IOException | RuntimeException failed) {
            try {
                snapshot.end(false);
            } catch (CommandFailure unreachable) {
                failed.addSuppressed(unreachable);
            }
            throw failed;
        }
        try {
            snapshot.end(true);
        } catch (CommandFailure unreachable) {
            console.printErr(
                    "The backup is complete, but the broker may not have recorded its time. " + unreachable.message());
        }
        update.warnings(snapshot.listing()).forEach(warning -> console.printErr("Warning: " + warning));
        json.print(
                console,
                new Completed(
                        summaryOf(backup, manifest),
                        update.copiedBytes(),
                        snapshot.listing().omissions()),
                result -> {
                    console.println(
                            result.backup().describe() + " Copied " + Amounts.bytes(result.copiedBytes()) + ".");
                    result.omissions().forEach(omission -> console.println("It does not contain " + omission + "."));
                });
    }

    private static Summary summaryOf(BackupDirectory backup, Manifest manifest) {
        return new Summary(
                backup.root().toString(), manifest.timeMs(), manifest.files().size(), manifest.sizeBytes());
    }
}
