package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.feature.mirror.http.LinkList;
import io.millrace.feature.mirror.http.LinkPlan;
import io.millrace.feature.mirror.http.LinkSettings;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.LinkUpdate;
import io.millrace.feature.mirror.http.LinkVerification;
import io.millrace.feature.mirror.http.MirrorResource.DeletedLink;
import io.millrace.feature.mirror.http.NewLink;
import io.millrace.feature.mirror.http.PromotedTopics;
import io.millrace.feature.mirror.http.PromotionPlan;
import io.millrace.http.json.ApiJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A client for a broker's HTTP API for links. Confined to its command. */
final class LinkClient {
    private static final String PATH = "/admin/mirrors";

    private static final int MAX_ATTEMPTS = 5;
    private static final long RETRY_BACKOFF_MS = 1_000;

    private final BrokerHttpClient node;

    LinkClient(BrokerHttpClient node) {
        this.node = node;
    }

    List<LinkStatus> all() throws InterruptedException {
        return overview().mirrors();
    }

    /** All links, and the brokers that did not report on them. */
    LinkList overview() throws InterruptedException {
        return node.get(PATH, LinkList.class);
    }

    /** Returns the given link name, or the name of the only link. */
    String name(Optional<String> wanted) throws InterruptedException {
        List<String> names = all().stream().map(link -> link.settings().name()).toList();
        if (wanted.isPresent()) {
            if (!names.contains(wanted.get())) {
                throw CommandFailure.failed(
                        "Link '" + wanted.get() + "' does not exist. Run 'millrace mirror list' to list the links.");
            }
            return wanted.get();
        }
        if (names.size() == 1) {
            return names.get(0);
        }
        throw names.isEmpty()
                ? CommandFailure.failed("This cluster has no mirror links. Create one with 'millrace mirror create'.")
                : CommandFailure.usage("This cluster has more than one link. Specify one of: "
                        + DisplayFormat.names(names) + ". The promote and failover commands take it as --link.");
    }

    LinkStatus describe(String link) throws InterruptedException {
        return node.get(path(link), LinkStatus.class);
    }

    /** Returns the source of a link, and its mirror topics that match the patterns. */
    List<Object> identities(String link, List<String> patterns) throws InterruptedException {
        LinkStatus status = describe(link);
        NamePatterns wanted = new NamePatterns(patterns);
        return List.of(
                status.settings().source(),
                status.topics().stream()
                        .filter(topic -> topic.isMirroring() && wanted.matches(topic.topic()))
                        .map(topic -> topic.topic())
                        .sorted()
                        .toList());
    }

    /** Like {@link #describe}, for polling: retries if the broker is temporarily busy. */
    LinkStatus describeWithRetry(String link) throws InterruptedException {
        for (int left = MAX_ATTEMPTS; ; left--) {
            try {
                return describe(link);
            } catch (CommandFailure unanswered) {
                if (left == 0) {
                    throw unanswered;
                }
                Thread.sleep(RETRY_BACKOFF_MS);
            }
        }
    }

    LinkPlan plan(NewLink link) throws InterruptedException {
        return node.post(PATH + "?dry_run", link, LinkPlan.class);
    }

    void create(NewLink link) throws InterruptedException {
        node.post(PATH, link, LinkPlan.class);
    }

    void delete(String link, boolean dryRun) throws InterruptedException {
        node.delete(path(link) + "?dry_run=" + dryRun, DeletedLink.class);
    }

    LinkSettings update(String link, LinkUpdate changes, boolean dryRun) throws InterruptedException {
        return node.read(
                node.send("PATCH", path(link) + "?dry_run=" + dryRun, ApiJson.text(changes)), LinkSettings.class);
    }

    LinkVerification verify(String link, LinkVerification.Request scope) throws InterruptedException {
        return node.post(path(link) + "/verify", scope, LinkVerification.class);
    }

    /** Promotes topics. Rejected while the verification fails, unless it is a failover. */
    BrokerHttpClient.Response promote(String link, PromotedTopics.Request request) throws InterruptedException {
        return node.send("POST", path(link) + "/promote", ApiJson.text(request));
    }

    /** Returns the lines of a plan for a promotion without data loss. */
    List<String> planPromotion(String link, List<String> topics) throws InterruptedException {
        PromotionPlan found = node.post(
                path(link) + "/promote?dry_run=true",
                new PromotedTopics.Request(topics, false, List.of(), null),
                PromotionPlan.class);
        NamePatterns wanted = new NamePatterns(topics);
        List<String> names = describe(link).topics().stream()
                .filter(topic -> topic.isMirroring() && wanted.matches(topic.topic()))
                .map(topic -> topic.topic())
                .toList();
        List<String> plan = new ArrayList<>();
        plan.add(DisplayFormat.count(names.size(), "topic") + " will become writable once caught up and verified"
                + (names.isEmpty() ? "." : ": " + DisplayFormat.names(names)));
        found.missing()
                .forEach((topic, records) ->
                        plan.add("  " + topic + ": " + DisplayFormat.count(records, "record") + " not mirrored yet"));
        found.unknown().forEach(reason -> plan.add("  " + reason));
        return plan;
    }

    PromotedTopics expect(BrokerHttpClient.Response response) {
        return node.read(response, PromotedTopics.class);
    }

    private static String path(String link) {
        return PATH + "/" + BrokerHttpClient.urlEncode(link);
    }
}
