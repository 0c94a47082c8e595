package io.millrace.cli.activity;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.http.Page;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fetches lists to which every broker contributes, and reports what is missing from them. */
final class ClusterLists {
    private static final int MAX_ROWS = 10_000;

    /** Longer than a broker waits for the others. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ClusterLists() {}

    static <T> T get(NodeOptions node, String path, String search, String moreQuery, Class<T> type)
            throws InterruptedException {
        return node.httpClient()
                .withTimeout(TIMEOUT)
                .get(
                        path + "?page_size=" + MAX_ROWS + "&search=" + BrokerHttpClient.urlEncode(search) + moreQuery,
                        type);
    }

    static int exitCode(Console console, Page.Position page, List<Integer> unresponsive) {
        if (page.total() > MAX_ROWS) {
            console.printErr("Only " + Amounts.count(MAX_ROWS) + " of " + Amounts.count(page.total(), "row")
                    + " are listed. Use --search to find the others.");
        }
        unresponsive.forEach(
                broker -> console.printErr("Broker " + broker + " did not respond, so the list is incomplete."));
        return unresponsive.isEmpty() && page.total() <= MAX_ROWS ? ExitCode.OK : ExitCode.FAILED;
    }

    static String ago(@Nullable Long timeMs, Clock clock) {
        return timeMs == null ? "none seen" : Amounts.duration(Math.max(0, clock.nowMs() - timeMs)) + " ago";
    }
}
