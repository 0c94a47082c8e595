package io.millrace.cli.resize;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.http.admin.ResizeResource.ResizeStep;
import io.millrace.http.json.ApiJson;
import io.millrace.http.proxy.NamedPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the plan of a resize, and repeats its request until the metadata shows the result. Confined to its command. */
final class ResizeRun {
    private static final Backoff POLL_BACKOFF = new Backoff(100, 2_000);
    /** Long enough for a broker to restart. */
    private static final long STALL_TIMEOUT_MS = 60_000;

    private static final int MAX_SHOWN = 20;
    static final int SERVER_ERROR = 500;

    private final Console console;
    private final Clock clock;
    private final BrokerHttpClient http;
    private final ResizeOptions options;
    private long startedMs;
    private long pollMs = POLL_BACKOFF.initialMs();
    private String lastProgress = "";

    ResizeRun(Console console, Clock clock, BrokerHttpClient http, ResizeOptions options) {
        this.console = console;
        this.clock = clock;
        this.http = http;
        this.options = options;
    }

    /** The work that remains after the reassignments. */
    interface FinalStep {
        void run() throws InterruptedException;
    }

    /** Completes the resize, or only shows its plan in a dry run. */
    void execute(String title, String path, Record body, FinalStep finalStep) throws InterruptedException, IOException {
        ResizeStep plan = http.post(path + "?dry_run=true", body, ResizeStep.class);
        if (options.change.dryRun()) {
            options.json.print(console, plan, result -> describe(title, plan).forEach(console::println));
            return;
        }
        options.change.confirm(console, describe(title, plan));
        startedMs = clock.monotonicMs();
        complete(path, body);
        finalStep.run();
        if (options.json.enabled()) {
            console.printJson(completed(plan));
        }
    }

    /** Reports that the cluster is already in the requested state. */
    void nothingToDo(String message) {
        var empty =
                new ResizeStep(options.change.dryRun(), true, 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of());
        options.json.print(console, empty, result -> console.println(message));
    }

    private static ResizeStep completed(ResizeStep plan) {
        return new ResizeStep(
                false,
                true,
                0,
                0,
                plan.startedPartitions(),
                plan.changingTopics(),
                plan.topics(),
                plan.moves(),
                List.of(),
                plan.notes());
    }

    /** Polls with dry runs, so that only the requests that change something are audited as changes. */
    private void complete(String path, Record body) throws InterruptedException {
        boolean apply = true;
        long movingAtMs = clock.monotonicMs();
        while (true) {
            BrokerHttpClient.Response response = http.send("POST", path + "?dry_run=" + !apply, ApiJson.text(body));
            boolean stalled = isStalledSince(movingAtMs);
            if (response.status() >= SERVER_ERROR && !stalled) {
                pause("The broker returned HTTP status " + response.status() + ". Retrying.");
                continue;
            }
            ResizeStep step = http.read(response, ResizeStep.class);
            boolean finished = step.finished();
            if (finished && apply) {
                return;
            }
            int started = step.startedPartitions();
            int moving = started + step.reassigningPartitions();
            String progress = Stream.concat(
                            Stream.of(DisplayFormat.count(step.remainingPartitions(), "partition") + " left, " + moving
                                    + " being reassigned."),
                            blocked(step))
                    .collect(Collectors.joining(" "));
            if (finished || moving > 0) {
                movingAtMs = clock.monotonicMs();
            } else if (stalled && options.timeout.isEmpty()) {
                throw incomplete("No partition can be moved.", progress);
            }
            apply = !apply && (finished || started > 0);
            if (!apply) {
                pause(progress);
            }
        }
    }

    /** Prints a line that is not part of the JSON output. */
    void report(String line) {
        options.json.messages(console).printlnAndFlush(line);
    }

    boolean isStalledSince(long progressAtMs) {
        return clock.monotonicMs() - progressAtMs > STALL_TIMEOUT_MS;
    }

    /** Prints the progress if it has changed, and waits for the next poll. Fails the command after its timeout. */
    void pause(String progress) throws InterruptedException {
        if (options.timeout
                .filter(limit -> clock.monotonicMs() - startedMs >= limit.toMillis())
                .isPresent()) {
            throw incomplete("Timed out.", progress);
        }
        if (!progress.equals(lastProgress)) {
            report(progress);
            lastProgress = progress;
            pollMs = POLL_BACKOFF.initialMs();
        }
        pollMs = POLL_BACKOFF.nextMs(pollMs);
        Thread.sleep(pollMs);
    }

    private static CommandFailure incomplete(String why, String progress) {
        return CommandFailure.failed(
                why + " " + progress + " Reassignments in progress continue. Run the command again to resume.");
    }

    private static List<String> describe(String title, ResizeStep plan) {
        List<String> lines = new ArrayList<>(List.of(title));
        plan.topics().stream()
                .limit(MAX_SHOWN)
                .forEach(topic -> lines.add(
                        "  %s: replication factor %s to %s".formatted(topic.topic(), topic.from(), topic.to())));
        int moreTopics = plan.changingTopics() - MAX_SHOWN;
        if (moreTopics > 0) {
            lines.add("  and " + DisplayFormat.count(moreTopics, "more topic"));
        }
        lines.add(DisplayFormat.count(plan.remainingPartitions(), "partition") + " to reassign"
                + (plan.moves().isEmpty() ? "." : ", starting with:"));
        plan.moves().stream()
                .limit(MAX_SHOWN)
                .forEach(move -> lines.add(
                        "  " + move.topic() + "-" + move.partition() + " from " + move.from() + " to " + move.to()));
        blocked(plan).forEach(lines::add);
        lines.addAll(plan.notes());
        return lines;
    }

    private static Stream<String> blocked(ResizeStep step) {
        return step.blocked().stream()
                .map(blocked -> "%s cannot be moved now, such as %s. %s"
                        .formatted(
                                DisplayFormat.count(blocked.count(), "partition"),
                                name(blocked.partitions().get(0)),
                                blocked.reason()));
    }

    private static String name(NamedPartition partition) {
        return partition.topic() + "-" + partition.partition();
    }
}
