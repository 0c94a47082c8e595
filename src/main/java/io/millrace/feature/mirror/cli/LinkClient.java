package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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

    List<JsonObject> all() throws InterruptedException {
        return objects(overview().getJsonArray("mirrors"));
    }

    /** All links, and the brokers that did not report on them. */
    JsonObject overview() throws InterruptedException {
        return node.get(PATH);
    }

    /** Returns the given link name, or the name of the only link. */
    String name(Optional<String> wanted) throws InterruptedException {
        List<String> names = all().stream().map(link -> link.getString("name")).toList();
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

    JsonObject describe(String link) throws InterruptedException {
        return node.get(PATH + "/" + BrokerHttpClient.urlEncode(link));
    }

    /** Like {@link #describe}, for polling: retries if the broker is temporarily busy. */
    JsonObject describeWithRetry(String link) throws InterruptedException {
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

    JsonObject plan(JsonObject link) throws InterruptedException {
        return node.post(PATH + "?dry_run", link);
    }

    void create(JsonObject link) throws InterruptedException {
        node.post(PATH, link);
    }

    void delete(String link) throws InterruptedException {
        node.delete(PATH + "/" + BrokerHttpClient.urlEncode(link));
    }

    JsonObject update(String link, JsonObject changes) throws InterruptedException {
        return expect(node.send("PATCH", PATH + "/" + BrokerHttpClient.urlEncode(link), changes.encode()));
    }

    JsonObject verify(String link, JsonObject scope) throws InterruptedException {
        return node.post(PATH + "/" + BrokerHttpClient.urlEncode(link) + "/verify", scope);
    }

    /** Promotes topics. Rejected while the verification fails, unless the body has {@code now}. */
    BrokerHttpClient.Response promote(String link, JsonObject body) throws InterruptedException {
        return node.send("POST", PATH + "/" + BrokerHttpClient.urlEncode(link) + "/promote", body.encode());
    }

    JsonObject expect(BrokerHttpClient.Response answer) {
        return (JsonObject) node.requireSuccess(answer);
    }

    static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
