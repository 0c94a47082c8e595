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

    private static final int PATIENT_ATTEMPTS = 5;
    private static final long PAUSE_MS = 1_000;

    private final BrokerHttpClient node;

    LinkClient(BrokerHttpClient node) {
        this.node = node;
    }

    List<JsonObject> all() throws InterruptedException {
        return objects(overview().getJsonArray("mirrors"));
    }

    /** All links, and the brokers that did not report on them. */
    JsonObject overview() throws InterruptedException {
        return node.ask(PATH);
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

    JsonObject one(String link) throws InterruptedException {
        return node.ask(PATH + "/" + BrokerHttpClient.escaped(link));
    }

    /** Like {@link #one}, for polling: retries if the broker is temporarily busy. */
    JsonObject again(String link) throws InterruptedException {
        for (int left = PATIENT_ATTEMPTS; ; left--) {
            try {
                return one(link);
            } catch (CommandFailure unanswered) {
                if (left == 0) {
                    throw unanswered;
                }
                Thread.sleep(PAUSE_MS);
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
        node.delete(PATH + "/" + BrokerHttpClient.escaped(link));
    }

    JsonObject update(String link, JsonObject changes) throws InterruptedException {
        return expect(node.send("PATCH", PATH + "/" + BrokerHttpClient.escaped(link), changes.encode()));
    }

    JsonObject verify(String link, JsonObject scope) throws InterruptedException {
        return node.post(PATH + "/" + BrokerHttpClient.escaped(link) + "/verify", scope);
    }

    /** Promotes topics. Rejected while the verification fails, unless the body has {@code now}. */
    BrokerHttpClient.Answer promote(String link, JsonObject body) throws InterruptedException {
        return node.send("POST", PATH + "/" + BrokerHttpClient.escaped(link) + "/promote", body.encode());
    }

    JsonObject expect(BrokerHttpClient.Answer answer) {
        return (JsonObject) node.expect(answer);
    }

    static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
