package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeHttp;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Wording;
import io.millrace.common.Clock;
import io.millrace.mirror.compare.Difference.Check;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Leads a running Kafka over: copies everything while it is used, then takes its place. */
@Command(
        name = "migrate",
        description = {
            "Lead a running Kafka cluster over to this one: topics with their offsets, and the positions of groups.",
            "",
            "  millrace migrate --from kafka:9092    shows a plan, asks, copies, and shows how far it is",
            "  millrace migrate --verify             compares both clusters",
            "  millrace migrate --cut-over           once clients are stopped: makes everything writable here",
            "  millrace migrate --undo               before that: removes the copies again",
            "",
            "The other cluster is only read. Until the cut-over it goes on as if nothing had happened, and so may its clients."
        })
public final class MigrateCommand implements Callable<Integer> {
    private static final String LINK = "migration";

    private final Console console;
    private final Clock clock;

    @Mixin
    private SourceOptions source = new SourceOptions();

    @Option(names = "--cut-over", description = "Wait until nothing is missing, and make all copies writable here.")
    private boolean cutOver;

    @Option(names = "--undo", description = "Delete the copies and forget the other cluster, after asking.")
    private boolean undo;

    @Option(
            names = "--verify",
            description = "Compare both clusters. Exits with 1 if anything differs or could not be compared.")
    private boolean verify;

    @Mixin
    private CutOverOptions cutOverOptions = new CutOverOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Mixin
    private NodeOptions options = new NodeOptions();

    public MigrateCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (Stream.of(cutOver, undo, verify).filter(given -> given).count() > 1) {
            throw CommandFailure.usage("--cut-over, --undo and --verify exclude each other.");
        }
        if (dryRun && (cutOver || undo)) {
            throw CommandFailure.usage(
                    "--dry-run only shows the plan of --from. To check a cut-over in advance, use --verify.");
        }
        Set<Check> skipped = checks.skipped();
        Links links = new Links(options.node());
        boolean begun =
                links.all().stream().anyMatch(link -> link.getString("name").equals(LINK));
        if (cutOver || undo || verify || !source.isGiven()) {
            if (!begun) {
                throw source.isGiven()
                        ? CommandFailure.usage("Copy first: leave out --cut-over, --undo and --verify.")
                        : CommandFailure.usage(
                                "No migration is under way. Begin one with: millrace migrate --from host:port");
            }
        } else {
            begin(links);
            if (dryRun) {
                return ExitCode.OK;
            }
        }
        if (cutOver) {
            return cutOver(links, skipped);
        }
        if (verify) {
            return MirrorVerifyCommand.report(
                    console, Verification.run(links, clock, LINK, List.of(), skipped, Verification.SETTLE));
        }
        return undo ? undo(links) : show(links, skipped);
    }

    private int show(Links links, Set<Check> skipped) throws InterruptedException {
        JsonObject link = new MigrationTable(console, clock, links, LINK).awaitVerified(skipped);
        console.note(
                link.getLong("following") == 0
                        ? "Nothing is copied any more: " + Wording.count(link.getLong("own"), "topic")
                                + " can be written here since the cut-over. 'millrace mirror delete " + LINK
                                + "' forgets the other cluster."
                        : "Everything is here, and what is written to the other cluster follows. When producers and consumers are"
                                + " stopped: millrace migrate --cut-over");
        return ExitCode.OK;
    }

    private void begin(Links links) throws InterruptedException, IOException {
        JsonObject link = source.link(LINK);
        List<String> plan = SourcePlan.of(links.plan(link)).lines(link);
        if (dryRun) {
            plan.forEach(console::note);
        } else {
            Confirmation.require(console, plan, yes);
            links.create(link);
        }
    }

    private int cutOver(Links links, Set<Check> skipped) throws InterruptedException {
        List<String> promoted = new TakeOver(console, clock, links).finish(LINK, List.of("*"), cutOverOptions, skipped);
        if (promoted.isEmpty() && links.one(LINK).getLong("own") == 0) {
            throw CommandFailure.failed("No topic was migrated. 'millrace mirror describe " + LINK + "' shows why.");
        }
        console.note(
                promoted.isEmpty()
                        ? "Everything was writable here already."
                        : Wording.count(promoted.size(), "topic")
                                + " can be written here now. Start producers and"
                                + " consumers with the address of this cluster.");
        console.note("Once nobody needs the other cluster any more: millrace mirror delete " + LINK);
        return ExitCode.OK;
    }

    private int undo(Links links) throws InterruptedException, IOException {
        JsonObject link = links.one(LINK);
        if (link.getLong("own") > 0) {
            throw CommandFailure.failed(
                    "The migration cannot be undone after the cut-over: " + Wording.count(link.getLong("own"), "topic")
                            + " may have records that only this cluster has. 'millrace mirror back' writes them to the other cluster, and"
                            + " 'millrace mirror delete " + LINK + "' removes the link.");
        }
        List<String> copies = Links.objects(link.getJsonArray("topics")).stream()
                .filter(topic -> topic.getString("state").equals("follows"))
                .map(topic -> topic.getString("topic"))
                .toList();
        Confirmation.require(
                console,
                List.of("To be deleted here, and left as they are at the other cluster: "
                        + Wording.count(copies.size(), "copy").replace("copys", "copies") + " "
                        + Wording.names(copies)),
                yes);
        for (String topic : copies) {
            options.node().delete("/admin/topics/" + NodeHttp.escaped(topic));
        }
        links.delete(LINK);
        console.note("The migration is undone.");
        return ExitCode.OK;
    }
}
