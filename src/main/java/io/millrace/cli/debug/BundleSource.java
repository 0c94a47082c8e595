package io.millrace.cli.debug;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.BrokerHttpClient.Response;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.Redaction;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Fetches the contents of a debug bundle through one broker. Thread-safe because it is immutable. */
final class BundleSource {
    private static final int NOT_READY = 50301;
    private static final Set<Integer> DENIED = Set.of(401, 403);

    /** The other fields of an alert can quote records: the message, and the keys of a hot partition. */
    private static final Set<String> ALERT_FIELDS =
            Set.of("name", "severity", "broker", "topic", "partition", "group", "since_ms", "raised_ms", "muted");

    /**
     * Some files of the bundle.
     *
     * @param files the contents by name, compressed with gzip and encoded in Base64
     * @param problems what is missing, as sentences
     * @param denied whether the user lacks the permission
     * @param reservedBytes the free space that the broker needs, by the size of each disk
     */
    record BrokerFiles(int broker, JsonObject files, List<String> problems, boolean denied, JsonObject reservedBytes) {}

    private final BrokerHttpClient http;
    private final long timeoutMs;

    /** @param timeoutMs how long the contacted broker waits for another; less than the client's own timeout */
    BundleSource(BrokerHttpClient http, long timeoutMs) {
        this.http = http;
        this.timeoutMs = timeoutMs;
    }

    JsonObject cluster() throws InterruptedException {
        return http.get("/admin/cluster");
    }

    String disks() throws InterruptedException {
        return Redaction.ofUrls(http.get("/admin/disks").encodePrettily());
    }

    String alerts() throws InterruptedException {
        JsonArray alerts = http.get("/admin/alerts").getJsonArray("alerts", new JsonArray());
        for (int index = 0; index < alerts.size(); index++) {
            alerts.getJsonObject(index).fieldNames().retainAll(ALERT_FIELDS);
        }
        return alerts.encodePrettily();
    }

    /** Returns a broker's files, or the reason why there are none. */
    BrokerFiles broker(int broker) throws InterruptedException {
        boolean denied = false;
        try {
            Response response =
                    http.send("GET", "/admin/brokers/" + broker + "/diagnostics?timeout_ms=" + timeoutMs, "");
            if (response.errorCode() == NOT_READY) {
                return none(broker, "It is still starting.");
            }
            denied = DENIED.contains(response.status());
            JsonObject reply = (JsonObject) http.requireSuccess(response);
            List<String> problems = reply.getJsonObject("missing").stream()
                    .map(file -> "Broker " + broker + " is incomplete: " + file.getKey() + " " + file.getValue() + ".")
                    .toList();
            return new BrokerFiles(
                    broker,
                    reply.getJsonObject("files"),
                    problems,
                    false,
                    reply.getJsonObject("reserved_bytes", new JsonObject()));
        } catch (CommandFailure failure) {
            return denied
                    ? new BrokerFiles(broker, new JsonObject(), List.of(failure.message()), true, new JsonObject())
                    : none(broker, failure.message());
        }
    }

    static BrokerFiles none(int broker, String reason) {
        return new BrokerFiles(
                broker,
                new JsonObject(),
                List.of("Broker " + broker + " is missing. " + reason),
                false,
                new JsonObject());
    }
}
