package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Wording;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes copies this cluster's own with what they have. */
@Command(
        name = "failover",
        description = {
            "Make copies of topics writable here at once, with what they have: for when the other cluster is gone.",
            "Says first what would be lost, and asks."
        })
final class MirrorFailoverCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private CopiesOptions copies = new CopiesOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorFailoverCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        List<String> topics = copies.topics();
        Links links = new Links(options.node());
        String link = links.name(copies.link());
        Confirmation.require(console, plan(links.one(link), topics), yes);
        List<String> promoted = links
                .expect(links.promote(
                        link,
                        new JsonObject().put("topics", new JsonArray(topics)).put("now", true)))
                .getJsonArray("promoted")
                .stream()
                .map(String::valueOf)
                .toList();
        console.note("Writable here now: " + Wording.names(promoted) + ".");
        console.note("A failover is not verified. Once the source is back, 'millrace mirror verify " + link
                + "' shows the records that only it has.");
        return ExitCode.OK;
    }

    private static List<String> plan(JsonObject link, List<String> names) {
        List<String> plan = new ArrayList<>();
        NamePatterns wanted = new NamePatterns(names);
        for (JsonObject topic : Links.objects(link.getJsonArray("topics"))) {
            if (topic.getString("state").equals("follows") && wanted.take(topic.getString("topic"))) {
                plan.add("  " + topic.getString("topic") + " loses " + MirrorDescribeCommand.loss(link, topic));
            }
        }
        if (plan.isEmpty()) {
            throw CommandFailure.failed(
                    "None of these topics is copied from elsewhere. 'millrace mirror describe' shows all.");
        }
        plan.add(
                0,
                "To become writable here, without what is still at " + link.getString("source") + " alone, "
                        + Wording.count(plan.size(), "topic") + ":");
        plan.addAll(MirrorDescribeCommand.troubles(link, "offsets"));
        plan.addAll(MirrorDescribeCommand.troubles(link, "sync"));
        if (link.getBoolean("paused", false)) {
            plan.add("The link is paused: committed offsets are as old as the pause.");
        }
        plan.add(
                "Groups go on where they were up to five seconds before the end, and get the records since then again."
                        + " Applications of Kafka Streams would count those twice: begin them anew ('millrace group reset-offsets').");
        return plan;
    }
}
