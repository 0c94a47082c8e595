package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.http.LinkPlan;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.LinkStatus.Topic;
import io.millrace.feature.mirror.http.NewLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Migrates a live Kafka cluster: mirrors everything while it is in use, then cuts over. */
@Command(
        name = "migrate",
        description = {
            "Migrate a live Kafka cluster to this cluster, preserving record offsets and committed"
                    + " consumer offsets.",
            "",
            "  millrace migrate --from kafka:9092    show the plan, start mirroring and report progress",
            "  millrace migrate --verify             compare both clusters",
            "  millrace migrate --cut-over           make the topics writable, after you stop the clients",
            "  millrace migrate --undo               delete the mirror topics, before the cut-over",
            "",
            "Millrace only reads from the source cluster, so its clients are not affected until the cut-over."
        })
public final class MigrateCommand implements Callable<Integer> {
    private static final String LINK = "migration";

    private final Console console;
    private final Clock clock;

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Option(
            names = "--cut-over",
            description = "Wait until the verification passes, then make all mirror topics writable.")
    private boolean cutOver;

    @Option(names = "--undo", description = "Delete the mirror topics and the link. Prompts for confirmation.")
    private boolean undo;

    @Option(
            names = "--verify",
            description = "Compare both clusters. Exits with code 1 if anything differs or could not be compared.")
    private boolean verify;

    @Mixin
    private CutOverOptions cutOverOptions = new CutOverOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    public MigrateCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (Stream.of(cutOver, undo, verify).filter(given -> given).count() > 1) {
            throw CommandFailure.usage("--cut-over, --undo and --verify are mutually exclusive.");
        }

        Set<Check> skipped = checks.skipped();
        LinkClient linkClient = new LinkClient(options.httpClient());
        boolean begun = linkClient.all().stream()
                .anyMatch(link -> link.settings().name().equals(LINK));
        if (cutOver || undo || verify || !source.isGiven()) {
            if (!begun) {
                throw source.isGiven()
                        ? CommandFailure.usage(
                                "The migration has not started. Run the command without --cut-over, --undo and --verify first.")
                        : CommandFailure.usage(
                                "No migration is in progress. Start one with: millrace migrate --from host:port");
            }
        } else {
            begin(linkClient);
            if (change.dryRun()) {
                return ExitCode.OK;
            }
        }
        if (cutOver) {
            return cutOver(linkClient, skipped);
        }
        if (verify) {
            return MirrorVerifyCommand.report(
                    console, json, Verification.run(linkClient, clock, LINK, List.of(), skipped, Verification.SETTLE));
        }
        return undo ? undo(linkClient) : show(linkClient, skipped);
    }

    private int show(LinkClient linkClient, Set<Check> skipped) throws InterruptedException {
        LinkStatus link = new MigrationTable(console, clock, linkClient, LINK).awaitVerified(skipped);
        console.printErr(
                link.mirroringTopics() == 0
                        ? "The cut-over is complete: " + DisplayFormat.count(link.promotedTopics(), "topic")
                                + " promoted. Run 'millrace mirror delete " + LINK + "' to remove the link."
                        : "The mirror topics have caught up, and new records are mirrored continuously. Stop the"
                                + " producers and consumers, then run: millrace migrate --cut-over");
        if (json.enabled()) {
            console.printJson(link);
        }
        return ExitCode.OK;
    }

    private void begin(LinkClient linkClient) throws InterruptedException, IOException {
        NewLink link = source.link(LINK, false);
        LinkPlan found = linkClient.plan(link);
        List<String> plan = SourcePlan.of(found).lines(link);
        if (change.dryRun()) {
            json.print(console, found, result -> plan.forEach(console::printErr));
        } else {
            change.confirm(console, plan);
            linkClient.create(link);
        }
    }

    private int cutOver(LinkClient linkClient, Set<Check> skipped) throws InterruptedException {
        if (change.dryRun()) {
            change.stopIfDryRun(linkClient.planPromotion(LINK, List.of("*")));
        }
        List<String> promoted =
                new CutOverRunner(console, clock, linkClient).finish(LINK, List.of("*"), cutOverOptions, skipped);
        if (promoted.isEmpty() && linkClient.describe(LINK).promotedTopics() == 0) {
            throw CommandFailure.failed(
                    "No topics were migrated. Run 'millrace mirror describe " + LINK + "' to see the errors.");
        }
        console.printErr(
                promoted.isEmpty()
                        ? "All topics are already writable."
                        : "The cut-over is complete: " + DisplayFormat.count(promoted.size(), "topic")
                                + " now writable. Start producers and consumers with the bootstrap address of this cluster.");
        console.printErr("When you no longer need the source cluster, run: millrace mirror delete " + LINK);
        if (json.enabled()) {
            console.printJson(Map.of("promoted", promoted));
        }
        return ExitCode.OK;
    }

    private int undo(LinkClient linkClient) throws InterruptedException, ExecutionException, IOException {
        LinkStatus link = linkClient.describe(LINK);
        if (link.promotedTopics() > 0) {
            throw CommandFailure.failed("The migration cannot be undone after the cut-over: "
                    + DisplayFormat.count(link.promotedTopics(), "topic")
                    + " may have records that exist only on this cluster. Use 'millrace mirror back' to replicate"
                    + " them to the source, and 'millrace mirror delete " + LINK + "' to remove the link.");
        }
        List<String> copies = link.topics().stream()
                .filter(Topic::isMirroring)
                .map(Topic::topic)
                .toList();
        List<String> deletions = new ArrayList<>();
        for (String topic : copies) {
            String path = "/admin/topics/" + BrokerHttpClient.urlEncode(topic);
            deletions.add(path + "?id="
                    + BrokerHttpClient.urlEncode(options.httpClient().get(path).getString("id")));
        }
        change.confirm(
                console,
                List.of(DisplayFormat.count(copies.size(), "mirror topic")
                        + " will be deleted from this cluster and kept at the source: " + DisplayFormat.names(copies)),
                "the mirror topics",
                () -> linkClient.identities(LINK, List.of("*")));
        for (String deletion : deletions) {
            options.httpClient().delete(deletion);
        }
        linkClient.delete(LINK, false);
        console.printErr("Deleted the mirror topics and the link. Any ACLs, quotas and group configs that were"
                + " mirrored remain on this cluster.");
        if (json.enabled()) {
            console.printJson(Map.of("deleted", copies));
        }
        return ExitCode.OK;
    }
}
