package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.kafka.api.Features;
import io.millrace.metadata.ChangeKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Raises the feature level to the highest that the brokers support, which ends the way back to the previous release. */
@Command(
        name = "finalize",
        description = "Enable the new formats after an upgrade. The previous version can then no longer open the data.")
final class ClusterFinalizeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ClusterFinalizeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        try (Topics topics = Topics.connect(client)) {
            Admin admin = topics.admin();
            List<Node> nodes = List.copyOf(admin.describeCluster().nodes().get());
            List<String> failures = new ArrayList<>();
            DescribedFeatureLevel level =
                    DescribedFeatureLevel.read(admin, client.outages().responding(nodes), failures);
            if (!failures.isEmpty()) {
                throw CommandFailure.failed(String.join(" ", failures));
            }
            int target = level.highestSupported();
            if (target <= ChangeKind.LAST_AUTOMATIC && level.current() < ChangeKind.HIGHEST) {
                throw CommandFailure.failed(
                        "No broker that responded runs a version after " + ChangeKind.ROLLBACK_VERSION
                                + ", so there is no upgrade to finalize. Upgrade the brokers first.");
            }
            if (level.current() == target) {
                console.printlnAndFlush("There is nothing to finalize: the feature level is already " + target + ".");
                return ExitCode.OK;
            }
            if (target > ChangeKind.HIGHEST) {
                throw CommandFailure.failed("The brokers are newer than this command, which cannot show what they would"
                        + " enable. Run it with the version of the brokers.");
            }
            if (!level.olderBrokers()
                    .isEmpty()) { // The request could go to one of them, which would not understand it.
                throw CommandFailure.failed(
                        "The upgrade cannot be finalized yet. First upgrade the brokers that run an older version: "
                                + level.olderBrokers().stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(", ")) + ".");
            }
            update(admin, target, true);
            change.confirm(console, plan(level.current(), target));
            update(admin, target, false);
            console.printlnAndFlush("Finalized the upgrade. The feature level is " + target + ".");
            return ExitCode.OK;
        }
    }

    private static List<String> plan(int current, int target) {
        List<String> plan = new ArrayList<>();
        plan.add("Raise the feature level from " + current + " to " + target + ". This enables:");
        Arrays.stream(ChangeKind.values())
                .filter(kind -> kind.requiresFinalization() && kind.number() > current && kind.number() <= target)
                .forEach(kind -> plan.add("  " + kind.subject()));
        plan.add("There is no way back. Version " + ChangeKind.ROLLBACK_VERSION
                + " will refuse to start on the data directories, and to restore from later backups.");
        return plan;
    }

    private static void update(Admin admin, int level, boolean validateOnly)
            throws InterruptedException, ExecutionException {
        admin.updateFeatures(
                        Map.of(
                                Features.METADATA_LEVEL,
                                new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions().validateOnly(validateOnly))
                .all()
                .get();
    }
}
