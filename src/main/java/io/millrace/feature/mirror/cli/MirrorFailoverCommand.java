package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Difference.Severity;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.LinkStatus.Topic;
import io.millrace.feature.mirror.http.PromotedTopics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Promotes mirror topics immediately, in their current state. */
@Command(
        name = "failover",
        description = {
            "Make mirror topics writable with the records they have now. Use this when the source cluster is lost.",
            "Shows the expected data loss and prompts for confirmation. After the failover, reports the records"
                    + " that were not mirrored, if the source is reachable.",
            "Exits with code 0 if the topics are writable, even if data was lost. 'mirror verify' exits"
                    + " with code 1 in that case."
        })
final class MirrorFailoverCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Mixin
    private MirrorTopicOptions copies = new MirrorTopicOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorFailoverCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        List<String> topics = copies.topics();
        Set<Check> skipped = checks.skipped();
        LinkClient linkClient = new LinkClient(options.httpClient());
        String link = linkClient.name(copies.link());
        change.confirm(
                console,
                plan(linkClient.describe(link), topics),
                "the topics of link " + link,
                () -> linkClient.identities(link, topics));
        PromotedTopics done = linkClient.expect(
                linkClient.promote(link, new PromotedTopics.Request(topics, true, Verification.labels(skipped), null)));
        List<String> promoted = done.promoted();
        if (promoted.isEmpty()) {
            throw CommandFailure.failed(
                    "No topic was changed, because the topics were promoted or deleted in the meantime.");
        }
        console.printErr("Now writable: " + DisplayFormat.names(promoted) + ".");
        Verification before = Verification.parse(done.verification(), skipped);
        print("Before the failover:", before);
        if (Boolean.TRUE.equals(done.sourceReachable())) {
            reportUnmirrored(linkClient, link, promoted, before);
        } else {
            reportUnknown(link, "the source is unreachable");
        }
        return ExitCode.OK;
    }

    /** The failover has taken effect, so no error here fails the command. */
    private void reportUnmirrored(LinkClient linkClient, String link, List<String> promoted, Verification before)
            throws InterruptedException {
        Verification after;
        try {
            after = Verification.checkUnmirrored(linkClient, clock, link, promoted);
        } catch (CommandFailure failed) {
            console.printErr(String.valueOf(failed.getMessage()));
            reportUnknown(link, "the verification request failed");
            return;
        }
        print("After the failover:", after);
        if (before.has(Severity.UNKNOWN) || after.has(Severity.UNKNOWN)) {
            reportUnknown(link, "not everything could be compared");
        } else if (before.blocks() || after.blocks()) {
            console.printErr(
                    "The clusters differ as listed above, and these topics are no longer mirrored. Copy any data that you need from the source.");
        } else if (!after.differences().isEmpty()) {
            reportUnknown(link, "the source can still commit open transactions");
        } else {
            console.printErr(before.summary()
                    + " No records were left behind so far. Stop any producers that still write to the source.");
        }
    }

    private void print(String heading, Verification result) {
        if (!result.differences().isEmpty()) {
            console.printErr(heading);
            result.lines().forEach(console::printErr);
        }
    }

    private void reportUnknown(String link, String reason) {
        console.printErr("The data loss is unknown, because " + reason
                + ". When the source is available, run 'millrace mirror verify " + link
                + "' to list the records that were left behind.");
    }

    private static List<String> plan(LinkStatus link, List<String> names) {
        List<String> plan = new ArrayList<>();
        NamePatterns wanted = new NamePatterns(names);
        for (Topic topic : link.topics()) {
            if (topic.isMirroring() && wanted.matches(topic.topic())) {
                plan.add("  " + topic.topic() + " would lose " + MirrorDescribeCommand.describeLoss(link, topic));
            }
        }
        if (plan.isEmpty()) {
            throw CommandFailure.failed(
                    "None of these topics is a mirror topic of the link. Run 'millrace mirror describe' to list"
                            + " its topics.");
        }
        plan.add(
                0,
                DisplayFormat.count(plan.size(), "topic")
                        + " will become writable, without any records that exist only at "
                        + link.settings().source()
                        + ":");
        plan.addAll(MirrorDescribeCommand.errors(link, "offsets"));
        plan.addAll(MirrorDescribeCommand.errors(link, "sync"));
        if (link.settings().paused()) {
            plan.add("The link is paused, so offsets that were committed since the pause are not mirrored.");
        }
        plan.add("Groups will resume from offsets that were committed up to five seconds before mirroring"
                + " stopped, and reprocess the records after them. Kafka Streams applications would count those"
                + " records twice, so reset them with 'millrace group reset-offsets'.");
        return plan;
    }
}
