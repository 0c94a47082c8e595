package io.millrace.feature.backup.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.feature.backup.restore.Placement;
import io.millrace.feature.backup.source.BackupCoordinator;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.BackupOrigin;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OlderStates;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a snapshot of a broker or a cluster to a local directory, or verifies such a backup. */
@Command(
        name = "backup",
        description = {
            "Back up a running broker or cluster to a directory, or verify a backup.",
            "The backup is as of one instant, and 'restore --from' restores it. A repeated backup copies only what is new."
        })
public final class BackupCommand implements Callable<Integer> {
    private static final int DEFAULT_STATES = 7;
    private static final int MAX_ATTEMPTS = 10;
    private static final long RETRY_BACKOFF_MS = 500;

    private final Console console;
    private final Clock clock;

    /** The corrupt segments of all attempts, by log and broker. */
    private final Map<String, Corruption.Finding> corrupt = new TreeMap<>();

    @Parameters(
            paramLabel = "directory",
            description = "Local directory that is new, empty, or has a backup of this broker or cluster.")
    private Path directory = Path.of("");

    @Option(names = "--verify", description = "Compare the files of a backup with its manifest. Needs no broker.")
    private boolean verify;

    @Option(
            names = "--keep",
            paramLabel = "count",
            description = "Keep this many states, including the new one. They share unchanged files." + " Default: "
                    + DEFAULT_STATES + ", or as many as the directory has, if that is more.")
    private Optional<Integer> keep = Optional.empty();

    @Option(
            names = "--allow-readable",
            description = "Begin a backup although its file system lets other users read it, including its secrets.")
    private boolean allowReadable;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions node = new NodeOptions();

    record Summary(String directory, long timeMs, int files, long sizeBytes, List<Long> olderStatesMs) {
        String describe() {
            return "The backup in " + directory + " has " + Amounts.bytes(sizeBytes) + " in "
                    + Amounts.count(files, "file") + ", as of " + Instant.ofEpochMilli(timeMs) + "."
                    + (olderStatesMs.isEmpty()
                            ? ""
                            : " It keeps " + Amounts.count(olderStatesMs.size(), "older state") + ", back to "
                                    + Instant.ofEpochMilli(Collections.min(olderStatesMs)) + ".");
        }
    }

    record Completed(@JsonUnwrapped Summary backup, long copiedBytes, List<String> omissions) {}

    record Verified(@JsonUnwrapped Summary backup, List<String> defects, List<String> omissions) {}

