package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.PromotedTopics;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Waits for mirror topics to catch up and promotes them. Confined to its command. */
final class CutOverRunner {
    private static final int NOT_NOW = 409;
    private static final long POLL_INTERVAL_MS = 500;

    private final Console console;
    private final Clock clock;
    private final LinkClient linkClient;

    CutOverRunner(Console console, Clock clock, LinkClient linkClient) {
        this.console = console;
        this.clock = clock;
        this.linkClient = linkClient;
    }

    /** @param groups null if the source no longer responds */
    private void printGroupCount(@Nullable Integer groups) {
        if (groups != null) {
            console.printErr(
                    groups == 0
                            ? "Warning: no groups are visible at the source, so consumers will start according to"
                                    + " auto.offset.reset. " + SourcePlan.UNSEEN_GROUPS
                            : "Checked the committed offsets of " + DisplayFormat.count(groups, "group")
                                    + " in the promoted topics.");
        }
    }

    /** Returns the topics that can be written here now. It verifies before the promotion, and checks the source again after it. */
    List<String> finish(String link, List<String> topics, CutOverOptions options, Set<Check> skipped)
            throws InterruptedException {
        PromotedTopics.Request request = new PromotedTopics.Request(
                topics,
                false,
                Verification.labels(skipped),
                options.quietPeriod().map(Duration::toMillis).orElse(null));
        PromotedTopics done = promote(link, request, options.timeout());
        List<String> promoted = done.promoted();
        if (!promoted.isEmpty()) {
            Verification before = Verification.parse(done.verification(), skipped);
            before.lines().forEach(console::printErr);
            console.printErr(before.summary());
            if (!skipped.contains(Check.OFFSETS)) {
                printGroupCount(done.groups());
            }
        }
        if (!done.verified()) {
            console.printErr("The source received records during the cut-over, or did not respond. Checking it again.");
        }
        Verification after = Verification.checkUnmirrored(linkClient, clock, link, topics);
        if (after.blocks()) {
            after.require(
                    console,
                    "The topics are writable, but the source may have records that were not mirrored. Run"
                            + " 'millrace mirror verify " + link + "' to check again.");
        }
        after.lines().forEach(console::printErr);
        return promoted;
    }

    private long lagOf(String link) throws InterruptedException {
        LinkStatus status = linkClient.describeWithRetry(link);
        return status.lagKnown() ? status.lagRecords() : Long.MAX_VALUE;
    }

    private PromotedTopics promote(String link, PromotedTopics.Request request, Duration timeout)
            throws InterruptedException {
        long giveUpMs = clock.monotonicMs() + timeout.toMillis();
        long lowestLag = lagOf(link);
        String reported = "";
        while (true) {
            BrokerHttpClient.Response response = linkClient.promote(link, request);
            if (response.status() != NOT_NOW) {
                return linkClient.expect(response);
            }
            String why = response.errorMessage();
            if (!why.equals(reported)) {
                why.lines().forEach(console::printErr);
                reported = why;
            }
            long lag = lagOf(link);
            if (lag < lowestLag && !timeout.isZero()) {
                lowestLag = lag;
                giveUpMs = clock.monotonicMs() + timeout.toMillis();
            } else if (clock.monotonicMs() > giveUpMs) {
                throw CommandFailure.failed("The cut-over timed out after " + CompactDurations.of(timeout.toSeconds())
                        + " without progress. Nothing was changed. Fix the cause and try again, or accept a difference with"
                        + " --skip-checks. To make the topics writable without the missing records, use 'millrace"
                        + " mirror failover'.");
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }
}
