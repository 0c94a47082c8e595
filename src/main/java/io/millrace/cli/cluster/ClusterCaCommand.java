package io.millrace.cli.cluster;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.common.text.TextFile;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.security.keys.PrivateFiles;
import io.millrace.security.keys.UnusableKeysException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the CA file with which brokers authenticate each other, or advances its key rotation by one step. */
@Command(
        name = "ca",
        description = {
            "Create or renew the CA file for inter-broker mTLS.",
            "Copy the file to every broker, make it readable only by the broker's user, and start each"
                    + " broker with --set cluster.ca=FILE. On a running cluster, do two rolling restarts: the first"
                    + " with --set cluster.ca.mode=optional, and the second without it."
        })
final class ClusterCaCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(
            paramLabel = "file",
            defaultValue = "cluster-ca.pem",
            description = "Path of the CA file. Default: ${DEFAULT-VALUE}.")
    private Path file = Path.of("cluster-ca.pem");

    @Option(
            names = "--renew",
            description = "Run the next of the three key rotation steps on an existing file. After each step, copy the"
                    + " file to all brokers. They reload it within 10 seconds.")
    private boolean renew;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ClusterCaCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws IOException {
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        if (renew) {
            ClusterCaFile.RotationStep step = read().rotate(now);
            change.stopIfDryRun("Update " + file + ", " + step.description() + ".");
            PrivateFiles.write(file, step.file().secretPem());
            console.printlnAndFlush("Updated " + file + ", " + step.description() + ".");
            console.printErr("Copy the file to every broker. Before the next step, wait until every broker logs that it"
                    + " has loaded the new keys.");
        } else if (Files.exists(file)) {
            throw CommandFailure.failed(
                    file + " already exists. Specify another file, or rotate its key with --renew.");
        } else {
            change.stopIfDryRun("Write a new CA to " + file + ".");
            PrivateFiles.write(file, ClusterCaFile.create(now).secretPem());
            console.printlnAndFlush("Wrote " + file + ".");
            console.printErr(
                    "Keep this file secret: anyone who has it can join the cluster as a broker. Copy it to every"
                            + " broker, and start each with --set cluster.ca=" + file);
        }
        return ExitCode.OK;
    }

    private ClusterCaFile read() throws IOException {
        try {
            return new ClusterCaFile(CertificateAuthority.read(file.toString(), TextFile.read(file)));
        } catch (UnusableKeysException unusable) {
            throw CommandFailure.failed(String.valueOf(unusable.getMessage()), unusable);
        }
    }
}