    @Mixin
    private ChangeOptions change = new ChangeOptions();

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
        if (keep.isPresent() && (verify || keep.get() < 1)) {
            throw CommandFailure.usage("--keep must be at least 1, and cannot be used with --verify.");
        }
        try {
            if (change.dryRun() && !verify) {
                change.stopIfDryRun(plan(root));
            }
            try (BackupDirectory backup =
                    verify ? BackupDirectory.openToRead(root) : BackupDirectory.openToWrite(root)) {
                if (verify) {
                    verify(backup);
                } else {
                    writeOrAbandon(backup);
                }
            }
            return ExitCode.OK;
        } catch (BackupException | FreeSpace.ExceededException rejected) {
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

    /** The broker releases the snapshot at once, and does not count it as a backup. */
    private String plan(Path root) throws IOException, InterruptedException {
        RemoteSnapshot snapshot;
        try {
            snapshot = new RemoteSnapshot(node.httpClient(), Set.of());
        } catch (RemoteSnapshot.RetriableException busy) {
            throw CommandFailure.failed(busy.getMessage() + " Run the command again.", busy);
        }
        snapshot.end(false);
        var files = snapshot.listing().files();
        return (BackupDirectory.isBackup(root) ? "Update the backup in " : "Create a backup in ") + root
                + ". It will have "
                + Amounts.bytes(
                        files.stream().mapToLong(file -> file.sizeBytes()).sum()) + " in "
                + Amounts.count(files.size(), "file") + "."
                + " All but the latest " + Amounts.count(statesToKeep(root), "state") + " will be deleted.";
    }

    /** A backup repeats every deletion, so by default it neither replaces the only state nor reduces the number of states. */
    private int statesToKeep(Path root) throws IOException {
        return keep.isPresent()
                ? keep.get()
                : Math.max(DEFAULT_STATES, OlderStates.in(root).size() + 1);
    }

    private void verify(BackupDirectory backup) throws IOException {
        Summary summary = summaryOf(backup);
        List<String> defects = new BackupCheck(clock, console::printErr).defects(backup);
        json.print(console, new Verified(summary, defects, backup.damage()), result -> {
            console.println(result.backup().describe());
            result.omissions().forEach(console::println);
            result.defects().forEach(defect -> console.println("  " + defect));
            if (result.defects().isEmpty()) {
                console.println("All files match their checksums.");
            }
        });
        if (!defects.isEmpty()) {
            throw CommandFailure.failed("The backup is corrupt in " + Amounts.count(defects.size(), "file")
                    + ". To repair the latest state, delete its listed files and run 'millrace backup' again."
                    + " An older state stays corrupt until later backups replace it, or a lower --keep removes it.");
        }
    }

    private void writeOrAbandon(BackupDirectory backup) throws IOException, InterruptedException {
        try {
            checkPrivacy(backup);
            write(backup);
        } catch (IOException | RuntimeException failed) {
            try {
                backup.abandon();
            } catch (IOException left) {
                failed.addSuppressed(left);
            }
            throw failed;
        }
    }

    /** Where a backup exists, its secrets are exposed already, and stopping the updates would add a second risk. */
    private void checkPrivacy(BackupDirectory backup) throws IOException {
        if (allowReadable || !backup.isReadableByOthers()) {
            return;
        }
        String problem =
                "Other users can read " + backup.root() + ", and a backup has the broker's records and secrets."
                        + " Restrict its permissions; on exFAT or SMB, mount it with umask=077 or with dir_mode=0700,file_mode=0600."
                        + " To accept this, use --allow-readable.";
        if (backup.manifest().isEmpty()) {
            throw new BackupException(problem);
        }
        console.printErr("Warning: " + problem);
    }

    private void write(BackupDirectory backup) throws IOException, InterruptedException {
        int states = statesToKeep(backup.root());
        try (BackupUpdate update = new BackupUpdate(backup, states > 1)) {
            for (int attempt = 1; ; attempt++) {
                try {
                    attempt(backup, update, states);
                    return;
                } catch (RemoteSnapshot.RetriableException lost) {
                    if (attempt == MAX_ATTEMPTS) {
                        throw CommandFailure.failed(
                                "The backup failed " + attempt + " times. " + lost.getMessage(), lost);
                    }
                    console.printErr(lost.getMessage() + " Continuing as of a later instant.");
                    Thread.sleep(RETRY_BACKOFF_MS * attempt);
                }
            }
        }
    }

    private void attempt(BackupDirectory backup, BackupUpdate update, int states)
            throws IOException, InterruptedException {
        RemoteSnapshot snapshot = new RemoteSnapshot(node.httpClient(), corrupt.keySet());
        BackupUpdate.Result copied;
        try {
            copied = update.copy(snapshot, clock, console::printErr);
            tryOtherReplicas(snapshot.listing(), copied.corruption());
            BackupOrigin.record(backup.root());
            backup.commit(copied.manifest());
        } catch (IOException | RuntimeException failed) {
            try {
                snapshot.end(false);
            } catch (CommandFailure unreachable) {
                failed.addSuppressed(unreachable);
            }
            throw failed;
        }
        List<Corruption.Finding> findings = copied.corruption().findings();
        try {
            snapshot.end(copied.corruption().omissions().isEmpty());
        } catch (CommandFailure unreachable) {
            console.printErr(
                    "The backup is complete, but the broker may not have recorded its time. " + unreachable.message());
        }
        List<String> warnings = new ArrayList<>(update.warnings(snapshot.listing()));
        warnings.addAll(new OlderStates(backup).keepOnly(states - 1));
        corrupt.values().stream()
                .filter(earlier ->
                        findings.stream().noneMatch(found -> found.log().equals(earlier.log())))
                .forEach(earlier ->
                        warnings.add(earlier.describe() + " The backup has that partition from another replica."));
        warnings.forEach(warning -> console.printErr("Warning: " + warning));
        json.print(
                console,
                new Completed(
                        summaryOf(backup),
                        update.copiedBytes(),
                        snapshot.listing().omissions()),
                result -> {
                    console.println(
                            result.backup().describe() + " Copied " + Amounts.bytes(result.copiedBytes()) + ".");
                    result.omissions().forEach(omission -> console.println("It does not contain " + omission + "."));
                });
        if (!findings.isEmpty()) {
            List<String> lines = new ArrayList<>(copied.corruption().omissions());
            findings.forEach(found -> lines.add(found.describe() + " " + found.remedy()));
            throw CommandFailure.failed(String.join(" ", lines) + " Everything else is backed up.");
        }
    }

    /** Asks for another snapshot for as long as that may avoid a corrupt replica. */
    private void tryOtherReplicas(SnapshotListing listing, Corruption corruption) {
        List<String> added = new ArrayList<>();
        for (Corruption.Finding found : corruption.findings()) {
            if (corrupt.putIfAbsent(BackupCoordinator.replicaName(found.log(), found.broker()), found) == null) {
                added.add(found.describe());
            }
        }
        if (!added.isEmpty()
                && listing.files().stream().anyMatch(file -> file.name().equals(Placement.CLUSTER_METADATA_FILE))) {
            throw new RemoteSnapshot.RetriableException(String.join(" ", added));
        }
    }

    private static Summary summaryOf(BackupDirectory backup) throws IOException {
        Manifest manifest = backup.requireManifest();
        return new Summary(
                backup.root().toString(),
                manifest.timeMs(),
                manifest.files().size(),
                manifest.sizeBytes(),
                new OlderStates(backup)
                        .list().stream().map(OlderStates.State::timeMs).toList());
    }
}
