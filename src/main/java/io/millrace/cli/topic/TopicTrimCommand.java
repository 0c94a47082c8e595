package io.millrace.cli.topic;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.StartPosition;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.RecordAmount;
import io.millrace.http.admin.TopicPurge.PlannedRecords;
import io.millrace.http.admin.TopicPurge.PurgePlan;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.group.TopicGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes the oldest records of a topic, after showing the broker's plan and asking for confirmation. */
@Command(
        name = "trim",
        description = {
            "Permanently delete the oldest records of a topic, or all. Prompts for confirmation.",
            "  millrace topic trim orders --before 7d"
        })
final class TopicTrimCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "topic", description = "Name of the topic.")
    private String topic = "";

    @Option(
            names = "--before",
            paramLabel = "position",
            required = true,
            description = "The first record to keep in each partition: an offset, " + InstantText.FORMS
                    + ". With end, all records are deleted.")
    private StartPosition before = new StartPosition.Beginning();

    @Option(names = "--partition", paramLabel = "n", description = "Trim only this partition.")
    private Optional<Integer> partition = Optional.empty();

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    TopicTrimCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        String path = "/admin/topics/" + BrokerHttpClient.urlEncode(topic) + "/empty";
        String selected = partition.map(index -> "&partition=" + index).orElse("");
        PurgePlan plan = node.httpClient().post(path + "?dry_run=true" + selected + bound(), Map.of(), PurgePlan.class);
        requireComplete(plan, "Nothing was deleted.");
        if (change.dryRun() && json.enabled()) {
            console.printJson(plan);
            return ExitCode.OK;
        }
        change.confirm(console, describe(plan));
        PurgePlan done = node.httpClient()
                .post(
                        BrokerHttpClient.planned(path + "?dry_run=false" + selected, plan.planId()),
                        new PlannedRecords(plan.endOffsets()),
                        PurgePlan.class);
        json.print(
                console,
                done,
                result -> console.printlnAndFlush("Deleted "
                        + RecordAmount.describe(done.records(), done.recordsEstimated()) + " from " + topic + "."));
        requireComplete(done, "Run the command again to see which records remain.");
        return ExitCode.OK;
    }

    private String bound() {
        return switch (before) {
            case StartPosition.End _ -> "";
            case StartPosition.Since since -> "&before_ms=" + Math.max(0, since.timestampMs());
            case StartPosition.At at -> "&before_offset=" + at.offset();
            case StartPosition.Beginning _, StartPosition.Last _ -> "&before_offset=0";
        };
    }

    private void requireComplete(PurgePlan result, String outcome) {
        List<String> problems = new ArrayList<>();
        result.partitions().stream()
                .filter(one -> one.message() != null)
                .findFirst()
                .ifPresent(one -> problems.add("Partition " + one.partition() + " of " + topic + ": " + one.message()));
        if (result.missingPartitions() > 0) {
            problems.add(DisplayFormat.count(result.missingPartitions(), "partition") + " of " + topic
                    + " could not be reached, or a leader runs an older version. See 'millrace cluster status'.");
        }
        if (!problems.isEmpty()) {
            throw CommandFailure.failed(String.join(" ", problems) + " " + outcome);
        }
    }

    private List<String> describe(PurgePlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add("This permanently deletes " + RecordAmount.describe(plan.records(), plan.recordsEstimated()) + " of "
                + topic + ". The topic and its configs are kept, and offsets are not reset.");
        plan.partitions().stream()
                .filter(one -> one.records() > 0)
                .forEach(one -> lines.add("  partition " + one.partition() + ": "
                        + RecordAmount.describe(one.records(), one.recordsEstimated()) + " before offset "
                        + one.endOffset()));
        Objects.requireNonNullElse(plan.dependents(), List.<TopicDependent>of())
                .forEach(dependent -> lines.add(dependent.description()));
        if (plan.use() != null && !plan.use().groups().isEmpty()) {
            lines.add("These groups read the topic, and skip any deleted record that they have not yet read: "
                    + DisplayFormat.names(plan.use().groups().stream()
                            .map(TopicGroup::groupId)
                            .toList()));
        }
        return lines;
    }
}
